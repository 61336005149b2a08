// The rules of ESLint for new JavaScript files. `lint.py` chooses the files.
import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  {
    languageOptions: { globals: globals.browser },
    rules: { eqeqeq: "error", "no-var": "error", "prefer-const": "error" },
  },
  // Assets run in a browser only. Other files run in Node.js, and can pass functions to a browser.
  { ignores: ["**/assets/**"], languageOptions: { globals: globals.node } },
];

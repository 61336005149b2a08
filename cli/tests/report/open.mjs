// Opens a page of `sim report` in a small document without a browser. Shows each step, table, branch and language, and
// prints the text of each step.
//
//     node open.mjs PAGE

import { readFileSync } from "node:fs";

class Element {
  constructor(name) {
    Object.assign(this, { tagName: name.toUpperCase(), nodes: [], dataset: {}, listeners: {}, attributes: {} });
    this.classList = { toggle() {}, add() {} };
    this.style = { setProperty() {} };
  }
  setAttribute(name, value) {
    this.attributes[name] = String(value);
    if (name.startsWith("data-")) this.dataset[name.slice(5)] = String(value);
  }
  removeAttribute(name) {
    delete this.attributes[name];
  }
  addEventListener(name, listener) {
    this.listeners[name] = listener;
  }
  append(...nodes) {
    this.nodes.push(...nodes);
  }
  replaceChildren(...nodes) {
    this.nodes = nodes;
  }
  scrollIntoView() {}
  // Pictures need a real browser, so `cli/tests/browser.rs` checks them.
  prepend() {}
  after() {}
  remove() {}
  toggleAttribute() {}
  compareDocumentPosition() {}
  set textContent(text) {
    this.nodes = [text];
  }
  get textContent() {
    return this.nodes.map((node) => node.textContent ?? String(node)).join(" ");
  }
  all() {
    return this.nodes.flatMap((node) => (node instanceof Element ? [node, ...node.all()] : []));
  }
  querySelectorAll(selector) {
    const attribute = selector.match(/\[(.+)\]/)?.[1];
    return this.all().filter((node) => (attribute ? attribute in node.attributes : node.tagName === selector.toUpperCase()));
  }
}

function part(page, start) {
  const from = page.indexOf(start) + start.length;
  return page.slice(from, page.indexOf("</script>", from));
}

const page = readFileSync(process.argv[2], "utf8");
const known = new Map();
const byId = (id) => known.get(id) ?? known.set(id, new Element("div")).get(id);
byId("data").append(part(page, '<script type="application/json" id="data">'));
let press;
const document = {
  documentElement: {},
  getElementById: byId,
  createElement: (name) => new Element(name),
  createElementNS: (_, name) => new Element(name),
  addEventListener: (_, listener) => (press = (key) => listener({ key, target: new Element("body"), preventDefault() {} })),
};
const location = { hash: "", replace: (hash) => (location.hash = hash) };
const globals = { document, location, window: { addEventListener() {} }, navigator: { language: "en" } };
Object.assign(globals, { Node: {}, innerWidth: 1280, matchMedia: () => ({ matches: true }), addEventListener() {} });
for (const [name, value] of Object.entries(globals)) {
  Object.defineProperty(globalThis, name, { value, configurable: true });
}
await import(`data:text/javascript;charset=utf-8,${encodeURIComponent(part(page, '<script type="module">'))}`);

/** Returns all texts of the page. Fails if one of them is the name of a missing value. */
function shown() {
  const ids = [...known.keys()].filter((id) => id !== "data");
  const text = ids.map((id) => byId(id).textContent).join("\n");
  const wrong = text.match(/.{0,40}(\bundefined\b|\bNaN\b|\[object ).{0,40}/);
  if (wrong) throw new Error(wrong[0]);
  return text;
}

function walk(visit) {
  press("Home");
  for (let last = ""; last !== byId("step").textContent; press("ArrowRight")) {
    last = byId("step").textContent;
    shown();
    visit(last);
  }
}

walk((text) => console.log(text));
for (const key of ["t", "t", "t", "t", "l"]) {
  press(key);
  walk(() => {});
}
press("l");
const branches = byId("step").all().concat(byId("rules").all());
for (const button of branches.filter((node) => node.tagName === "BUTTON" && node.textContent === "show")) {
  button.listeners.click();
  walk(() => {});
}

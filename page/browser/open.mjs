// Opens a page in Chromium, from a plain file server. `NODE_PATH` must have playwright-core and axe-core.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { delimiter, join } from "node:path";

const require = createRequire(import.meta.url);
const NAMES = ["chromium", "chromium-browser", "google-chrome"];
const FLAGS = ["--disable-gpu", "--disable-quic", "--disable-background-networking", "--disable-component-update", "--disable-sync"];
/** This only ends a test that hangs. A slow machine could miss Playwright's default of 30 seconds. */
const TIMEOUT_MS = 300_000;
/** A desktop and a phone, light and dark, English and Korean. */
export const LOOKS = [1280, 390].flatMap((width) => ["light", "dark"].flatMap((scheme) => ["en", "ko"].map((lang) => `${width}-${scheme}-${lang}`)));

/** Calls `test` with a function that opens a tab, and with the address of the file. Fails after an error in any tab. */
export async function withBrowser(file, test) {
  const paths = process.env.PATH.split(delimiter).flatMap((folder) => NAMES.map((name) => join(folder, name)));
  const browser = await require("playwright-core").chromium.launch({ executablePath: paths.find(existsSync), args: FLAGS });
  const html = readFileSync(file);
  const server = createServer((_, response) => response.writeHead(200, { "Content-Type": "text/html" }).end(html));
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  const [address, errors] = [`http://127.0.0.1:${server.address().port}/kafka.html`, []];
  const open = async (to = address, options = {}) => {
    const tab = await browser.newPage({ viewport: { width: 1280, height: 800 }, ...options });
    tab.setDefaultTimeout(TIMEOUT_MS);
    tab.on("pageerror", (error) => errors.push(error.stack));
    tab.on("console", (message) => message.type() === "error" && errors.push(message.text()));
    await tab.goto(to);
    return tab;
  };
  try {
    await test(open, address);
  } finally {
    await browser.close();
    server.close();
    assert.deepEqual(errors, []);
  }
}

/** Clicks the button with this name. */
export function press(tab, name) {
  return tab.getByRole("button", { name, exact: true }).click();
}

/** Waits until the sentence on top matches. */
export function sentence(tab, pattern) {
  return tab.locator("h1", { hasText: pattern }).waitFor();
}

/** Types a command, and returns its output. */
export async function type(tab, line) {
  const count = await tab.locator(".transcript > div").count();
  await tab.fill("#command", line);
  await tab.press("#command", "Enter");
  await tab.locator(".transcript > div").nth(count).waitFor();
  return (await tab.locator(`.transcript > [data-line="${line}"]`).last().locator(".output").allTextContents()).join("\n");
}

/** Returns what axe-core finds, and whether the page is wider than the screen. */
export async function problems(tab) {
  await tab.evaluate(`globalThis.axe || (() => { ${require("axe-core").source} })()`);
  return tab.evaluate(async () => {
    const found = (await axe.run()).violations.flatMap(({ id, nodes }) => nodes.map(({ target }) => `${id}: ${target}`));
    return document.documentElement.scrollWidth > innerWidth ? [...found, "wider than the screen"] : found;
  });
}

// Tests the site of book/publish.py from a folder below another path, as GitHub Pages serves it: `node site.mjs SITE`.
import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { withBrowser } from "./open.mjs";

const [site] = process.argv.slice(2);
const PATH = "/someone/sim/";
const TYPES = { ".html": "text/html", ".css": "text/css", ".js": "text/javascript", ".svg": "image/svg+xml" };

/** Returns the file that the site has at this path, if any. */
function fileAt(path) {
  const file = join(site, decodeURIComponent(path.slice(PATH.length)), path.endsWith("/") ? "index.html" : "");
  return path.startsWith(PATH) && existsSync(file) ? file : undefined;
}

/** Returns the links of a page that lead to this host, but not to a file of the site. */
function deadLinks(page, links) {
  const local = links.map((link) => new URL(link, page)).filter((target) => target.origin === page.origin);
  return local.filter((target) => !fileAt(target.pathname)).map((target) => `${page.pathname}: ${target.pathname}`);
}

function checkLinksOfManual(home) {
  const pages = readdirSync(join(site, "manual"), { recursive: true }).filter((file) => file.endsWith(".html"));
  assert.ok(pages.includes("tutorial.html"));
  const dead = pages.flatMap((page) => {
    const tags = readFileSync(join(site, "manual", page), "utf8").matchAll(/<(?:a|base|iframe|img|link|script)\s(?:[^>]*\s)?(?:href|src)="([^"]*)"/g);
    return deadLinks(new URL(`manual/${page}`, home), [...tags].map(([, link]) => link));
  });
  assert.deepEqual(dead, []);
}

/** Goes from the web UI to the manual, and back by both kinds of links. */
async function walk(tab, home) {
  await tab.goto(home);
  await tab.getByRole("link", { name: "Read the manual" }).waitFor();
  const links = await tab.locator("a[href]").evaluateAll((all) => all.map((link) => link.href));
  assert.deepEqual(deadLinks(new URL(home), links), []);
  await tab.getByRole("link", { name: "Read the manual" }).click();
  await tab.waitForURL(`${home}manual/index.html`);
  assert.ok(await tab.locator("main img").first().evaluate((picture) => picture.naturalWidth > 0), "the picture of the README loads");

  // A page in a folder has other relative paths, also for the index of the search.
  await tab.goto(`${home}manual/findings/min-isr.html?search=watermark`);
  await tab.locator("#mdbook-searchresults a").first().waitFor();
  await tab.getByRole("link", { name: "Web UI", exact: true }).click();
  await tab.waitForURL((address) => address.pathname === `${PATH}index.html`);

  await tab.goto(`${home}manual/findings.html`);
  await tab.getByRole("link", { name: /^#bug=/ }).first().click();
  await tab.waitForURL((address) => address.pathname === `${PATH}index.html` && address.hash.startsWith("#bug="));
  await tab.locator("svg:visible").first().waitFor();
  await tab.locator(".bug-more a").click();
  await tab.waitForURL(`${home}manual/findings/full-disk.html`);
}

const wrong = [];
const server = createServer((request, response) => {
  const file = fileAt(new URL(request.url, "http://site").pathname);
  // A browser asks for this icon by itself, whatever the path of the page is.
  if (request.url === "/favicon.ico") return response.writeHead(204).end();
  if (file) return response.writeHead(200, { "Content-Type": TYPES[extname(file)] ?? "application/octet-stream" }).end(readFileSync(file));
  wrong.push(request.url);
  return response.writeHead(404).end();
});
await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
try {
  const home = `http://127.0.0.1:${server.address().port}${PATH}`;
  checkLinksOfManual(home);
  await withBrowser(join(site, "index.html"), async (open) => {
    const tab = await open("about:blank", { locale: "en" });
    const isOutside = (address) => address.protocol.startsWith("http") && !address.href.startsWith(home);
    await tab.route(isOutside, (route) => {
      wrong.push(route.request().url());
      return route.abort();
    });
    await walk(tab, home);
  });
} finally {
  server.close();
  assert.deepEqual(wrong, [], "requests for something that is not in the site");
}
console.log(`the site works below ${PATH}`);

// Draws the line that says what sim is, that the page shows a model, and where the manual is.
import { fill, tag } from "./patch.js";
import { label } from "./texts.js";

/** Only the published site has the manual beside the page, and `book/publish.py` says so by adding a link to it. */
const MANUAL = document.querySelector('link[rel="help"]')?.getAttribute("href");

export function drawModelLine() {
  const links = [tag("a", { href: MANUAL }, label("read-manual")), " · ", tag("a", { href: "manual/findings.html" }, label("read-findings"))];
  fill("model", tag("span", {}, label("about-sim"), " "), label("is-model"), " ", MANUAL ? links : label("manual-in-sources"));
}

/**
 * Returns the path of a file in the repository, as a link if it is a page of the manual beside this page.
 * @param {string} path
 */
export function descriptionLink(path) {
  const name = tag("code", {}, path);
  if (!MANUAL || !path.startsWith("docs/")) return name;
  return tag("a", { href: path.replace("docs/", "manual/").replace(".md", ".html") }, name);
}

// The list of bugs and findings, and the page of each one: its story beside its pictures.
import { descriptionLink } from "./model-line.js";
import { tag } from "./patch.js";
import { drawPath, leavePath, pathBrowser } from "./path.js";
import { fail, slowly, writeAddress } from "./session.js";
import { viewer } from "./source.js";
import { data, drawNow, state, update } from "./state.js";
import { label, worded } from "./texts.js";

/** @typedef {import("../viewer/stage.js").Words} Words */
/**
 * @typedef {object} Row
 * @property {string} name
 * @property {string} title
 * @property {string[]} tickets
 * @property {string} group
 * @property {string | null} affected
 * @property {string[]} releases
 * @property {boolean} isComplete
 * @property {number | null} rank
 * @property {boolean} hasTrace
 * @property {string} description
 */
/** @typedef {{ number: number, text: string, notes: string[] }} KeyStep */
/**
 * @typedef {object} Details
 * @property {string | null} summary
 * @property {Words} status
 * @property {string | null} reason
 * @property {string | null} conditions
 * @property {string | null} seen
 * @property {string} property
 * @property {string} violation
 * @property {KeyStep[]} steps
 * @property {Words | null} ending
 */

/** The name in the address of the list. */
export const ALL_BUGS = "all";
const GROUPS = ["finding", "history", "accepted", "weakened"];
/** A step behind the last one of any trace. */
const END = 2 ** 32;
const TICKET = /^KAFKA-\d+$/;

/** @type {Row[] | undefined} */
let rows;
/** @type {Row & Details | undefined} */
let story;

/**
 * Opens the list, or the page of a bug. Without a step, that begins with the decisive picture.
 * @param {string} name
 * @param {number} [step]
 */
export async function openBug(name, step) {
  leavePath();
  update({ bug: name, bugStep: step ?? null, course: null, isPlaying: false });
  pathBrowser.excerpt = undefined;
  drawNow();
  scrollTo(0, 0);
  if (name === ALL_BUGS) {
    rows ??= await slowly("computing", viewer.ask({ bugs: null })).catch(fail);
    return update(rows || state.bug !== name ? {} : { bug: null });
  }
  const opened = await slowly("computing", viewer.ask({ bug: name })).catch(fail);
  if (state.bug !== name) return;
  if (!opened) return openBug(ALL_BUGS);
  story = opened;
  // A renamed bug has its current name from here on.
  update({ bug: opened.name });
  drawNow();
  pathBrowser.load = (at, size) => viewer.ask({ excerpt: { source: { bug: opened.name }, at, size } });
  pathBrowser.onMove = noteStep;
  await pathBrowser.open(step ?? END);
}

/** @param {string} name */
export async function visitBug(name) {
  await openBug(name);
  writeAddress(true);
}

function isAtEnd() {
  return pathBrowser.excerpt !== undefined && !pathBrowser.canMove(1);
}

/** @param {number} step */
function noteStep(step) {
  if (!state.bug) return;
  update({ bugStep: isAtEnd() ? null : step });
  writeAddress();
}

/** @param {number} step */
async function seek(step) {
  pathBrowser.pause();
  if (pathBrowser.covers(step)) pathBrowser.go(pathBrowser.placeOf(step));
  else await pathBrowser.open(step);
  noteStep(step);
}

/**
 * Returns English text in which backticks enclose code.
 * @param {string} text
 */
function withCode(text) {
  return text.split("`").map((part, at) => (at % 2 === 1 ? tag("code", {}, part) : part));
}

/** @param {string} preset */
function releaseName(preset) {
  return data.presets.find((/** @type {string[]} */ [name]) => name === preset)?.[1] ?? preset;
}

/** @param {Row} row */
function affectedText({ affected, releases }) {
  return affected === null ? label("bug-traced-in", releases.map(releaseName).join(", ")) : tag("span", { lang: "en" }, affected);
}

/**
 * Returns a link that opens a page without a new start of this one, unless the user wants another tab.
 * @param {string} name
 * @param {...unknown} content
 */
function bugLink(name, ...content) {
  const click = (/** @type {MouseEvent} */ event) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    visitBug(name);
  };
  return tag("a", { href: `#bug=${name}`, click }, content);
}

/** @param {Row & Details} bug */
function facts(bug) {
  const ticket = (/** @type {string} */ name, /** @type {number} */ at) =>
    [at > 0 && ", ", TICKET.test(name) ? tag("a", { href: `https://issues.apache.org/jira/browse/${name}`, rel: "noreferrer" }, name) : name];
  const fact = (/** @type {string} */ key, /** @type {unknown} */ value) => tag("div", {}, tag("dt", {}, label(key)), tag("dd", {}, value));
  return tag("dl", { class: "bug-facts" },
    fact("bug-releases", affectedText(bug)),
    bug.conditions && fact("bug-conditions", tag("span", { lang: "en" }, withCode(bug.conditions))),
    bug.seen && fact("bug-seen", tag("span", { lang: "en" }, withCode(bug.seen))),
    bug.tickets.length > 0 && fact("bug-tickets", bug.tickets.flatMap(ticket)),
    fact("bug-status", [worded(bug.status), bug.reason && tag("span", { lang: "en" }, " ", withCode(`Reason: ${bug.reason}.`))]));
}

/** @param {Row & Details} bug */
function stepList({ steps, property, violation }) {
  const shown = state.bugStep ?? END;
  const current = steps.findLast(({ number }) => number <= shown);
  const item = (/** @type {KeyStep} */ step) => {
    const notes = step === steps.at(-1) ? [`${property}: ${violation}`] : step.notes;
    return tag("li", {}, tag("button", { "aria-current": step === current && "step", click: () => seek(step.number) },
      tag("b", {}, String(step.number)), tag("span", {}, step.text, notes.length > 0 && tag("small", {}, notes.join("; ")))));
  };
  return tag("ol", { class: "bug-steps", lang: "en" }, steps.map(item));
}

/** @param {Row & Details} bug */
function storyText(bug) {
  const isEnd = isAtEnd();
  const caption = isEnd ? [label("bug-end"), " ", bug.ending && worded(bug.ending)] : pathBrowser.excerpt && pathBrowser.caption();
  return [
    tag("div", { class: "bug-head" },
      tag("p", { class: "bug-kind" }, bugLink(ALL_BUGS, label("bug-all")), ` · ${label(`bug-${bug.group}`)} · `, tag("code", {}, bug.name)),
      tag("h2", { lang: "en" }, withCode(bug.title))),
    bug.summary && tag("p", { class: "bug-summary", lang: "en" }, withCode(bug.summary)),
    facts(bug),
    tag("h3", {}, label("bug-steps")),
    stepList(bug),
    tag("p", { class: "bug-more" }, label("bug-description"), " ", descriptionLink(bug.description)),
    tag("div", { class: "bug-controls" },
      tag("p", { "aria-live": "polite" }, caption ?? label("computing")),
      isEnd ? tag("div", { class: "go" },
        tag("button", { click: () => pathBrowser.step(-1) }, label("back")),
        false,
        tag("button", { class: "next", click: () => seek(0) }, label("bug-from-start"))) : pathBrowser.controls()),
  ];
}

/**
 * @param {string} heading
 * @param {string} about
 * @param {Row[]} members
 */
function section(heading, about, members) {
  const item = (/** @type {Row} */ row) => {
    const title = tag("span", { lang: "en" }, withCode(row.title));
    return tag("li", {},
      row.hasTrace ? bugLink(row.name, title) : tag("div", {}, title),
      tag("small", {},
        row.rank !== null && [tag("b", {}, label("bug-rank", row.rank)), " · "],
        tag("code", {}, row.name), " · ", row.affected === null ? row.releases.map(releaseName).join(", ") : affectedText(row),
        !row.hasTrace && [" · ", label("bug-no-trace"), " ", descriptionLink(row.description)]));
  };
  return members.length > 0 && tag("section", { id: heading },
    tag("h3", {}, `${label(heading)} (${members.length})`), tag("p", {}, label(about)), tag("ul", {}, members.map(item)));
}

/** @param {Row[]} all */
function listText(all) {
  const presets = data.presets.filter((/** @type {string[]} */ [name]) => all.some(({ releases }) => releases.includes(name)));
  const release = presets.some((/** @type {string[]} */ [name]) => name === state.bugRelease) ? state.bugRelease : "";
  const isListed = (/** @type {Row} */ row) => !release || row.releases.includes(release);
  const change = (/** @type {Event} */ { target }) => {
    update({ bugRelease: /** @type {HTMLSelectElement} */ (target).value || null });
    writeAddress();
  };
  const options = [["", label("bug-any-release")], ...presets].map(([value, name]) => tag("option", { value }, name));
  const groups = GROUPS.map((group) => /** @type {const} */ ([`bug-${group}`, all.filter((row) => row.group === group && isListed(row))]));
  const jump = (/** @type {(typeof groups)[number]} */ [id, members]) => members.length > 0 &&
    tag("button", { class: "link", click: () => document.getElementById(id)?.scrollIntoView() }, `${label(id)} (${members.length})`);
  return tag("div", { class: "bug-list" },
    tag("h2", {}, label("bugs")),
    tag("div", { class: "bug-filter" }, tag("label", {}, label("bug-release"), tag("select", { chosen: release, change }, options)), groups.map(jump)),
    release && tag("p", {}, label("bug-filter-about")),
    groups.map(([id, members]) => section(id, `${id}-about`, members)),
    section("bug-unchecked", "bug-unchecked-about", all.filter((row) => !row.isComplete && !isListed(row))));
}

/** Draws the list or the story in place of a lesson's text. */
export function drawBug() {
  const waiting = tag("h2", { class: "bug-waiting" }, label("computing"));
  if (state.bug === ALL_BUGS) drawPath(rows ? listText(rows) : waiting);
  else drawPath(story && story.name === state.bug ? storyText(story) : waiting);
}

// The panel of a step, and the explanation of the violation.

import { element } from "../../../page/assets/shared/dom.js";
import { nodeName, sentence, told, word } from "./words.js";

function link(step, go) {
  return element("button", { type: "button", class: "link", click: () => go(step) }, word("step", step));
}

function section(title, ...content) {
  return element("section", {}, element("h3", {}, title), ...content);
}

function changes(step) {
  if (!step.changes) return element("p", { class: "faint" }, word("no-changes"));
  const rows = step.changes.map(([subject, what, detail]) =>
    element("tr", {}, element("th", { scope: "row" }, nodeName(subject)), element("td", {}, what), element("td", {}, detail)),
  );
  return element("table", { class: "changes" }, element("tbody", {}, rows));
}

function messages(trace, course, number) {
  const name = (lane) => nodeName(trace.lanes[lane].name);
  const all = course.arrows.filter(({ sent, end }) => sent === number || end === number);
  const items = all.map(({ sent, end, from, to, lost, text }) => {
    const what = end === number ? (lost ? "missed" : "received") : "sent";
    const later = sent === number && end === undefined && ` (${word("in-flight")})`;
    return element("li", {}, element("b", {}, word(what)), ` ${name(from)} → ${name(to)}: `, element("code", {}, text), later);
  });
  return items.length > 0 && section(word("messages"), element("ul", {}, items));
}

function outcome({ outcome: kind, says }) {
  return element("b", { class: `outcome ${kind}` }, word(`branch-${kind}`, says));
}

/** Lists branches with their outcomes. */
function branchList(trace, branches, open) {
  const items = branches.map((branch) => {
    const number = trace.branches.indexOf(branch) + 1;
    const button = element("button", { type: "button", class: "link", click: () => open(number) }, word("open"));
    return element("li", {}, branch.text, " → ", outcome(branch), " ", branch.course && button);
  });
  return element("ul", { class: "branches" }, items);
}

/** Returns the panel of a step. `go` opens a step, `open` a branch. */
export function panel(trace, course, number, go, open) {
  const heading = element("h2", {}, number ? word("step-of", number, course.steps.length) : word("start"));
  if (number === 0) return [heading];
  const step = course.steps[number - 1];
  if (step.recorded) return [heading, element("p", { class: "event" }, step.text), element("p", {}, word("recorded"))];
  const { violated } = trace;
  const isViolated = course.fork < 0 && violated?.step === number;
  const causes = (step.causes ?? []).map(([earlier, how]) => {
    const text = sentence(course.steps[earlier - 1]);
    return element("li", {}, link(earlier, go), ` ${text}`, how && element("span", { class: "faint" }, ` (${how})`));
  });
  const here = course.fork < 0 ? trace.branches.filter(({ at }) => at === number) : [];
  const english = sentence(step) !== step.text && element("p", { class: "faint", lang: "en" }, step.text);
  return [
    heading,
    element("p", { class: "event" }, sentence(step)),
    english,
    step.decision && element("p", {}, step.decision),
    (step.notes ?? []).map((note) => element("p", { class: "note" }, note)),
    isViolated && element("p", { class: "violation" }, `${violated.property}: ${violated.reason}`),
    section(word("changes"), changes(step)),
    causes.length > 0 && section(word("causes"), element("ul", {}, causes)),
    messages(trace, course, number),
    here.length > 0 && section(word("instead"), branchList(trace, here, open)),
  ];
}

/** Returns the explanation of the violation. */
export function story(trace, go) {
  const paragraphs = (trace.story?.paragraphs ?? []).map(({ label, step, words }) => {
    const where = step ? link(step, go) : "";
    return element("tr", {}, element("th", { scope: "row" }, label), element("td", {}, where), element("td", {}, words));
  });
  const about = told(trace.about);
  const headline = trace.story && element("p", { class: "headline", lang: "en" }, trace.story.headline);
  return [
    about && element("p", { class: "about" }, about),
    trace.story && section(word("story"), headline, element("table", { class: "story", lang: "en" }, element("tbody", {}, paragraphs))),
  ];
}

/** Returns the outcome of the same steps under other rules. */
export function otherRules(trace, open) {
  const others = trace.branches.filter(({ at }) => at === null);
  return others.length > 0 && [element("h2", {}, word("other-rules")), branchList(trace, others, open)];
}

// Shows the current view, and changes it by keys, buttons and the address.

import { element, show } from "../../../page/assets/shared/dom.js";
import { sentence, speak, spoken, told, word } from "./words.js";
import { courseOf, rowsOf, stateAfter } from "./trace.js";
import { readAddress, writeAddress } from "./address.js";
import { highlight, stepList } from "./steps.js";
import { otherRules, panel, story } from "./panel.js";
import { showPictures } from "./pictures.js";
import { table, tabsOf } from "./tables.js";
import { overTime } from "./timeline.js";

/** Number of steps from which quiet steps are hidden at first. */
const MANY_STEPS = 30;
/** Delay before the address changes, because browsers limit its changes per second. */
const ADDRESS_MS = 200;
/** The time for which a played step stays. */
const STEP_MS = 1_400;

const data = JSON.parse(document.getElementById("data").textContent);
let view;
let course;
let rows;
let quietHidden = data.traces.some(({ steps }) => steps.length > MANY_STEPS);
let timer;
/** The timer of the next step, while the trace plays. */
let playing;

function currentTrace() {
  return data.traces[view.trace - 1];
}

/** Returns the filters by broker and partition, as `sim replay --only` has them. */
function filtersOf({ lanes, partitions }) {
  const brokers = lanes.filter(({ broker }) => broker !== undefined).map(({ broker }) => `broker:${broker}`);
  return [...brokers, ...partitions.map((name) => `partition:${name}`)];
}

function change(part) {
  view = readAddress(writeAddress({ ...view, ...part }), data.traces);
  render();
}

function go(step) {
  view.step = Math.min(Math.max(step, 0), course.steps.length);
  renderStep();
}

/** Opens the next visible step in a direction. */
function move(direction) {
  const here = rows.findIndex(({ from, to }) => view.step >= from && view.step <= to);
  let next = here + direction;
  while (rows[next]?.hidden) next += direction;
  if (rows[next]) go(rows[next].from);
  else if (direction < 0) go(0);
}

function stop() {
  clearInterval(playing);
  playing = undefined;
}

/** Plays the steps from here to the end, or holds them. At the end, it begins again. */
function togglePlay() {
  const next = () => {
    const before = view.step;
    move(1);
    if (view.step === before || view.step === course.steps.length) togglePlay();
  };
  if (playing) stop();
  else {
    if (view.step === course.steps.length) go(1);
    playing = setInterval(next, STEP_MS);
  }
  show("play", word(playing ? "hold" : "play"));
}

function renderPlayer() {
  stop();
  const { violated } = currentTrace();
  const input = (event) => go(Number(event.target.value));
  show(
    "player",
    element("button", { type: "button", click: () => move(-1) }, word("previous-step")),
    element("button", { type: "button", id: "play", click: togglePlay }, word("play")),
    element("button", { type: "button", click: () => move(1) }, word("next-step")),
    element("input", { type: "range", id: "scrub", min: 0, max: course.steps.length, "aria-label": word("steps"), input }),
    violated && course.fork < 0 && element("button", { type: "button", click: () => go(violated.step) }, word("to-violation")),
  );
}

function openBranch(branch) {
  const { fork } = currentTrace().branches[branch - 1].course;
  change({ branch, step: fork + 1 });
}

/** Returns a line such as "LOST: m1 was acknowledged, and is gone", with its outcome in bold. */
function outcomeLine(text) {
  const [outcome] = text.split(":");
  return [element("b", { class: outcome === "none found" ? "" : "bad" }, outcome), text.slice(outcome.length), element("br", {})];
}

function renderHead() {
  const { name, scenario, preset, classes, seed, violated, lost, branches, answer } = currentTrace();
  document.documentElement.lang = spoken();
  show("title", data.title === name ? name : `${data.title}: ${name}`);
  const end = lost
    ? word(lost.acknowledged ? "acked-lost" : "committed-lost", lost.record, lost.promised, violated.step)
    : violated?.reason;
  const bad = violated && element("b", { class: "bad" }, `${word(lost ? "lost" : "violated")} `);
  // The answer exists only in English, and only for a whole trace of the model.
  const lines = spoken() === "en" ? (answer ?? []) : [];
  const outcomes = lines.filter(([label]) => label !== "cluster").map(([, text]) => outcomeLine(text));
  show("verdict", outcomes.length > 0 ? outcomes.flat() : bad ? [bad, end] : word("not-violated"));
  const rules = lines.find(([label]) => label === "cluster")?.[1] ?? `${word("rules")} ${preset}`;
  const claim = violated && `${violated.property}: ${told(violated.claim) ?? ""}`;
  const source = classes ? [word("classes", classes)] : [rules, `${word("seed")} ${seed}`];
  show("facts", [claim, `${word("scenario")} ${scenario}`, ...source].filter(Boolean).join(" · "));
  const branch = branches[view.branch - 1];
  const back = element("button", { type: "button", click: () => change({ branch: 0, step: branch.at ?? 0 }) }, word("close"));
  const cut = course.more > 0 && ` ${word("branch-cut", course.more)}`;
  show("branch", branch ? [word("in-branch", branch.text), " → ", branch.says, ". ", cut, back] : []);
}

function renderControls() {
  const option = (value, text, current) => element("option", { value, selected: value === current }, text);
  const names = data.traces.map(({ name }, at) => option(String(at + 1), name, String(view.trace)));
  const pick = element("select", { change: (event) => change({ trace: Number(event.target.value), branch: 0, step: "" }) }, names);
  const others = names.map((_, at) => at + 1).filter((number) => number !== view.trace);
  const besides = others.map((number) => option(String(number), data.traces[number - 1].name, String(view.beside)));
  const beside = element("select", { change: (event) => change({ beside: Number(event.target.value) }) },
    option("0", word("alone"), String(view.beside)), besides);
  const filters = filtersOf(currentTrace()).map((name) => option(name, name, view.only));
  const all = option("", word("everything"), view.only);
  const only = element("select", { change: (event) => change({ only: event.target.value }) }, all, filters);
  const hide = (event) => {
    quietHidden = event.target.checked;
    render();
  };
  const other = spoken() === "ko" ? "English" : "한국어";
  show(
    "controls",
    data.traces.length > 1 && element("label", {}, `${word("trace")} `, pick),
    data.traces.length > 1 && element("label", {}, `${word("beside")} `, beside),
    element("label", {}, `${word("only")} `, only),
    element("label", {}, element("input", { type: "checkbox", checked: quietHidden, change: hide }), ` ${word("quiet")}`),
    element("button", { type: "button", click: switchLanguage }, other),
  );
}

function switchLanguage() {
  change({ lang: spoken() === "ko" ? "en" : "ko" });
}

function renderNotices() {
  const { differs, left_out: leftOut } = currentTrace();
  const problem = differs && `${word("differs")}: ${differs}`;
  show("notices", [problem, ...leftOut.map((name) => word(name))].filter(Boolean).map((text) => element("p", {}, text)));
}

/** Shows the same step of another trace. A shorter trace stays at its end. */
function renderBeside(tab) {
  const trace = view.beside !== view.trace && data.traces[view.beside - 1];
  if (!trace) {
    show("beside", []);
    return;
  }
  const other = courseOf(trace);
  const step = Math.min(view.step, other.steps.length);
  const [state, before] = [stateAfter(other, step), stateAfter(other, Math.max(step - 1, 0))];
  const isUnknown = other.steps[step - 1]?.recorded;
  const isViolated = trace.violated?.step === step;
  show(
    "beside",
    element("h3", {}, `${trace.name}: ${step ? word("step-of", step, other.steps.length) : word("start")}`),
    step > 0 && element("p", { class: "event" }, sentence(other.steps[step - 1])),
    isViolated && element("p", { class: "violation" }, `${trace.violated.property}: ${trace.violated.reason}`),
    isUnknown ? word("recorded") : table(trace, tabsOf(state).includes(tab) ? tab : tabsOf(state)[0], state, before),
  );
}

function renderStep() {
  const trace = currentTrace();
  const [state, before] = [stateAfter(course, view.step), stateAfter(course, Math.max(view.step - 1, 0))];
  highlight(document.getElementById("course"), view.step);
  document.getElementById("scrub").value = view.step;
  const beside = view.beside === view.trace ? undefined : data.traces[view.beside - 1];
  showPictures(trace, trace.branches[view.branch - 1], beside, view.step);
  show("step", panel(trace, course, view.step, go, openBranch));
  const tabs = tabsOf(state);
  const current = tabs.includes(view.tab) ? view.tab : tabs[0];
  const tab = (name) =>
    element("button", { type: "button", "aria-pressed": String(name === current), click: () => openTab(name) }, word(name));
  show("tabs", tabs.map(tab));
  const isUnknown = course.steps[view.step - 1]?.recorded;
  show("table", isUnknown ? word("recorded") : table(trace, current, state, before, trace.branches[view.branch - 1]?.reel));
  renderBeside(current);
  clearTimeout(timer);
  timer = setTimeout(() => location.replace(writeAddress(view)), ADDRESS_MS);
}

function openTab(tab) {
  view.tab = tab;
  renderStep();
}

function nextTab() {
  const tabs = tabsOf(stateAfter(course, view.step));
  openTab(tabs[(tabs.indexOf(view.tab) + 1) % tabs.length]);
}

function render() {
  speak(view.lang || data.lang || (navigator.language ?? "").slice(0, 2));
  const trace = currentTrace();
  if (!filtersOf(trace).includes(view.only)) view.only = "";
  course = courseOf(trace, trace.branches[view.branch - 1]);
  const isHidden = (step) =>
    (quietHidden && step.quiet) || (view.only !== "" && !step.recorded && !(step.only ?? []).includes(view.only));
  rows = rowsOf(course.steps, isHidden);
  renderHead();
  renderControls();
  renderNotices();
  renderPlayer();
  show("timeline", trace.timeline && overTime(trace.timeline));
  show("rules", otherRules(trace, openBranch));
  show("course", stepList(trace, course, rows, go));
  show("story", story(trace, go));
  show("help", word("keys-help"));
  renderStep();
}

const KEYS = {
  ArrowRight: () => move(1),
  ArrowDown: () => move(1),
  ArrowLeft: () => move(-1),
  ArrowUp: () => move(-1),
  Home: () => go(0),
  End: () => go(course.steps.length),
  p: togglePlay,
  t: nextTab,
  l: switchLanguage,
};

document.addEventListener("keydown", (event) => {
  const isTyping = ["INPUT", "SELECT"].includes(event.target.tagName);
  const act = KEYS[event.key];
  if (!act || isTyping || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  act();
});
window.addEventListener("hashchange", () => {
  if (location.hash === writeAddress(view)) return;
  view = readAddress(location.hash, data.traces);
  render();
});
window.addEventListener("resize", renderStep);
view = readAddress(location.hash, data.traces);
render();

// Draws the commands with their output, and the line for the next one.
import { firstPartition, topicOf } from "./film.js";
import { fill, tag } from "./patch.js";
import { act, change, withoutStep } from "./session.js";
import { drawNow, state } from "./state.js";
import { label } from "./texts.js";
import { moment } from "./verdict.js";

/** The lines that the user has typed, and the place of the arrow keys in them. */
const typed = [];
let recalled = 0;

/** Runs a line, and scrolls to its output. */
export async function run(line) {
  await act(line);
  drawNow();
  const list = document.querySelector(".transcript");
  const last = list && [...list.children].findLast((entry) => entry.dataset.line === line && !entry.classList.contains("later"));
  if (last) list.scrollTop = last.offsetTop - 6;
}

function submit(event) {
  event.preventDefault();
  const field = document.getElementById("command");
  const line = field.value.trim();
  if (line === "") return;
  recalled = typed.push(line);
  field.value = "";
  run(line);
}

function key(event) {
  if (event.key === "Enter" && !event.shiftKey && !event.isComposing) submit(event);
  const direction = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  if (!direction || event.target.value !== (typed[recalled] ?? "")) return;
  event.preventDefault();
  recalled = Math.min(Math.max(recalled + direction, 0), typed.length);
  event.target.value = typed[recalled] ?? "";
}

function entry({ at, transcript, isUnderstood }, place) {
  const step = state.shown?.steps[place];
  const isLater = at > state.time;
  if (isLater && state.shown?.question) return false;
  const remove = step && tag("button", { class: "link", click: () => change(withoutStep(state.session, step)) }, label("remove"));
  const command = ([line, output], index) => [
    tag("div", { class: "typed" }, index === 0 && moment(at), tag("pre", {}, `$ ${line}`), index === 0 && remove),
    output.length > 0 && tag("pre", { class: "output" }, output.join("\n")),
  ];
  const attributes = { class: `${isLater ? "later" : ""} ${isUnderstood ? "" : "failed"}`, "data-line": step?.line ?? transcript[0]?.[0] };
  return tag("div", attributes, (transcript.length > 0 ? transcript : [[step.line, []]]).map(command));
}

export function drawTerminal() {
  const outcomes = state.shown ? state.show.outcomes : state.sent;
  const topic = firstPartition() && topicOf(firstPartition());
  const examples = topic
    ? ["kafka-topics --describe", `kafka-get-offsets --topic ${topic}`, "kafka-leader-election --election-type preferred --all-topic-partitions", ".help"]
    : ["kafka-topics --create --topic orders --partitions 3", ".help"];
  const field = { id: "command", rows: 1, "aria-label": label("command"), placeholder: examples[0], spellcheck: "false", autocapitalize: "off", keydown: key };
  fill("terminal",
    tag("h2", { id: "terminal-title" }, label("terminal")),
    tag("div", { class: "transcript", role: "log", tabindex: "0", "aria-label": label("transcript"), hidden: outcomes.length === 0 }, outcomes.map(entry)),
    tag("form", { class: "prompt", submit }, tag("textarea", field), tag("button", {}, label("run"))),
    tag("div", { class: "row" }, examples.map((line) => tag("button", { title: line, click: () => run(line) }, line.split(" ").slice(0, line === examples[0] ? 2 : 1).join(" ")))));
}

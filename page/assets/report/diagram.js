// The space-time diagram: a column for each node, time downwards, arrows for messages.

import { element, shape } from "../../../page/assets/shared/dom.js";
import { nodeName, sentence, word } from "./words.js";
import { criticalSteps, rolesOf } from "./trace.js";

const ROW = 26;
/** The widths of a column, and the room behind the last one. On a phone, all columns fit the screen. */
const LANE_MIN = 44;
const LANE_MAX = 112;
const MARGIN = 24;

let laneWidth = LANE_MAX;
let laneCount = 0;

/** Returns the vertical position of each step. Hidden steps have the position of their common row. */
function heights(rows) {
  const places = [0];
  rows.forEach((row, at) => {
    for (let step = row.from; step <= row.to; step += 1) places[step] = at * ROW + ROW / 2;
  });
  return places;
}

function middle(number) {
  return number * laneWidth + 18;
}

/** Draws the roles of the nodes as vertical lines. */
function lifelines(trace, course, partition, places) {
  const end = Math.max(...places) + ROW / 2;
  const last = course.steps.length;
  return rolesOf(trace, course, partition).map(({ lane, role, from, to }) => {
    const [x, below] = [middle(lane), to === last ? end : places[to]];
    return shape("line", { class: `life ${role}`, x1: x, x2: x, y1: places[from], y2: below });
  });
}

/** Draws a message. A lost one ends in a cross before its receiver, one in flight in a circle near its sender. */
function arrow(message, places) {
  const { sent, end, from, to, kind, lost, text } = message;
  const side = Math.sign(to - from);
  const [x1, y1] = [middle(from) + side * 3, places[sent]];
  const reach = end === undefined ? 0.3 : lost ? 0.75 : 1;
  const below = end === undefined ? y1 + ROW / 3 : places[end];
  const x2 = x1 + (middle(to) - side * 4 - x1) * reach;
  const y2 = end === undefined ? below : y1 + (below - y1) * reach;
  const state = end === undefined ? "waiting" : lost ? "lost" : "arrived";
  const parts = [shape("title", {}, text), shape("line", { x1, y1, x2, y2 })];
  if (state === "lost") {
    parts.push(shape("path", { d: `M${x2 - 5} ${y2 - 5}l10 10m0 -10l-10 10` }));
  } else if (state === "waiting") {
    parts.push(shape("circle", { cx: x2, cy: y2, r: 3 }));
  } else {
    const turn = (Math.atan2(y2 - y1, x2 - x1) * 180) / Math.PI;
    parts.push(shape("path", { d: "M0 0l-8 -4v8z", transform: `translate(${x2} ${y2}) rotate(${turn})` }));
  }
  return shape("g", { class: `arrow ${kind} ${state}`, "data-steps": `${sent} ${end ?? ""}` }, parts);
}

/** Returns the arrows to draw: none between two hidden steps, and none from a node to itself. */
function visible(arrows, rows) {
  const hidden = new Set();
  for (const row of rows.filter((row) => row.hidden)) {
    for (let step = row.from; step <= row.to; step += 1) hidden.add(step);
  }
  const isHidden = (step) => step === undefined || step === 0 || hidden.has(step);
  return arrows.filter(({ sent, end, from, to }) => from !== to && !(isHidden(sent) && isHidden(end)));
}

/** Returns the violation as a moment, unless it has no place in the diagram. */
function violation({ violated, lost }) {
  if (!violated || violated.lane === null) return undefined;
  return { ...violated, kind: lost ? "lost" : "violated", what: lost?.record };
}

/** Labels the moments of a step at its nodes. */
function marks(steps, end, places) {
  return steps.flatMap((step, at) => {
    const moments = [...(end?.step === at + 1 ? [end] : []), ...(step.marks ?? [])];
    return [...byLane(moments)].map(([number, all]) => {
      const text = all.map(({ kind, what }) => word(`mark-${kind}`, what)).join(", ");
      // A label that would end behind narrow columns stands before its line.
      const isBefore = laneWidth < LANE_MAX && number >= laneCount / 2;
      const side = isBefore ? `right:${laneCount * laneWidth - middle(number) + 7}` : `left:${middle(number) + 7}`;
      const style = `${side}px;top:${places[at + 1]}px`;
      return element("span", { class: `mark ${all[0].kind}`, style, title: text }, text);
    });
  });
}

function byLane(moments) {
  const lanes = new Map();
  for (const moment of moments) lanes.set(moment.lane, [...(lanes.get(moment.lane) ?? []), moment]);
  return lanes;
}

/** Returns the entry of a row in the list of steps. */
function entry(row, course, critical, go) {
  const { from, to, hidden } = row;
  const isGroup = hidden && to > from;
  const step = course.steps[from - 1];
  const isCritical = course.fork < 0 && critical.has(from);
  const text = isGroup ? word("steps-hidden", to - from + 1) : sentence(step);
  const mark = isCritical && element("b", { class: "critical", title: word("critical") }, "◆");
  const kind = hidden ? "hidden" : step.recorded ? "recorded" : "";
  const button = element(
    "button",
    { type: "button", class: kind, title: isGroup ? text : step.text, click: () => go(from), "data-from": from, "data-to": to },
    element("span", { class: "number" }, isGroup ? "…" : String(from)),
    element("span", { class: "critical-place" }, mark),
    element("span", { class: "text" }, text),
  );
  return element("li", { style: `height:${ROW}px` }, button);
}

/** Returns the column names, the drawing with its marks, and the list of steps. `go` opens a step. */
export function diagram(trace, course, rows, partition, go) {
  const places = heights(rows);
  laneCount = trace.lanes.length;
  laneWidth = Math.min(Math.max(Math.floor(((globalThis.innerWidth ?? Infinity) - MARGIN) / laneCount), LANE_MIN), LANE_MAX);
  const [width, height] = [laneCount * laneWidth, rows.length * ROW];
  const names = trace.lanes.map(({ name, kind }) =>
    element("span", { class: `lane ${kind}`, style: `width:${laneWidth}px` }, nodeName(name)),
  );
  const arrows = visible(course.arrows, rows).map((message) => arrow(message, places));
  const drawing = shape(
    "svg",
    { width, height, "aria-hidden": "true" },
    lifelines(trace, course, partition, places),
    arrows,
  );
  const labels = marks(course.steps, course.fork < 0 && violation(trace), places);
  const critical = criticalSteps(trace);
  return {
    names,
    drawing: element("div", { class: "drawing", style: `width:${width}px;height:${height}px` }, drawing, labels),
    list: element("ol", { class: "steps" }, rows.map((row) => entry(row, course, critical, go))),
  };
}

/** Highlights a step: its row and its messages. */
export function highlight(root, number) {
  for (const button of root.querySelectorAll("button[data-from]")) {
    const isHere = number >= Number(button.dataset.from) && number <= Number(button.dataset.to);
    if (isHere) button.setAttribute("aria-current", "step");
    else button.removeAttribute("aria-current");
    // Only the diagram scrolls, so that the cards above it stay in sight.
    if (isHere) root.scrollTop = Math.min(Math.max(root.scrollTop, button.parentNode?.offsetTop + 3 * ROW - root.clientHeight), button.parentNode?.offsetTop - ROW);
  }
  for (const drawn of root.querySelectorAll("[data-steps]")) {
    drawn.classList.toggle("now", drawn.dataset.steps.split(" ").includes(String(number)));
  }
}

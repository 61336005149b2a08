// The list of the steps of a trace.
import { element } from "../shared/dom.js";
import { criticalSteps } from "./trace.js";
import { sentence, word } from "./words.js";

/** @typedef {{ from: number, to: number, hidden: boolean }} Row */
/** @typedef {{ fork: number, steps: { recorded?: boolean }[] }} Course */

/**
 * Returns the list. Hidden steps between two visible ones share an entry.
 * @param {any} trace
 * @param {Course} course
 * @param {Row[]} rows
 * @param {(step: number) => void} go opens a step
 */
export function stepList(trace, course, rows, go) {
  const critical = criticalSteps(trace);
  const entries = rows.map(({ from, to, hidden }) => {
    const isGroup = hidden && to > from;
    const step = course.steps[from - 1];
    const mark = course.fork < 0 && critical.has(from) && element("b", { class: "critical", title: word("critical") }, "◆");
    const kind = hidden ? "hidden" : step.recorded ? "recorded" : "";
    return element("li", {},
      element("button", { type: "button", class: kind, click: () => go(from), "data-from": from, "data-to": to },
        element("span", { class: "number" }, isGroup ? "…" : String(from)),
        element("span", { class: "critical-place" }, mark),
        element("span", { class: "text" }, isGroup ? word("steps-hidden", to - from + 1) : sentence(step))));
  });
  return element("ol", { class: "steps" }, entries);
}

/**
 * Marks the entry of a step. Only the list scrolls to it, so that the picture stays in sight.
 * @param {HTMLElement} root
 * @param {number} number
 */
export function highlight(root, number) {
  for (const button of root.querySelectorAll("button")) {
    const isHere = number >= Number(button.dataset.from) && number <= Number(button.dataset.to);
    if (isHere) button.setAttribute("aria-current", "step");
    else button.removeAttribute("aria-current");
    if (isHere) root.scrollTop = button.offsetTop - root.clientHeight / 2;
  }
}

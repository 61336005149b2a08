// Shows a step of a trace in the viewer: alone, or beside a branch, another trace, or the same steps with the fix.
import { Stage } from "../viewer/stage.js";

/** @typedef {import("../viewer/stage.js").Film} Film */
/** @typedef {{ is_fix: boolean, reel?: number, says: string }} Branch */
/** @typedef {{ film: Film, steps: unknown[], branches: Branch[], violated: { property: string } | null }} Trace */

/** The reels of a trace itself. */
const WIDE = 0;
const NARROW = 1;

const stage = new Stage(/** @type {HTMLElement} */ (document.getElementById("stage")));
let shownStep = 0;

/**
 * Returns the last picture of a reel up to a step.
 * @param {Film} film
 * @param {number} place
 * @param {number} step
 * @param {string} subtitle
 */
function viewAt(film, place, step, subtitle) {
  const reel = { ...film.reels[place], subtitle: { en: subtitle, ko: subtitle } };
  return { film, reel, shot: reel.shots.findLast((shot) => shot.step <= step) ?? reel.shots[0] };
}

/**
 * Returns the picture of a branch. Before its fork, it is that of the trace.
 * @param {Trace} trace
 * @param {Branch} branch
 * @param {number} step
 */
function branchView({ film }, { reel = NARROW, says }, step) {
  const own = viewAt(film, reel, step, says);
  return step >= own.reel.shots[0].step ? own : { ...own, shot: viewAt(film, NARROW, step, says).shot };
}

/**
 * @param {Trace} trace
 * @param {Branch | undefined} branch the open branch, whose steps are counted
 * @param {Trace | undefined} beside
 * @param {number} step
 */
export function showPictures(trace, branch, beside, step) {
  const fix = trace.branches.find((other) => other.is_fix && other.reel !== undefined);
  stage.root.hidden = branch !== undefined && branch.reel === undefined;
  // With the fix, the cluster runs on until it is quiescent. The last step of the trace shows that end.
  const fixStep = step === trace.steps.length ? Infinity : step;
  const second = branch ? branchView(trace, branch, step) : beside ? viewAt(beside.film, NARROW, step, "") : fix && branchView(trace, fix, fixStep);
  const first = viewAt(trace.film, second || stage.size() === "narrow" ? NARROW : WIDE, step, trace.violated?.property ?? "");
  stage.show(second ? [first, second] : [first], step > shownStep && step <= shownStep + 3);
  shownStep = step;
}

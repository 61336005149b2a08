// Steps, messages and states of a trace, or of one of its branches. All values come from the simulator.

/** Returns the course of a trace. A branch has the same steps up to its fork, and then its own. */
export function courseOf(trace, branch) {
  const own = branch?.course;
  if (!own) return { fork: -1, changes: {}, more: 0, begin: trace.start, steps: trace.steps, arrows: trace.arrows };
  const before = trace.arrows.filter((arrow) => arrow.end !== undefined && arrow.end <= own.fork);
  return {
    fork: own.fork,
    changes: own.start,
    more: own.more,
    begin: trace.start,
    steps: [...trace.steps.slice(0, own.fork), ...own.steps],
    arrows: [...before, ...own.arrows],
  };
}

/** Changes a state to the one after a step. Step 0 is the start. */
function advance(state, course, number) {
  if (number > 0) Object.assign(state, course.steps[number - 1].set);
  if (number === course.fork) Object.assign(state, course.changes);
}

/** Returns the state after a step. */
export function stateAfter(course, number) {
  const state = { ...course.begin };
  for (let at = 0; at <= number; at += 1) advance(state, course, at);
  return state;
}

/** Returns the lines of a table. */
export function linesOf(state, name) {
  return Array.from({ length: state[name] ?? 0 }, (_, at) => state[`${name}/${at}`]);
}

/** Returns the rows of the list. Hidden steps between two visible ones share a row. */
export function rowsOf(steps, isHidden) {
  const rows = [];
  steps.forEach((step, at) => {
    const [hidden, last] = [isHidden(step), rows.at(-1)];
    if (hidden && last?.hidden) last.to = at + 1;
    else rows.push({ from: at + 1, to: at + 1, hidden });
  });
  return rows;
}

/** Returns the faults without which there is no violation. */
export function criticalSteps({ branches, steps }) {
  const avoid = branches.filter(({ at, outcome }) => at && outcome === "holds" && steps[at - 1].fault);
  return new Set(avoid.map(({ at }) => at));
}

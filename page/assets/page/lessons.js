// Shows a lab beside its cluster.
import { openLab } from "../shared/lab.js";
import { begin, change, fail, slowly, writeAddress } from "./session.js";
import { simulator } from "./source.js";
import { data, state, update } from "./state.js";
import { run } from "./terminal.js";
import { label } from "./texts.js";

/** The course and the language that the panel has. */
let drawn = [];

/** Returns a lab with its plays. */
export function courseOf(number) {
  if (state.course?.lab.number === number) return Promise.resolve(state.course);
  return data.course?.lab.number === number ? Promise.resolve(data.course) : slowly("computing", simulator.ask({ lab: number }));
}

/** Returns the cluster of a lab without its script, which would give the answers away. */
export function firstSession({ plays, first }) {
  return first === null ? undefined : { ...plays[first], events: 0 };
}

export async function openLesson(number) {
  const course = await courseOf(number).catch(fail);
  if (!course) return;
  const session = firstSession(course);
  if (session) await begin(session);
  update({ course });
  writeAddress(!session);
}

/** Shows the moment of a table. Orders would change the tables, so there are none. */
function visit(play, name) {
  const view = ({ labels, events, scriptEnd }) => {
    const time = labels.find(([known]) => known === name)?.[1] ?? scriptEnd;
    // The next event of the script may happen in the same millisecond.
    return { time: time > 0 && time < scriptEnd && events.includes(time) ? time - 1 : time, isPlaying: false };
  };
  change({ ...state.course.plays[play], orders: null, until: 0 }, view);
  if (!matchMedia("(min-width: 1000px)").matches) document.getElementById("main").scrollIntoView();
}

async function runCommands(lines) {
  await run(lines);
  document.getElementById("terminal").scrollIntoView({ block: "nearest" });
}

function close() {
  update({ course: null });
  writeAddress(true);
}

export function drawLesson() {
  const { course, lang } = state;
  if (drawn[0] === course && drawn[1] === lang) return;
  drawn = [course, lang];
  const panel = document.getElementById("lab");
  panel.hidden = !course;
  panel.setAttribute("aria-label", label("lessons"));
  if (course) openLab(course.lab, lang, { visit, run: runCommands, close });
  // The width of the picture has changed.
  update();
}

// Shows one partition of the cluster in the viewer, at the time of the page.
import { Stage } from "../viewer/stage.js";
import { Browser, flightList } from "./browser.js";
import { seek } from "./clock.js";
import { shownPartitions } from "./film.js";
import { fill, tag } from "./patch.js";
import { change, writeAddress } from "./session.js";
import { post, viewer } from "./source.js";
import { data, state, update } from "./state.js";
import { label } from "./texts.js";

/** The interval at which the viewer asks a live cluster for its last steps. */
const LIVE_MS = 1_000;

const root = /** @type {HTMLElement} */ (document.getElementById("protocol-stage"));
const browser = new Browser(new Stage(root), () => Promise.reject(new Error("no source")));
browser.onMove = (/** @type {number} */ position) => {
  seek(position / 1_000);
  followed = state.time;
};

/**
 * The session, the partition and the other release whose pictures the browser has.
 * @type {unknown[]}
 */
let source = [];
/** The time of the page that the browser shows. Several steps can have the same time, so it keeps its own place until this changes. */
let followed = NaN;
let loadedAt = 0;

/** @type {import("./browser.js").Load} */
async function loadLive(at, size) {
  const response = await post("/excerpt", JSON.stringify({ partition: state.partition, at: state.isPlaying ? null : at, size }));
  return response.json();
}

function follow() {
  const wanted = [state.shown, state.partition, state.beside];
  const position = Math.round(state.time * 1_000);
  const isNew = wanted.some((part, at) => part !== source[at]);
  const isStale = !state.shown && state.isPlaying && performance.now() > loadedAt + LIVE_MS;
  if (browser.isLoading) return;
  if (isNew) {
    const session = { session: state.shown, partition: state.partition, beside: state.beside };
    browser.load = state.shown ? (at, size) => viewer.ask({ excerpt: { source: { session }, at, size } }) : loadLive;
  }
  if (isNew || isStale || (followed !== state.time && !browser.covers(position)) || browser.size !== browser.stage.size()) {
    [source, followed, loadedAt, browser.size] = [wanted, state.time, performance.now(), browser.stage.size()];
    browser.open(position);
  } else if (followed !== state.time) {
    followed = state.time;
    browser.pause();
    if (browser.placeOf(position) !== browser.at) browser.go(browser.placeOf(position));
  }
}

/**
 * Opens a partition in the viewer. With `null`, the page shows the overview.
 * @param {string | null} partition
 */
export function focusPartition(partition) {
  browser.pause();
  update({ partition });
  writeAddress();
}

/** @param {import("./browser.js").Intervention} intervention */
function intervene(intervention) {
  const interventions = [...(state.session.interventions ?? []), intervention];
  change({ ...state.session, interventions }, () => ({ time: Math.max(state.time, intervention.atUs / 1_000), isPlaying: false }));
}

function tabs() {
  /** @type {string[]} */
  const names = shownPartitions().shown.map((/** @type {{ name: string }} */ { name }) => name);
  const button = (/** @type {string | null} */ name) =>
    tag("button", { "aria-pressed": String(name === state.partition), click: () => focusPartition(name) }, name ?? label("overview"));
  /** @type {[string, string][]} */
  const presets = data.presets;
  const options = [["", label("alone")], ...presets].map(([value, text]) => tag("option", { value }, text));
  const choose = (/** @type {{ target: HTMLSelectElement }} */ { target }) => update({ beside: target.value || null });
  const beside = tag("select", { "aria-label": label("beside"), chosen: state.beside ?? "", change: choose }, options);
  return [button(null), names.length > 0 && tag("span", { class: "faint" }, label("protocol-of")), names.map(button), Boolean(state.partition && state.session) && beside];
}

export function drawProtocol() {
  const isOpen = Boolean(state.partition);
  fill("focus", tabs());
  /** @type {HTMLElement} */ (document.getElementById("protocol")).hidden = !isOpen;
  document.getElementById("picture")?.classList.toggle("focused", isOpen);
  if (!isOpen) return;
  // At the speed of the cluster, no message could be read.
  root.classList.toggle("hurried", state.isPlaying);
  follow();
  const canIntervene = Boolean(state.session) && !state.isPlaying;
  fill("protocol-text",
    tag("p", { class: "caption" }, state.isPlaying ? label("pause-for-messages") : browser.caption()),
    browser.controls(),
    canIntervene && flightList(browser.views()[0], intervene));
}

/** Draws the picture again after a change of the language. */
export function redrawProtocol() {
  if (browser.excerpt) browser.go(browser.at);
}

// Draws the network links beside the rows of the picture, each with the button that cuts or heals it.
import { current } from "./film.js";
import { tag } from "./patch.js";
import { act } from "./session.js";
import { state } from "./state.js";
import { label } from "./texts.js";

/** @typedef {import("../viewer/stage.js").Row} Row */
/** @typedef {[one: number, other: number | null]} Link the ids of two nodes, with `null` for the only controller */
/**
 * A line between two rows. A cut link of a client or of ZooKeeper has a line, but no `link` and so no button.
 * @typedef {{ upper: Row, lower: Row, link?: Link, track: number }} Way
 */

/** The least and the greatest distance between two vertical tracks, in units of the picture. */
const TRACK_DISTANCE_MIN = 21;
const TRACK_DISTANCE_MAX = 54;
/** The width of a button. If the tracks are closer than this, each second one has its buttons lower by `STAGGER`. */
const BUTTON_WIDTH = 36;
const STAGGER = 26;
/** The height over which the ends of the lines are spread on one row. */
const ENDS_HEIGHT = 28;

/**
 * Returns the name by which commands call a node.
 * @param {number} id
 * @returns {string}
 */
export function nodeName(id) {
  return state.show.setup.names?.[id] ?? `kafka${id}`;
}

/**
 * Returns all links between these nodes, and those to the only controller.
 * @param {number[]} ids
 * @returns {Link[]}
 */
export function linksOf(ids) {
  const toController = state.show.setup.controller === null ? [] : [null];
  return ids.flatMap((one, at) => [...ids.slice(at + 1), ...toController].map((other) => /** @type {Link} */ ([one, other])));
}

/** @param {Link} link */
function isCut([one, other]) {
  /** @type {Link[]} */
  const cuts = current(state.show.film.cuts) ?? [];
  return cuts.some(([from, to]) => (from === one && to === other) || (from === other && to === one));
}

/**
 * Returns the button that cuts or heals a link. On its line, the button need not name the nodes.
 * @param {Link} link
 * @param {"on-line" | "in-list"} place
 */
export function linkButton(link, place) {
  const [one, other] = link;
  const verb = isCut(link) ? "heal" : "cut";
  const name = `${label(verb)} ${one}–${other ?? label("the-controller")}`;
  const click = (/** @type {MouseEvent} */ { detail }) => detail < 2 && act(`.${verb} ${nodeName(one)} ${nodeName(other ?? state.show.setup.controller)}`);
  return tag("button", { class: isCut(link) ? "cut" : undefined, "aria-label": name, title: name, click }, place === "on-line" ? label(verb) : name);
}

/**
 * Gives each way the first track on which it overlaps no other way. Short ways get the tracks next to the rows.
 * @param {Way[]} ways
 */
function assignTracks(ways) {
  const length = (/** @type {Way} */ { upper, lower }) => lower.top - upper.top;
  [...ways].sort((one, other) => length(one) - length(other)).forEach((way, at, sorted) => {
    const passed = sorted.slice(0, at).filter(({ upper, lower }) => upper.top < way.lower.top && way.upper.top < lower.top);
    while (passed.some(({ track }) => track === way.track)) way.track += 1;
  });
}

/**
 * Returns the height at which a way meets one of its rows. The order keeps the ways of a row from crossing there.
 * @param {Way[]} ways
 * @param {Way} way
 * @param {Row} row
 */
function endOn(ways, way, row) {
  const fromAbove = ways.filter(({ lower }) => lower.top === row.top).sort((one, other) => one.track - other.track);
  const toBelow = ways.filter(({ upper }) => upper.top === row.top).sort((one, other) => other.track - one.track);
  const ends = [...fromAbove, ...toBelow];
  return row.top + row.height / 2 + (ends.length > 1 ? (ends.indexOf(way) / (ends.length - 1) - 0.5) * ENDS_HEIGHT : 0);
}

/**
 * Returns the ways of the links whose nodes both have a row, and of all other cuts in the picture.
 * @param {Link[]} links
 * @param {import("../viewer/stage.js").View} view
 */
function waysOf(links, { reel, shot }) {
  /** @type {Map<number | null, Row>} */
  const rows = new Map(reel.rows.map(([id, top, height]) => [id, { top, height }]));
  rows.set(null, { top: reel.controller[0], height: reel.controller[1] });
  /** @type {Way[]} */
  const ways = [];
  const add = (/** @type {Row[]} */ pair, /** @type {Link | undefined} */ link) => {
    const [upper, lower] = [...pair].sort((one, other) => one.top - other.top);
    if (!ways.some((way) => way.upper.top === upper.top && way.lower.top === lower.top)) ways.push({ upper, lower, link, track: 0 });
  };
  for (const link of links) {
    const pair = link.flatMap((id) => rows.get(id) ?? []);
    if (pair.length === 2) add(pair, link);
  }
  for (const [pair] of shot.cuts ?? []) add(pair, undefined);
  return ways;
}

/**
 * Returns the rows at which nothing arrives over a way.
 * @param {Way} way
 * @param {import("../viewer/stage.js").Shot} shot
 */
function deadEnds({ upper, lower }, { cuts = [] }) {
  const cutsOfWay = cuts.filter(([pair]) => pair.every(({ top }) => top === upper.top || top === lower.top));
  return cutsOfWay.flatMap(([[from, to], isMutual]) => (isMutual ? [from, to] : [to]));
}

/**
 * Returns the lines of these links, and the links that have got a button on their line. A large cluster has no room for all.
 * @param {Link[]} links
 * @param {import("../viewer/stage.js").View} view
 */
export function linkLines(links, view) {
  const { reel, shot } = view;
  const room = reel.width - reel.laneX - BUTTON_WIDTH;
  const lastTrack = Math.floor(room / TRACK_DISTANCE_MIN);
  const all = waysOf(links, view);
  assignTracks(all);
  // A cut is always drawn. If it has no track of its own, it shares the last one, and its button is in the list.
  const beyond = all.filter((way) => way.track > lastTrack && deadEnds(way, shot).length > 0);
  const ways = [...all.filter(({ track }) => track <= lastTrack), ...beyond.map(({ upper, lower }) => /** @type {Way} */ ({ upper, lower, track: lastTrack }))];
  const distance = Math.min(room / Math.max(1, ...ways.map(({ track }) => track)), TRACK_DISTANCE_MAX);
  const line = (/** @type {Way} */ way) => {
    const { upper, lower, link, track } = way;
    const [top, bottom, dead] = [endOn(ways, way, upper), endOn(ways, way, lower), deadEnds(way, shot)];
    // No line runs across the lane between two rows, so a button there covers only its own.
    const between = Math.min(upper.top + upper.height + 6, (top + bottom) / 2);
    const button = between + (distance < BUTTON_WIDTH + 4 ? (track % 2) * STAGGER : 0);
    const reach = Math.max(BUTTON_WIDTH / 2, distance * 0.7) + track * distance;
    const style = `--left:${reel.laneX};--top:${top};--span:${bottom - top};--reach:${reach};--button:${button - top}`;
    return tag("div", { class: `way ${dead.length > 0 ? "dead" : ""}`, style },
      link && linkButton(link, "on-line"),
      dead.map((row) => tag("i", { class: row.top === upper.top ? "upper" : "lower", "aria-hidden": "true" }, "✕")));
  };
  return { lines: ways.map(line), drawn: ways.flatMap(({ link }) => (link ? [link] : [])) };
}

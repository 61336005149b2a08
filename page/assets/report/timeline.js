// Draws a run over time: one strip each for its faults, leaders, ISR sizes, acknowledged writes and their latency.
import { element } from "../../../page/assets/shared/dom.js";
import { word } from "./words.js";

/**
 * @typedef {object} Period
 * @property {number} faults
 * @property {string[]} named_faults
 * @property {(number | null)[]} leaders
 * @property {number[]} isr_sizes
 * @property {number} acknowledged
 * @property {number} latency_us
 */
/** @typedef {{ period_ms: number, partitions: string[], periods: Period[] }} Timeline */

const TICKS = [0, 0.25, 0.5, 0.75, 1];

/** @param {number} ms */
function clockTime(ms) {
  if (ms < 120_000) return `${Number((ms / 1_000).toFixed(1))} s`;
  const minutes = Math.round(ms / 60_000);
  return minutes < 120 ? `${Number((ms / 60_000).toFixed(1))} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

/**
 * @param {string} label
 * @param {string} kind
 * @param {HTMLElement[]} cells
 */
function strip(label, kind, cells) {
  return [element("span", {}, label), element("div", { class: `strip ${kind}`, role: "img", "aria-label": label }, cells)];
}

/**
 * Returns a strip with one bar for each period.
 * @param {Timeline} timeline
 * @param {string} label
 * @param {(period: Period) => number} valueOf
 * @param {string} kind
 */
function bars({ period_ms: periodMs, periods }, label, valueOf, kind = "") {
  const highest = Math.max(...periods.map(valueOf));
  const cells = periods.map((period, at) => {
    const value = valueOf(period);
    const title = `${clockTime(at * periodMs)}: ${kind === "faults" ? period.named_faults.join(", ") : value}`;
    return element("span", { style: `height: ${value > 0 ? Math.max(100 * value / highest, 4) : 0}%`, title });
  });
  return strip(word("up-to", label, highest), kind, cells);
}

/**
 * Returns a strip with one cell for each time with the same leader.
 * @param {Timeline} timeline
 * @param {number} partition
 */
function leaders({ period_ms: periodMs, partitions, periods }, partition) {
  const changes = periods
    .map((period, at) => ({ at, leader: period.leaders[partition] }))
    .filter(({ at, leader }) => at === 0 || leader !== periods[at - 1].leaders[partition]);
  const cells = changes.map(({ at, leader }, next) => {
    const style = `flex-grow: ${(changes[next + 1]?.at ?? periods.length) - at}`;
    return element("span", { class: leader === null && "no-leader", style, title: `${clockTime(at * periodMs)}: ${leader ?? "-"}` }, leader);
  });
  return strip(word("time-leader", partitions[partition]), "leaders", cells);
}

/** @param {Timeline} timeline */
export function overTime(timeline) {
  const ofPartitions = timeline.partitions.flatMap((name, at) => [
    ...leaders(timeline, at),
    ...bars(timeline, word("time-isr", name), (period) => period.isr_sizes[at]),
  ]);
  const lasts = timeline.period_ms * timeline.periods.length;
  return [
    element("h2", {}, word("over-time", clockTime(timeline.period_ms))),
    ...bars(timeline, word("time-faults"), (period) => period.faults, "faults"),
    ...ofPartitions,
    ...bars(timeline, word("time-acknowledged"), (period) => period.acknowledged),
    ...bars(timeline, word("time-latency"), (period) => Math.ceil(period.latency_us / 1_000)),
    element("div", { class: "ticks" }, TICKS.map((part) => element("span", {}, clockTime(part * lasts)))),
  ];
}

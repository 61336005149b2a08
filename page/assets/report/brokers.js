// The brokers after a step as cards, as the page with a live cluster has them.
import { cards } from "../../../page/assets/shared/cards.js";
import { element } from "../../../page/assets/shared/dom.js";
import { nodeName, word } from "./words.js";

/** Number of partitions that a card shows. */
const PARTITIONS_MAX = 4;

function replica(state, broker, name, lost) {
  const { leader, isr, replicas } = state[`logs/${name}`];
  if (!replicas.includes(String(broker))) return [];
  const log = `log/${name}/${broker}`;
  const batches = Array.from({ length: state[log]?.batches ?? 0 }, (_, at) => state[`${log}/${at}`]);
  const kept = batches.map(([base, , records]) => ({ text: records || "-", isCommitted: base < state[log].hw }));
  const isGone = lost?.partition === name && !kept.some(({ text }) => text.split(/[ ,]+/).includes(lost.record));
  const gone = isGone ? [lost.record] : [];
  const label = [...kept.map(({ text }) => text), ...gone.map((record) => word("mark-lost", record))].join(", ") || word("empty");
  const note = !isr.includes(String(broker)) && word("behind");
  return [{ name, leads: leader === String(broker), note, before: kept, lost: gone, lostCount: gone.length, after: [], empty: word("empty"), label }];
}

/** Returns the cards. `lost` is the lost record, from the step of its loss on. */
export function brokers(trace, state, lost) {
  const names = [...(state.logs ?? [])].sort((one, other) => (other === trace.lost?.partition) - (one === trace.lost?.partition));
  const card = ({ name, broker }, color) => {
    const life = ["down", "paused"].find((known) => known === state[`life/${broker}`]) ?? "up";
    const replicas = names.flatMap((partition) => replica(state, broker, partition, lost)).slice(0, PARTITIONS_MAX);
    const tone = { down: "bad", paused: "warn", up: "good" }[life];
    return { id: broker, title: nodeName(name), color, isDown: life === "down", badge: word(`life-${life}`), tone, replicas };
  };
  return cards(element, trace.lanes.filter(({ broker }) => broker !== undefined).map(card));
}

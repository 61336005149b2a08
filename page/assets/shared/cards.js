// Draws brokers as cards: each replica is a row of records, and lost ones are struck through.

/** Number of lost records that a row names. */
const LOST_MAX = 3;

function replica(make, { name, leads, note, before, lost, lostCount, after, empty, label }) {
  const named = lost.slice(-LOST_MAX);
  const record = ({ text, isCommitted }) => make("span", { class: isCommitted ? "record" : "record open" }, text);
  const kept = (records) => records.length > 0 && make("span", { class: "kept" }, [...records].reverse().map(record));
  return make("div", { class: "replica" },
    make("div", { class: "replica-name" }, leads ? make("b", {}, `★ ${name}`) : name, note && make("em", {}, ` · ${note}`)),
    make("div", { class: "records", role: "img", "aria-label": label },
      // Older records give way to newer ones. Lost records stay.
      after.length === 0 && kept(before),
      lostCount > named.length && make("span", { class: "record more" }, `+${lostCount - named.length}`),
      named.map((text) => make("span", { class: "record lost" }, text)),
      kept(after),
      before.length + lost.length + after.length === 0 && make("span", { class: "faint" }, empty)));
}

/** Returns the cards. `make` creates an element from its name, its attributes and its children. */
export function cards(make, brokers) {
  const card = ({ id, title, color, isDown, badge, tone, replicas, below }) =>
    make("div", { class: `card color-${color % 6}${isDown ? " down" : ""}`, role: "group", "aria-label": title, "data-node": id },
      make("div", { class: "card-head" }, make("h2", {}, title), make("span", { class: `badge ${tone}` }, badge)),
      make("div", { class: "replicas" }, replicas.map((one) => replica(make, one))),
      below);
  return make("div", { class: "cards" }, brokers.map(card));
}

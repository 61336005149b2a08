// Draws consumer groups with their lag, and transactions.
import { current, firstPartition, topicOf } from "./film.js";
import { fill, tag } from "./patch.js";
import { act } from "./session.js";
import { state } from "./state.js";
import { label } from "./texts.js";

/** The names of the group, of the transactional producer and of its id that the buttons use. */
const GROUP = "shop";
const PRODUCER = "cashier";
const TRANSACTION = "payments";
/** Number of partitions that the table of a group shows. */
const ROWS_MAX = 24;

function table(caption, columns, rows) {
  return tag("table", {},
    tag("caption", {}, caption),
    tag("thead", {}, tag("tr", {}, columns.map((column) => tag("th", { scope: "col" }, column)))),
    tag("tbody", {}, rows.map((cells) => tag("tr", {}, cells.map((cell) => tag("td", {}, cell))))));
}

function group({ name, state: phase, members, partitions }) {
  const most = Math.max(20, ...partitions.map(([, , lag]) => lag ?? 0));
  const bar = (lag) => [lag ?? "–", lag > 0 && tag("span", { class: "lag", style: `width:${(lag / most) * 80}px` })];
  const rows = partitions.slice(0, ROWS_MAX).map(([partition, committed, lag]) => [partition, committed ?? "–", bar(lag)]);
  const caption = label("group", name, phase, members.join(", ") || "–");
  return rows.length > 0 ? table(caption, ["partition", "committed", "lag"].map((key) => label(key)), rows) : tag("p", {}, caption);
}

/** Returns the buttons that start and end clients of the simulation. */
function buttons(groups, transactions) {
  const partition = firstPartition();
  if (!state.session || !partition) return [];
  const { steps } = state.session;
  const joined = steps.flatMap(({ line }) => /^\.join reader(\d+) /.exec(line)?.[1] ?? []).map(Number);
  const number = steps.filter(({ line }) => line.includes(`${PRODUCER} write`)).length + 1;
  const button = (text, ...lines) => tag("button", { title: lines.join("\n"), click: () => act(...lines) }, text);
  const isKilled = (member) => steps.some(({ at, line }) => at <= state.time && line === `kill -9 %${member}`);
  const members = (groups.find(({ name }) => name === GROUP)?.members ?? []).filter((member) => !isKilled(member));
  const isOpen = transactions.some(({ id, state: phase }) => id === TRANSACTION && phase === "Ongoing");
  const own = `.transaction ${PRODUCER}`;
  return [
    button(label("join"), `.join reader${Math.max(0, ...joined) + 1} ${topicOf(partition)} group.id=${GROUP} auto.offset.reset=earliest`),
    isOpen
      ? ["commit", "abort"].map((end) => button(label(end), `${own} ${end}`))
      : button(label("begin"), `${own} init ${TRANSACTION}`, `${own} write ${partition} paid${number}`),
    members.map((member) => button(label("kill-member", member), `kill -9 %${member}`)),
  ];
}

export function drawClients() {
  const [groups, transactions] = [current(state.show.film.groups) ?? [], current(state.show.film.transactions) ?? []];
  const rows = transactions.map(({ id, state: phase, coordinator }) => [id, phase, label("broker", coordinator)]);
  fill("clients",
    tag("h2", { id: "clients-title" }, label("clients")),
    tag("div", { class: "row" }, buttons(groups, transactions)),
    tag("div", { class: "tables" },
      groups.length + rows.length === 0 && tag("p", { class: "faint" }, label("no-clients")),
      groups.map(group),
      rows.length > 0 && table(label("transactions"), ["transactional.id", label("state"), label("coordinator")], rows)));
}

// Draws the buttons that break and repair the cluster: on the picture, and below it for the nodes and links that it lacks.
import { current, nodeIds } from "./film.js";
import { linkButton, linkLines, linksOf, nodeName } from "./links.js";
import { fill, patch, tag } from "./patch.js";
import { act } from "./session.js";
import { state } from "./state.js";
import { label } from "./texts.js";

const COMMANDS = {
  stop: "docker stop", kill: "docker kill", power: ".power", pause: "docker pause", resume: "docker unpause",
  start: "docker start", wipe: ".disk wipe",
};
/** The actions of each state of a process, the usual one first. All other states are down. */
const ACTIONS = {
  up: ["kill", "stop", "power", "pause", "wipe"], paused: ["resume", "kill", "power", "wipe"], starting: ["kill", "power", "wipe"],
  stopping: ["kill", "power"],
};
/** Number of links that have a button below the picture. */
const LINKS_MAX = 100;
/** The least width of a controller in the picture that has room for a button beside its menu. */
const BUTTON_WIDTH_MIN = 80;

const nodeOf = (id) => current(state.show.film.nodes[id]);
const actionsOf = (id) => ACTIONS[nodeOf(id)?.process] ?? ["start", "wipe"];
const titleOf = (id) => label(nodeOf(id).isBroker ? "broker" : "controller", id);

/** Stops, crashes or starts a node, if its state allows that. */
export function operate(id, action) {
  if (actionsOf(id).includes(action)) act(`${COMMANDS[action]} ${nodeName(id)}`);
}

function actionButton(id, action) {
  const click = ({ detail, target }) => {
    const menu = target.closest(".menu");
    menu?.removeAttribute("open");
    menu?.firstChild.focus();
    // The second click of a double click on "crash" must not start the node again.
    if (detail < 2) operate(id, action);
  };
  return tag("button", { "aria-label": `${label(`do-${action}`)} ${titleOf(id)}`, click }, label(`do-${action}`));
}

/** Returns the button of the usual action of a node, and with "Settings" a menu of the others. Without room for the button, the menu has all. */
function nodeButtons(id, hasRoom = true) {
  const [usual] = actionsOf(id);
  const others = actionsOf(id).slice(hasRoom ? 1 : 0);
  const name = label("more-faults", titleOf(id));
  const keydown = ({ key, currentTarget: menu }) => {
    if (key !== "Escape") return;
    menu.open = false;
    menu.firstChild.focus();
  };
  return tag("div", { class: "actions" },
    hasRoom && actionButton(id, usual),
    (state.showsSettings || !hasRoom) && tag("details", { class: "menu", name: "faults", keydown },
      tag("summary", { "aria-label": name, title: name }, "⋯"),
      tag("div", {}, others.map((action) => actionButton(id, action)))));
}

/** The picture only counts ZooKeeper's servers, so the buttons are on the last one that is down and on the first one that runs. */
function serverButton({ isUp }, at, servers) {
  const down = servers.filter((server) => !server.isUp).length;
  const action = isUp ? "kill" : "start";
  const click = ({ detail }) => detail < 2 && act(`${COMMANDS[action]} zookeeper`);
  return at === (isUp ? down : down - 1) && tag("div", { class: "actions" },
    tag("button", { "aria-label": `${label(`do-${action}`)} ${label("zookeeper-server")}`, click }, label(`do-${action}`)));
}

/** Returns the buttons below a controller of a quorum, or below a ZooKeeper server. */
function memberButtons(member, at, members) {
  const { id, left, width, bottom } = member;
  const place = { class: "member", style: `--top:${bottom};--left:${left};--tile:${width}` };
  if (id === null) return tag("div", place, serverButton(member, at, members));
  return tag("div", { ...place, role: "group", "aria-label": titleOf(id), "data-node": id }, nodeButtons(id, width >= BUTTON_WIDTH_MIN));
}

/** Returns a button for each zone, which takes the power of its nodes or starts them again. */
function zoneButtons() {
  const { racks } = state.show.setup;
  return [...new Set(Object.values(racks))].map((zone) => {
    const ids = Object.keys(racks).filter((id) => racks[id] === zone && state.show.film.nodes[id]);
    const action = ids.some((id) => actionsOf(id).includes("power")) ? "power" : "start";
    const click = ({ detail }) => detail < 2 && act(`${COMMANDS[action]} ${ids.map(nodeName).join(" ")}`);
    return tag("button", { click }, `${label("zone", zone, ids.join(", "))}: ${label(`do-${action}`)}`);
  });
}

/** `view` has the places of the picture. The links have lines unless messages or the causes of a loss take their place. */
export function drawCluster(overlay, view, hasLines) {
  const ids = [...nodeIds(), ...nodeIds(false)].filter(nodeOf);
  const rows = view.reel.rows.filter(([id]) => nodeOf(id));
  const hasRow = (id) => rows.some(([own]) => own === id);
  const members = (view.shot.members ?? []).filter(({ id }) => id === null || (nodeOf(id) && !hasRow(id)));
  const isPictured = (id) => hasRow(id) || members.some((member) => member.id === id);
  const links = linksOf(ids);
  const { lines, drawn } = hasLines ? linkLines(links, view) : { lines: [], drawn: [] };
  const node = (id, attributes, ...before) =>
    tag("div", { class: "node", role: "group", "aria-label": titleOf(id), "data-node": id, ...attributes }, before, nodeButtons(id));
  patch(overlay, rows.map(([id, top, height]) => node(id, { style: `--top:${top};--row:${height}` })), members.map(memberButtons), lines);

  const otherLinks = links.filter((link) => !drawn.includes(link)).slice(0, LINKS_MAX);
  fill("cluster", state.showsSettings && [
    tag("div", { class: "row" }, ids.filter((id) => !isPictured(id)).map((id) => node(id, {}, titleOf(id)))),
    tag("div", { class: "row" }, zoneButtons()),
    otherLinks.length > 0 && tag("details", {},
      tag("summary", {}, label("more-links")),
      tag("div", { class: "row" }, otherLinks.map((link) => linkButton(link, "in-list")))),
  ]);
}

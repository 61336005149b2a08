// The dialogs: another cluster, the link of the session, and the list of lessons and labs.
import { element, show } from "../shared/dom.js";
import { fragmentOf, withRevision } from "./address.js";
import { ALL_BUGS, visitBug } from "./bugs.js";
import { openLesson } from "./lessons.js";
import { visitLesson } from "./path.js";
import { begin, currentView, fail } from "./session.js";
import { simulator } from "./source.js";
import { state } from "./state.js";
import { label, worded } from "./texts.js";

const TYPING_PAUSE_MS = 250;
const dialog = document.getElementById("dialog");
dialog.addEventListener("mousedown", ({ target, clientX, clientY }) => {
  const { left, right, top, bottom } = dialog.getBoundingClientRect();
  if (target === dialog && (clientX < left || clientX > right || clientY < top || clientY > bottom)) dialog.close();
});

function open(title, ...content) {
  const close = element("button", { click: () => dialog.close() }, label("close"));
  show("dialog", element("div", { class: "row head" }, element("h2", { id: "dialog-title" }, title), close), ...content);
  if (!dialog.open) dialog.showModal();
}

export function openClusterDialog() {
  const placeholder = "Topic: orders  Partition: 0  Leader: 1  Replicas: 1,2,3  Isr: 1,2,3";
  const text = element("textarea", { rows: 8, wrap: "off", spellcheck: "false", placeholder, autofocus: true });
  const problem = element("pre", { role: "alert" });
  const paste = () => simulator.ask({ paste: text.value }).then(({ session, notes }) => {
    dialog.close();
    begin(session, notes);
  }, (failure) => (problem.textContent = worded(failure) ?? ""));
  const fresh = (count) => {
    const click = () => simulator.ask({ brokers: count }).then(begin, fail).then(() => dialog.close());
    return element("button", { click }, label(count === 1 ? "one-broker" : "brokers", count));
  };
  open(label("cluster-title"),
    element("label", {}, label("paste"), text),
    problem,
    element("div", { class: "row" }, element("button", { class: "primary", click: paste }, label("open")), element("span", { class: "faint" }, label("private"))),
    element("h3", {}, label("new-cluster")),
    element("div", { class: "row" }, [1, 2, 3, 5].map(fresh)));
}

export async function openShareDialog() {
  const view = { ...currentView(), isPlaying: false };
  const question = element("input", { value: state.session.question ?? "", maxlength: 500, input: () => write() });
  const link = element("input", { id: "link", readonly: true, focus: () => link.select() });
  const done = element("span", { role: "status" });
  const session = () => ({ ...view.session, question: question.value.trim() });
  const write = async () => {
    link.value = location.href.split("#")[0] + (await fragmentOf({ ...view, session: session() }));
    done.textContent = "";
  };
  const copy = async () => {
    link.focus();
    const hasCopied = await navigator.clipboard?.writeText(link.value).then(() => true, () => false);
    done.textContent = label(hasCopied ? "has-copied" : "copy-by-hand");
  };
  const save = () => {
    const file = new Blob([`${JSON.stringify(withRevision(session()), null, 2)}\n`], { type: "application/json" });
    element("a", { href: URL.createObjectURL(file), download: "session.json" }).click();
  };
  const isLocal = ["", "localhost", "127.0.0.1"].includes(location.hostname);
  await write();
  open(label("share"),
    element("p", {}, label("share-about")),
    element("label", {}, label("ask"), question),
    element("label", {}, label("link"), link),
    element("div", { class: "row" }, element("button", { class: "primary", click: copy, autofocus: true }, label("copy")), element("button", { click: save }, label("save")), done),
    isLocal && element("p", { class: "faint" }, label("share-local")));
}

/** Returns a button that closes the dialog before it acts. */
function choice(action, ...content) {
  return element("button", { click: () => (dialog.close(), action()) }, ...content);
}

/** Returns a field for a question, and below it the lessons and labs that answer this question. */
function lessonSearch() {
  const results = element("div", { class: "labs found", "aria-live": "polite" });
  const result = ({ kind, number, title, question }) => {
    const [visit, name] = kind === "lesson" ? [visitLesson, "lab-lesson"] : [openLesson, "find-lab"];
    return choice(() => visit(number), label(name, number, worded(title)), element("small", {}, worded(question)));
  };
  const search = async () => {
    const question = field.value;
    const found = await simulator.ask({ find: question }).catch(fail);
    if (!found || question !== field.value) return;
    const nothing = question.trim() && found.length === 0 ? [element("p", { class: "faint" }, label("find-nothing"))] : [];
    results.replaceChildren(...found.map(result), ...nothing);
  };
  let pause = 0;
  const input = () => {
    clearTimeout(pause);
    pause = setTimeout(search, TYPING_PAUSE_MS);
  };
  const field = element("input", { type: "search", placeholder: label("find-example"), maxlength: 300, autofocus: true, input });
  return [element("label", {}, label("find-question"), field), results];
}

export async function openLessonsDialog() {
  const lists = await Promise.all(["path", "labs"].map((name) => simulator.ask({ [name]: null }))).catch(fail);
  const lesson = (title, at) => choice(() => visitLesson(at + 1), `${at + 1} · ${worded(title)}`, element("small", {}, worded(title.question)));
  const lab = ({ number, title, level, minutes }) =>
    choice(() => openLesson(number), `${number} · ${worded(title)}`, element("small", {}, `${worded(level)} · ${label("minutes", minutes)}`));
  const labsOf = (title, at) =>
    [element("h4", {}, label("lab-lesson", at + 1, worded(title))), ...lists[1].filter((one) => one.lesson === at + 1).map(lab)];
  if (!lists) return;
  open(label("all-lessons"),
    lessonSearch(),
    element("h3", {}, label("first-path")), element("div", { class: "labs path" }, lists[0].map(lesson)),
    element("h3", {}, label("operations")), element("div", { class: "labs operations" }, lists[0].flatMap(labsOf)),
    element("h3", {}, label("bugs")), element("div", { class: "bugs" }, choice(() => visitBug(ALL_BUGS), label("bug-all"))));
}

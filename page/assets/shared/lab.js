// Plays a lab: the learner predicts the results of a step, and then sees them.
import { element, show } from "./dom.js";

const TEXTS = {
  en: {
    other: "한국어", step: "Step {n} of {all}", check: "Check", right: "Right: “{answer}”.",
    chosen: "You chose “{answer}”:", wrong: "The answer is “{answer}”",
    reveal: "Show the result", see: "Result", why: "Why", whatIf: "What if", property: "Check it yourself", again: "Begin again",
    score: "{right} of {all} predictions were right.", numbers: "The numbers in the right order, such as 2 1 3", answer: "Your answer",
    visit: "Show in the picture", asText: "As text", close: "Close",
  },
  ko: {
    other: "English", step: "{all}단계 중 {n}단계", check: "확인", right: "맞았습니다: “{answer}”.",
    chosen: "고른 답 “{answer}”:", wrong: "정답 “{answer}”",
    reveal: "결과 보기", see: "결과", why: "이유", whatIf: "만약에", property: "직접 확인하기", again: "처음부터",
    score: "예측 {all}개 중 {right}개를 맞혔습니다.", numbers: "올바른 순서의 번호, 예: 2 1 3", answer: "답",
    visit: "그림으로 보기", asText: "텍스트로 보기", close: "닫기",
  },
};

let lab;
/** The language, the number of steps with visible results, and the answers by step and question. */
let state;
/** The options of `openLab`. */
let host;
/** The step whose beginning the picture has shown last. */
let followed;

function stored() {
  try {
    return JSON.parse(localStorage.getItem(`sim-lab-${lab.number}`));
  } catch {
    // Without storage, each visit begins anew.
    return {};
  }
}

function change(next, focus) {
  state = { ...state, ...next };
  try {
    localStorage.setItem(`sim-lab-${lab.number}`, JSON.stringify(state));
  } catch {
    // As above.
  }
  draw();
  document.getElementById(focus)?.focus();
}

function say(key, values = {}) {
  return TEXTS[state.lang][key].replace(/\{(\w+)\}/g, (_, name) => values[name]);
}

/** Returns a text of the lab in the chosen language. */
function said(words) {
  return words[state.lang];
}

function paragraphs(words) {
  return said(words).split("\n\n").map((text) => element("p", {}, text));
}

/** Words that may stand beside a name, and other words for `none`. */
const KINDS = ["broker", "brokers", "partition", "partitions", "and", "브로커", "파티션"];
const NONE = ["nobody", "nothing", "없음", "없다"];

/** Returns the words of an answer, without commas and in lower case. */
function wordsOf(text) {
  const words = text.toLowerCase().split(/[\s,;>→]+/).filter((word) => word && !KINDS.includes(word));
  return words.map((word) => (NONE.includes(word) ? "none" : word));
}

/** Returns the words sorted, once each. */
function setOf(text) {
  return [...new Set(wordsOf(text))].sort();
}

/** Returns the topic of all these partitions, such as `events-`, if the question leaves no other one. */
function sharedStart({ ask, answer }) {
  const starts = new Set(answer.map((item) => item.slice(0, item.lastIndexOf("-") + 1)));
  const [start] = starts;
  return starts.size === 1 && start && (answer.length > 1 || ask.en.includes(start.slice(0, -1))) ? start : "";
}

/** Reads a number with separators of thousands and a unit, such as `1,080 s`. */
function numberOf(text) {
  const [, number] = /^\s*(-?[\d,]+)\D*$/.exec(text) ?? [];
  return number === undefined ? NaN : Number(number.replaceAll(",", ""));
}

/** Returns the items of a question about an order as the learner sees them: the same in both languages. */
function shuffled(items) {
  return [...items].sort((one, other) => (one.en < other.en ? -1 : 1));
}

/** Compares an answer. Returns whether it is right, the right answer, and an explanation. */
function judge(kind, question, given) {
  const same = (one, other) => one.join(" ") === other.join(" ");
  if (kind === "Choice") {
    const chosen = question.options[Number(given)];
    const right = question.options.find((option) => option.right);
    return { isRight: chosen.right === true, right: said(right.text), because: said(chosen.because), rightBecause: said(right.because) };
  }
  if (kind === "Number") return { isRight: numberOf(given) === question.answer, right: `${question.answer}` };
  if (kind === "Set") {
    const right = question.answer.join(", ");
    const start = sharedStart(question);
    const short = (text) => [...new Set(setOf(text).map((word) => (word.startsWith(start) ? word.slice(start.length) : word)))].sort();
    return { isRight: same(short(right), short(given)), right };
  }
  if (kind === "Order") {
    const items = shuffled(question.answer);
    const right = question.answer.map((item) => `${items.indexOf(item) + 1}`);
    return { isRight: same(right, wordsOf(given)), right: right.join(" ") };
  }
  // The order of an ISR has no meaning.
  const words = ["isr", "elr", "lastknownelr"].includes(question.found.column.toLowerCase()) ? setOf : wordsOf;
  return { isRight: same(words(question.answer), words(given)), right: question.answer };
}

function inputs(kind, question, name, order) {
  if (kind === "Choice") {
    return order.map((at) => element("label", { class: "option" },
      element("input", { type: "radio", name, value: `${at}`, required: true }), " ", said(question.options[at].text)));
  }
  const items = kind === "Order" && element("ol", {}, shuffled(question.answer).map((item) => element("li", {}, said(item))));
  const hint = say(kind === "Order" ? "numbers" : "answer");
  return [items, element("label", {}, `${hint}: `, element("input", { name, required: true, autocomplete: "off" }))];
}

function prediction(entry, name, order) {
  const [kind, question] = Object.entries(entry)[0];
  const given = state.answers[name];
  const ask = element("legend", {}, said(question.ask));
  if (given === undefined) {
    const submit = (event) => {
      event.preventDefault();
      const answer = new FormData(event.target).get(name);
      change({ answers: { ...state.answers, [name]: answer } }, `verdict-${name}`);
    };
    return element("form", { submit }, element("fieldset", {}, ask, inputs(kind, question, name, order),
      element("button", {}, say("check"))));
  }
  const { isRight, right, because, rightBecause } = judge(kind, question, given);
  const answer = kind === "Choice" ? said(question.options[Number(given)].text) : given;
  const line = (tone, verdict, reason) => element("p", {}, element("span", { class: tone }, verdict), reason && ` ${reason}`);
  const lines = isRight
    ? [line("good", say("right", { answer }), because)]
    : [line("bad", say("chosen", { answer }).replace(/:$/, because ? ":" : "."), because),
      line("good", say("wrong", { answer: right }) + (rightBecause ? ":" : "."), rightBecause)];
  return element("fieldset", {}, ask, element("div", { id: `verdict-${name}`, class: "verdict", tabindex: "-1" }, lines));
}

function shown(tables) {
  const visit = ({ moment }) =>
    host.visit && moment && element("button", { class: "link", click: () => host.visit(...moment) }, say("visit"));
  const content = ({ title, text }) => {
    const lines = element("pre", { tabindex: "0" }, text);
    // Beside the viewer, the picture has the logs.
    return host.visit && title.startsWith("logs ") ? element("details", {}, element("summary", {}, say("asText")), lines) : lines;
  };
  return tables.map((table) => element("figure", {}, element("figcaption", {}, said(table.heading), visit(table)), content(table)));
}

function results(step, at) {
  return element("div", { class: "result", id: `result-${at}`, tabindex: "-1" },
    element("h3", {}, say("see")), shown(step.see), element("h3", {}, say("why")), paragraphs(step.why));
}

function section(step, at) {
  const names = step.predict.map((_, number) => `${at}-${number}`);
  const isOpen = at < state.done;
  const isReady = names.every((name) => state.answers[name] !== undefined);
  const reveal = () => {
    change({ done: at + 1 }, `result-${at}`);
    host.follow?.(at, true);
  };
  // The picture stays at the results of the last step, until the learner turns to the questions of this one.
  const focusin = ({ target }) => !isOpen && target.matches("input") && followed !== at && ((followed = at), host.follow?.(at, false));
  return element("section", { focusin },
    element("h2", {}, say("step", { n: at + 1, all: lab.steps.length })),
    paragraphs(step.do),
    step.commands.length > 0 && element("pre", { class: "commands" }, step.commands.map((command) => `$ ${command}\n`).join("")),
    shown(step.given),
    step.predict.map((entry, number) => prediction(entry, names[number], step.order[number])),
    isOpen && results(step, at),
    !isOpen && isReady && element("button", { click: reveal, class: "reveal" }, say("reveal")));
}

/** Returns the number of right answers and of all answers. */
function score() {
  const all = lab.steps.flatMap((step, at) => step.predict.map((entry, number) => [entry, state.answers[`${at}-${number}`]]));
  const right = all.filter(([entry, given]) => given !== undefined && judge(...Object.entries(entry)[0], given).isRight);
  return { right: right.length, all: all.length };
}

function beginAgain() {
  change({ done: 0, answers: {} }, "title");
  followed = 0;
  host.follow?.(0, false);
}

function ending() {
  const { right, all } = score();
  return element("section", {},
    all > 0 && element("p", { class: "score" }, say("score", { right, all })),
    element("h2", {}, say("whatIf")), paragraphs(lab.what_if),
    element("h2", {}, say("property")), paragraphs(lab.property.text),
    element("pre", { tabindex: "0" }, lab.property.commands.map((command) => `$ ${command}\n`).join("")),
    element("button", { click: beginAgain }, say("again")));
}

/** Names a page that has only the lab, and returns its heading with the button for the language. */
function ownHeader(title) {
  document.documentElement.lang = state.lang;
  document.title = title;
  const other = state.lang === "ko" ? "en" : "ko";
  return [
    element("h1", { id: "title", tabindex: "-1" }, title),
    element("button", { id: "language", lang: other, click: () => change({ lang: other }, "language") }, say("other")),
  ];
}

function draw() {
  const title = `${lab.number} · ${said(lab.title)}`;
  const visible = lab.steps.slice(0, state.done + 1);
  show("lab",
    element("header", {}, host.close
      ? [element("h2", { id: "title", tabindex: "-1" }, title), element("button", { click: host.close }, say("close"))]
      : ownHeader(title)),
    paragraphs(lab.story),
    visible.map(section),
    state.done >= lab.steps.length && ending());
}

/**
 * Shows a lab in the element `lab`. A page with a viewer passes `close`, `visit` for a moment of a play, and `follow` for a step.
 * Such a page also decides the language.
 */
export function openLab(opened, lang, options = {}) {
  [lab, host] = [opened, options];
  state = { lang, done: 0, answers: {}, ...stored(), ...(host.close && { lang }) };
  draw();
  followed = Math.min(state.done, lab.steps.length - 1);
  host.follow?.(followed, state.done >= lab.steps.length);
}

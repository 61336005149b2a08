// Checks the first screen of the cluster as a new user sees it, on a desktop and a phone, in English and Korean. `visit.mjs` runs it.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { problems } from "./open.mjs";

/** The inner windows of a desktop, and of a phone whose browser shows its bars. */
const WINDOWS = { desktop: { width: 1280, height: 800 }, phone: { width: 390, height: 664 } };
const CONTROLS_MAX = 17;
const CLICKS_MAX = 10;
const CONTROLS = ":is(button, select, input, textarea, summary, a[href], [role=slider]):visible";
const RELEASED_LINK = new URL("../../stored/links/a4a986d4/link.txt", import.meta.url);
const WORDS = {
  en: { cut: (link) => `cut ${link}`, crash: "crash broker 1", why: /only broker 1 has m1.+broker 1 crashes.+does not have m1/s, remedy: "acks=all: nothing is lost" },
  ko: { cut: (link) => `끊기 ${link}`, crash: "강제 종료 브로커 1", why: /m1: 브로커 1에만.+비정상 종료.+m1 레코드가 없는/s, remedy: "acks=all: 유실 없음" },
};

const isSettingsOpen = async (tab) => (await tab.getAttribute("#settings-toggle", "aria-expanded")) === "true";

async function openLink(open, link, options) {
  const tab = await open(link, options);
  await tab.locator("#protocol-stage .picture").waitFor();
  return tab;
}

async function checkControls(tab) {
  const names = await tab.locator(CONTROLS).evaluateAll((all) => all.map((control) => control.ariaLabel ?? control.textContent));
  assert.ok(names.length <= CONTROLS_MAX, `the first screen has ${names.length} controls: ${names.join(", ")}`);
  assert.equal(await isSettingsOpen(tab), false);
  assert.equal(await tab.locator(".band").count(), 1, "the cluster has one partition");
  const [picture, strip] = await Promise.all([".picture", "[data-key=strip]"].map((part) => tab.locator(`#protocol-stage ${part}`).boundingBox()));
  assert.ok(strip.y >= picture.y + picture.height, "the picture ends above its own time axis");
  assert.doesNotMatch(await tab.innerText("body"), /kill/i);
}

/** The whole picture is in the window, and nothing covers a button of a broker, of a link, or of the main row. */
async function checkSight(tab) {
  const { y, height } = await tab.locator("#protocol-stage .picture").boundingBox();
  const main = await tab.locator("#actions").boundingBox();
  const bottom = main.x < 100 && main.width > 350 ? main.y : tab.viewportSize().height;
  assert.ok(y >= 0 && y + height <= bottom, `the picture reaches from ${y} to ${y + height} px, and the room ends at ${bottom} px`);
  const hidden = await tab.locator(":is(.overlay, #actions) button:visible").evaluateAll((all) => all.filter((button) => {
    const box = button.getBoundingClientRect();
    return scrollY > 0 || document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2) !== button;
  }).map((button) => button.outerHTML));
  assert.deepEqual(hidden, []);
}

/** Three brokers and the controller have six links. Each line begins and ends at the rows that its button names. */
async function checkLinks(tab) {
  const links = await tab.locator(".way").evaluateAll((ways) => ways.map((way) => {
    const [line, button] = [way, way.querySelector("button")].map((part) => part.getBoundingClientRect());
    const rows = [...document.querySelectorAll(".overlay .node")].map((node) => [node.dataset.node, node.getBoundingClientRect()]);
    const rowAt = (y) => rows.find(([, row]) => row.top < y && y < row.bottom)?.[0] ?? "controller";
    const isOnLine = button.left < line.right && line.right < button.right && line.top < button.top && button.bottom < line.bottom;
    const named = way.querySelector("button").ariaLabel.split(" ")[1].replace(/–\D+/, "–controller");
    return isOnLine && named === `${rowAt(line.top)}–${rowAt(line.bottom)}` && named;
  }));
  assert.deepEqual(links, ["1–2", "1–3", "1–controller", "2–3", "2–controller", "3–controller"]);
}

/** Follows the suggestion of the page, and returns the number of clicks. The clock starts and stops by itself. */
async function loseRecord(tab, words) {
  const named = (name) => tab.getByRole("button", { name, exact: true });
  const clicks = [
    [tab.locator("#use-acks-one"), "#settings:has-text('acks=1')"],
    [named(words.cut("1–2")), ".way.dead >> nth=0"],
    [named(words.cut("1–3")), ".way.dead >> nth=1"],
    [tab.locator("#write"), "#protocol-stage [data-key^=ack]"],
    [named(words.crash), "h1.lost"],
  ];
  for (const [button, result] of clicks) {
    await button.click();
    await tab.locator(result).waitFor();
  }
  await tab.locator("#protocol-stage [data-key=cause0]").waitFor();
  assert.match(await tab.innerText("#why ol"), words.why);
  await tab.getByText(words.remedy).waitFor();
  return clicks.length;
}

/** One click loses a record with `acks=all`, and "Start over" returns to the quiet cluster. */
async function checkSearch(open, address) {
  const tab = await open(address, { locale: "en" });
  await tab.click("#free");
  await tab.click("#break");
  await tab.locator("h1.lost", { hasText: "It takes 3 faults" }).waitFor();
  await tab.locator("#protocol-stage [data-key=cause0]").waitFor();
  assert.match(await tab.innerText("#why ol"), /broker 1 crashes.+broker 2 crashes.+broker 3 loses power/s);
  await tab.click("#story-again");
  await tab.locator("h1.well").waitFor();
  await tab.click("#story-next");
  await tab.locator("h1.offline").waitFor();
  await tab.click("#again");
  await tab.locator("#protocol-stage[data-time='1000'] .way").first().waitFor();
  assert.equal(await tab.locator("#protocol-stage [data-key^=ack]").count(), 0);
  await tab.close();
}

/** A link opens "Settings" only if its run uses one of them. */
async function checkSharedLinks(open, address) {
  const opensSettings = async (link, check) => {
    const other = await openLink(open, link, { viewport: WINDOWS.phone });
    await check?.(other);
    return isSettingsOpen(other).finally(() => other.close());
  };
  const tab = await openLink(open, `${address}#t=5000`);
  await tab.click("#write");
  await tab.locator(".marks [role=slider]").waitFor();
  await tab.getByRole("button", { name: "crash broker 1" }).click();
  await tab.locator("h1.offline").waitFor();
  await tab.click("#settings-toggle");
  const shared = async () => {
    await tab.click("#share");
    // The closed dialog keeps its earlier link until the new one is ready.
    return tab.inputValue("dialog[open] #link").finally(() => tab.keyboard.press("Escape"));
  };
  assert.equal(await opensSettings(await shared(), checkSight), false);
  await tab.selectOption("#unclean", "true");
  assert.equal(await opensSettings(await shared(), checkSight), true);
  await tab.close();
  assert.equal(await opensSettings(address + /#s=[\w=&-]+/.exec(readFileSync(RELEASED_LINK, "utf8"))[0]), true);
}

export async function checkFirstScreen(open, address) {
  for (const [device, locale] of [["desktop", "en"], ["phone", "ko"], ["phone", "en"], ["desktop", "ko"]]) {
    const tab = await open(address, { viewport: WINDOWS[device], locale });
    await tab.click("#free");
    await tab.locator(".way").first().waitFor();
    await checkControls(tab);
    await checkSight(tab);
    await checkLinks(tab);
    const clicks = 1 + (await loseRecord(tab, WORDS[locale]));
    assert.ok(clicks <= CLICKS_MAX);
    assert.equal(await isSettingsOpen(tab), false);
    assert.deepEqual(await problems(tab), []);
    console.log(`${device}, ${locale}: a record is lost after ${clicks} clicks`);
    await tab.close();
  }
  await checkSearch(open, address);
  await checkSharedLinks(open, address);
}

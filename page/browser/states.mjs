// Brings the page into each of its states, on a desktop and a phone, light and dark, in English and Korean. Checks each
// with axe-core, and saves a screenshot.
//
//     node states.mjs PAGE FOLDER [LOOK...]      a look is such as 390-dark-ko; default: all eight
import assert from "node:assert/strict";
import { join } from "node:path";
import { LOOKS, problems, type, withBrowser } from "./open.mjs";

const [file, folder, ...given] = process.argv.slice(2);
const TABLE = "Topic: pay\tPartition: 0\tLeader: none\tReplicas: 1,2\tIsr: 2\nTopic: pay\tPartition: 1\tLeader: 3\tReplicas: 3,4,1\tIsr: 3,4";

const level = (tab, name) => tab.locator(`h1.${name}`).waitFor();
const wait = (tab, seconds) => tab.locator("#scrub").evaluate(async (scrub, ms) => {
  await new Promise(requestAnimationFrame);
  scrub.value = Number(scrub.value) + ms;
  scrub.dispatchEvent(new Event("input"));
}, seconds * 1_000);

/** Each state begins where the one before it ends. */
const STATES = {
  async well(tab) {
    await tab.click("#free");
    await level(tab, "well");
  },
  async settings(tab) {
    await tab.locator("#protocol-stage .picture").waitFor();
    await tab.click("#settings-toggle");
    await tab.selectOption("#orders", "0");
    await wait(tab, 4);
    await tab.locator("#protocol-stage [data-key^=ack]").first().waitFor();
  },
  async protocol(tab) {
    await tab.click("#protocol-text .next");
    await tab.locator("#protocol-text .flights").waitFor();
  },
  async offline(tab) {
    await tab.locator("[data-node='1'] .actions button").first().click();
    await level(tab, "offline");
    await wait(tab, 8);
  },
  async clients(tab) {
    await wait(tab, 4);
    for (const line of [".join reader1 orders group.id=shop auto.offset.reset=earliest", "sleep 12", "kill -9 %reader1", "docker start kafka1", "sleep 6"]) await type(tab, line);
    await type(tab, ".transaction p init payments; .transaction p write orders-0 paid");
    await type(tab, ".cut kafka2 kafka3");
    await type(tab, "kafka-topics --describe --topic orders");
    await level(tab, "stalled");
  },
  async lost(tab) {
    await tab.click("#again");
    await level(tab, "well");
    await tab.click("#break");
    await tab.locator("#why ul").waitFor();
    await tab.locator("#protocol-stage [data-key=cause0]").waitFor();
  },
  async refused(tab) {
    await tab.locator("#why ol li", { hasText: /alone in the ISR|ISR에 브로커/ }).locator("button").click();
    await wait(tab, 1);
    await level(tab, "refused");
  },
  async share(tab) {
    await tab.click("#share");
    await tab.locator("#link").waitFor();
  },
  async question(tab) {
    const before = await tab.inputValue("#link");
    await tab.locator("dialog input").first().fill("Which broker should have started first?");
    while ((await tab.inputValue("#link")) === before) await tab.waitForTimeout(20);
    const link = await tab.inputValue("#link");
    await tab.keyboard.press("Escape");
    await tab.goto(link);
    await tab.locator(".notice.question").waitFor();
    await level(tab, "refused");
  },
  async paste(tab) {
    await tab.click("#own-cluster");
    await tab.fill("dialog textarea", "hello");
    await tab.click("dialog .primary");
    await tab.locator("dialog pre:not(:empty)").waitFor();
  },
  async pasted(tab) {
    await tab.fill("dialog textarea", TABLE);
    await tab.click("dialog .primary");
    await level(tab, "offline");
  },
  async lessons(tab) {
    await tab.click("#all-lessons");
    await tab.fill("dialog input", "Why do I get the same message twice?");
    await tab.locator(".labs.found button", { hasText: /18 ·/ }).waitFor();
  },
  async lesson(tab) {
    await tab.locator(".labs.operations button", { hasText: /^7 ·/ }).click();
    await tab.locator("#lab section").first().waitFor();
    while ((await tab.locator("#lab form").count()) > 0) {
      const field = tab.locator("#lab form input").first();
      await ((await field.getAttribute("type")) === "radio" ? field.check() : field.fill("1"));
      await tab.locator("#lab form button").first().click();
    }
    await tab.click("#lab .reveal");
    await tab.locator("#lab .result figcaption button").last().click();
    await tab.locator("#lab-stage:not([data-passages='']) .picture").first().waitFor();
  },
  async moment(tab) {
    await tab.click("#lab-text .link");
    await tab.locator(".marks > div").first().waitFor();
  },
  async bug(tab) {
    await tab.goto(`${tab.url().split("#")[0]}#bug=kip-101`);
    await tab.locator("#path-stage em", { hasText: "m1" }).first().waitFor();
    // The decisive step is in the window, and nothing covers it.
    const isInSight = await tab.locator(".bug-controls small").evaluate((decisive) => {
      const box = decisive.getBoundingClientRect();
      return decisive.contains(document.elementFromPoint(box.left + 2, box.bottom - 2));
    });
    assert.ok(isInSight);
    await tab.click(".bug-steps button");
    await tab.waitForURL(/step=\d+&bug=kip-101/);
  },
  async bugs(tab) {
    await tab.click(".bug-kind a");
    await tab.selectOption(".bug-filter select", "zk-0.10");
    await tab.locator(".bug-list a[href='#bug=kip-903']").waitFor({ state: "detached" });
    await tab.locator(".bug-list a[href='#bug=kip-101']").waitFor();
  },
};

const found = [];
await withBrowser(file, async (open, address) => {
  for (const look of given.length > 0 ? given : LOOKS) {
    const [width, colorScheme, locale] = look.split("-");
    const tab = await open(address, { viewport: { width: Number(width), height: 800 }, colorScheme, locale });
    for (const [name, reach] of Object.entries(STATES)) {
      await reach(tab);
      const isDialog = await tab.locator("dialog[open]").count();
      await tab.evaluate(() => scrollTo(0, 0));
      await tab.screenshot({ path: join(folder, `${name}-${look}.png`), fullPage: !isDialog });
      found.push(...(await problems(tab)).map((problem) => `${name}-${look}: ${problem}`));
    }
    await tab.close();
  }
});
assert.deepEqual(found, []);

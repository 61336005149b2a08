// A visit of the page: loses a record, lets the search lose one, drags a fault, shares the link. Prints the times.
// It ends with the checks of `first-screen.mjs`.
//
//     node visit.mjs PAGE SIM [--timed]      with --timed, the times must keep their limits
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { statSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { checkFirstScreen } from "./first-screen.mjs";
import { press, problems, sentence, type, withBrowser } from "./open.mjs";

const [file, sim, timed] = process.argv.slice(2);

function measured(name, value, isGood) {
  console.log(`${name}: ${Math.round(value)}`);
  assert.ok(isGood || !timed, `${name} is beyond its limit`);
}

/** Drags the first fault for two seconds, and returns the number of different bands in each second. */
async function drag(tab) {
  await tab.locator("[data-step='0']").scrollIntoViewIfNeeded();
  const { x, y } = await tab.locator("[data-step='0']").boundingBox();
  await tab.evaluate(() => {
    globalThis.pictures = 0;
    new MutationObserver(() => (globalThis.pictures += 1)).observe(document.querySelector(".band"), { attributes: true, subtree: true });
  });
  await tab.mouse.move(x + 10, y + 10);
  await tab.mouse.down();
  const begin = performance.now();
  while (performance.now() < begin + 2_000) await tab.mouse.move(x + 10 + (performance.now() - begin) / 8, y + 10);
  const pictures = await tab.evaluate(() => globalThis.pictures);
  await tab.mouse.up();
  return pictures / 2;
}

assert.ok(statSync(file).size <= 6_000_000, "the page has more than 6 MB");
await withBrowser(file, async (open, start) => {
  const tab = await open();
  await tab.locator("#path-stage .picture").waitFor();
  const first = await tab.evaluate(() => performance.now());
  measured("first picture, ms", first, first <= 1_000);
  await press(tab, "Break a cluster");
  await sentence(tab, "All is well");

  // This cluster has three partitions and a busy producer.
  for (const name of ["Settings", "Your cluster…", "3 brokers"]) await press(tab, name);
  await tab.locator("dialog").waitFor({ state: "hidden" });
  // The seed decides how much a power loss takes, so the clicks happen at a fixed time.
  await tab.fill("#scrub", "20000");
  await tab.locator("#protocol-stage[data-time='20000']").waitFor();
  // A link is cut and healed on the picture, by keyboard.
  await tab.locator("#protocol-stage").getByRole("button", { name: "cut 1–2" }).press("Enter");
  await tab.locator("#protocol-stage .way.dead").waitFor();
  await tab.keyboard.press("Enter");
  await tab.locator("#protocol-stage .way.dead").waitFor({ state: "detached" });
  for (const id of [1, 2, 3]) {
    await tab.getByLabel(`More faults of broker ${id}`).click();
    await press(tab, `power off broker ${id}`);
  }
  await sentence(tab, /acknowledged records? (is|are) gone/);
  await tab.locator("#protocol-stage [data-key^=hole]").first().waitFor();

  await press(tab, "Start over");
  await sentence(tab, "All is well");
  const begin = performance.now();
  await press(tab, "Break it for me");
  await tab.getByText("It takes 3 faults to lose a record here").first().waitFor();
  measured("Break it for me, ms", performance.now() - begin, performance.now() - begin <= 2_000);
  await sentence(tab, "It takes 3 faults");
  await tab.getByText("nothing is lost").first().waitFor();
  assert.deepEqual(await problems(tab), []);

  const place = () => tab.getByRole("slider", { name: "crash 1" }).getAttribute("aria-valuenow");
  const [before, address] = [await place(), tab.url()];
  const pictures = await drag(tab);
  measured("pictures in a second of dragging", pictures, pictures >= 10);
  await tab.waitForURL((url) => url.href.split("&")[0] !== address.split("&")[0]);
  assert.notEqual(await place(), before);
  await tab.goBack();
  await tab.locator(`[aria-label="crash 1"][aria-valuenow="${before}"]`).waitFor();

  const table = await type(tab, "kafka-topics --describe");
  assert.match(table, /Partition: 2\tLeader/);
  await press(tab, "Share link");
  const link = await tab.inputValue("#link");
  assert.ok(execFileSync(sim, ["run", link], { encoding: "utf8" }).includes(`${table}\n`), "`sim run` prints another table");
  const other = await open(pathToFileURL(file) + link.slice(link.indexOf("#")));
  await sentence(other, "gone");
  const described = await tab.getAttribute("#protocol-stage .picture", "aria-label");
  await other.getByRole("img", { name: described }).waitFor();
  assert.equal(await other.textContent("#detail"), await tab.textContent("#detail"));

  const shared = JSON.parse(inflateRawSync(Buffer.from(/#s=([\w-]+)/.exec(link)[1], "base64url")));
  const nextRevision = shared.rulesRevision + 1;
  const packed = deflateRawSync(JSON.stringify({ ...shared, rulesRevision: nextRevision })).toString("base64url");
  assert.equal(await other.textContent("#notices"), "");
  await (await open(`${pathToFileURL(file)}#s=${packed}&v=1`)).getByText(`made with revision ${nextRevision} `).waitFor();
  await (await open(`${pathToFileURL(file)}#s=${packed}&v=2`)).getByText("made by a later version").waitFor();

  // With a slow simulator, a cluster that plays is always waiting for a picture. Next must work all the same.
  const slow = await open("about:blank");
  await slow.addInitScript(() => {
    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (message) {
      setTimeout(() => post.call(this, message), 300);
    };
  });
  await slow.goto(pathToFileURL(file).href);
  await slow.click("#free");
  await slow.locator("#protocol-stage .picture").waitFor();
  await slow.click("#settings-toggle");
  await slow.selectOption("#orders", "0");
  await slow.click("#play");
  await slow.click("#protocol-text .next");
  await slow.locator("#protocol-stage:not(.hurried)").waitFor();

  await Promise.all([tab, other, slow].map((done) => done.close()));
  await checkFirstScreen(open, start);
});

// The pages say what the terminal says. tests/suites/report/browser.rs writes them and starts this script.
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, test } from "node:test";

import { launch, withPage } from "./browser.js";

const browser = await launch();
after(() => browser.close());
const open = (name, use) => withPage(browser, join(process.env.PAGES, name), {}, use);

/** Opens the first replay of a row, and stops it before its first moment. */
async function rewind(page, name) {
  await page.getByRole("button", { name, exact: true }).first().click();
  await page.locator(".panel input").press("Home");
}

const replicaRoles = async (page) => (await page.locator(".panel .replica small").allTextContents()).map((label) => label.split(",")[0]);
const nodesWithRole = (page) => page.locator(".panel .node:has(.role)").evaluateAll((nodes) => nodes.map((node) => node.dataset.node));
const labels = (page, part) => page.locator(`${part} dt:visible`).allTextContents();

test("the labels of the replicas follow the replay", () =>
  open("other-side.html", async (page) => {
    await rewind(page, "N1");
    assert.deepEqual(await replicaRoles(page), ["primary", "secondary"]);
    await page.keyboard.press("End");
    assert.deepEqual(await replicaRoles(page), ["not running", "primary"]);
    await page.keyboard.press("Home");
    assert.deepEqual(await replicaRoles(page), ["primary", "secondary"]);
  }));

test("a role is drawn on both sides for as long as both run it", () =>
  open("other-side.html", async (page) => {
    await rewind(page, "Network of N2");
    assert.match(await page.locator(".panel .explanation").textContent(), /both sides run Sales for 25/);
    assert.deepEqual(await nodesWithRole(page), ["N1"]);
    await page.locator(".panel .events li", { hasText: "N1 still runs" }).click();
    assert.deepEqual(await nodesWithRole(page), ["N1", "N2"]);
    await page.locator(".panel .events li", { hasText: "N1 stops running" }).click();
    assert.deepEqual(await nodesWithRole(page), ["N2"]);
  }));

test("the address follows the chosen replay, and Close leaves it", () =>
  open("other-side.html", async (page) => {
    await rewind(page, "Network of N1");
    const first = await page.locator(".panel .headline").textContent();
    await page.locator('.panel [aria-pressed="false"]').click();
    const second = await page.locator(".panel .headline").textContent();
    assert.notEqual(second, first);
    await page.reload();
    assert.equal(await page.locator(".panel .headline").textContent(), second);

    await page.getByRole("button", { name: "Close" }).click();
    await page.reload();
    assert.deepEqual([new URL(page.url()).hash, await page.locator(".panel").count()], ["#e1", 0]);
  }));

test("the top of a report has the answer in words, and its commands in a fold", () =>
  open("other-side.html", async (page) => {
    assert.deepEqual(await labels(page, ".answer"), ["Problem", "Cause", "Fix", "Warning", "Note", "Next"]);
    assert.equal(await page.locator(".answer pre:visible").count(), 0);
    await page.locator(".answer .commands summary").first().click();
    assert.match(await page.locator(".answer pre:visible").textContent(), /^Copy-DbaLogin/);
  }));

test("a history begins with the answer about its worst incident", () =>
  open("history.html", async (page) => {
    const shown = await labels(page, "main > section:first-of-type");
    assert.ok(shown.includes("Cause") && shown.includes("Outage"), shown.join());
    assert.equal(shown.at(-1), "Next");
  }));

test("the recovery steps of an outage are not folded", () =>
  open("outage.html", async (page) => {
    assert.equal((await labels(page, ".answer"))[0], "Recover");
    assert.match((await page.locator(".answer pre:visible").allTextContents()).join(), /Start-Cluster/);
  }));

test("no answer names an option of the terminal", async () => {
  for (const name of ["other-side.html", "outage.html", "blocked.html", "fleet.html", "history.html"]) {
    await open(name, async (page) => {
      const lines = await page.locator(".lines p, .lines li").allTextContents();
      assert.ok(lines.length > 0, name);
      assert.deepEqual(lines.filter((line) => /\(-v\)|with -v|--show|--override|--scenarios/.test(line)), [], name);
    });
  }
});

test("the page of a blocked plan says why and what to do, and counts the missed objective", () =>
  open("blocked.html", async (page) => {
    const shown = await labels(page, ".explanation");
    assert.deepEqual([...shown.slice(0, 3), shown.at(-1)], ["Problem", "Cause", "Fix", "Next"]);
    assert.match(await page.locator(".masthead").first().textContent(), /2 recovery objectives met, 1 missed/);
  }));

test("an instance that stays offline comes before a misconfigured SSIS", () =>
  open("fleet.html", async (page) => {
    assert.deepEqual(await page.locator(".fleet-row summary > b").allTextContents(), ["Second node", "Other side", "Contoso"]);
    assert.equal(await page.locator("#all .lines a").textContent(), "Second node");
  }));

test("a full report opens at its top", () =>
  open("fleet.html", async (page) => {
    for (const row of await page.locator(".fleet-row > summary").all()) await row.click();
    await page.getByRole("link", { name: "Full report of Other side" }).click();
    await page.locator("#e3").waitFor();
    assert.equal(await page.evaluate(() => scrollY), 0);
  }));

// Clicks, keys and hostile names. tests/suites/report/browser.rs writes the pages and starts this script.
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, test } from "node:test";

import { launch, withPage } from "./browser.js";

const browser = await launch();
after(() => browser.close());
const open = (name, use, options = {}) => withPage(browser, join(process.env.PAGES, name), options, use);

/** The node and the state of a role in the drawing of a replay. */
const placeOf = (page, role) =>
  page
    .locator(`:is(.panel, .standalone) [data-role="${role}"]`)
    .evaluate((chip) => `${chip.dataset.state} on ${chip.closest(".node").dataset.node}`);
const focused = (page) => page.evaluate(() => document.activeElement.textContent);

test("a replay opens by mouse and by keyboard, and moves the role", () =>
  open("report.html", async (page) => {
    const row = page.locator(".part a", { hasText: /^SQL1$/ }).first();
    await row.click();
    await page.locator(".panel .primary").click();
    await page.locator(".panel input").press("Home");
    const seen = [await placeOf(page, "Finance")];
    for (let moment = 0; moment < 5; moment++) {
      await page.keyboard.press("ArrowRight");
      seen.push(await placeOf(page, "Finance"));
    }
    assert.deepEqual([...new Set(seen)], ["online on SQL1", "unresponsive on SQL1", "starting on SQL2", "wrong on SQL2"]);
    assert.match(await page.locator(".panel input").getAttribute("aria-valuetext"), /^47\.6 s .*wrong configuration/);

    await page.keyboard.press("Escape");
    assert.deepEqual([await page.locator(".panel").count(), await focused(page)], [0, "SQL1"]);
    await page.keyboard.press("Tab");
    await page.keyboard.press("Space");
    assert.match(await page.locator(".panel .headline").textContent(), /Head office.* loses power/);
    await page.keyboard.press("Enter");
    assert.equal(await page.locator(".panel").count(), 0);

    await page.locator(".part", { hasText: "Head office" }).locator("a").first().click();
    await page.locator(".panel .events li").last().click();
    assert.match(await page.locator(".panel .explanation").textContent(), /the whole cluster stops/);
    assert.equal(await placeOf(page, "Orders"), "offline on SQL2");
  }));

test("the replay of a what-if runs by itself", () =>
  open(
    "what-if.html",
    async (page) => {
      await page.locator('[data-node="SQL1"] [data-role="Orders"]').waitFor();
      await page.locator("input").press("End");
      assert.equal(await placeOf(page, "Orders"), "online on SQL1");
    },
    { reducedMotion: "no-preference" },
  ));

test("without script every replay is on the page", () =>
  open(
    "report.html",
    async (page) => {
      await page.locator(".part a", { hasText: /^SQL1$/ }).first().click();
      assert.match(await page.locator(".replay:target .events").innerText(), /20\.6 s\s+SQL2 takes over role "Finance"/);
    },
    { javaScriptEnabled: false },
  ));

test("hostile names stay text, and tabs show one estate at a time", () =>
  open("hostile.html", async (page) => {
    assert.equal(await page.locator("h1:visible").textContent(), "All clusters");
    await page.locator('.fleet-row:has([href="#e1"]) summary').click();
    await page.locator('.fleet-row [href="#e1"]').click();
    await page.locator("#e1").waitFor();
    assert.equal(await page.locator("h1:visible").textContent(), "K2");
    await page.locator(".tabs a").last().click();
    await page.locator("#e2 .part a").first().click();
    assert.equal(await page.locator("h1:visible").textContent(), "</script><script>alert(1)</script>");
    const panel = await page.locator(".panel").innerText();
    assert.ok(panel.includes("<img src=x onerror=alert(2)>") && panel.includes("\\u{202e}"), panel);
    assert.doesNotMatch(await page.content(), /\u202e/);
    assert.deepEqual([await page.locator("img, [onload], [onerror]").count(), await page.locator("script").count()], [0, 1]);
  }));

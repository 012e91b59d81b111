// The double-hop lab, as a learner and a trainer use it.
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, test } from "node:test";

import { launch, withPage } from "./browser.js";

const LAB = join(process.env.PAGES, "lab.html");
const browser = await launch();
after(() => browser.close());

const shown = (page, selector) => page.locator(`.bench:not([hidden]) ${selector}`);
const predict = (page, name) => page.getByRole("button", { name }).click();
const openSettings = (page) => shown(page, "fieldset:enabled legend").allTextContents();

test("two clicks lead from each chain and each message to a refused ticket", () =>
  withPage(browser, LAB, {}, async (page) => {
    const links = page.locator("#start a");
    assert.equal(await links.count(), 9);
    for (const link of await links.all()) {
      const [text, isMessage] = await link.evaluate((one) => [one.textContent, Boolean(one.closest(".messages"))]);
      await link.click();
      await predict(page, "Nobody: it works");
      assert.ok(await shown(page, ".exchanges .refused").first().isVisible(), text);
      assert.match(await shown(page, ".grade").textContent(), /^Not quite/);
      if (isMessage) assert.equal(await shown(page, ".message blockquote").textContent(), text);
      await page.goBack();
    }
  }));

test("every state shows its own result, and nothing of it before the prediction", () =>
  withPage(browser, LAB, {}, async (page) => {
    const wrong = await page.evaluate(() => {
      const data = JSON.parse(document.querySelector("#data").textContent);
      return data.experiments.flatMap(({ id, states }) =>
        Object.keys(states).filter((key) => {
          history.replaceState(null, "", `#${id}/${key}`);
          dispatchEvent(new Event("hashchange"));
          const part = (selector) => document.querySelector(`.bench:not([hidden]) ${selector}`);
          const { summary, failing_hop, is_disputed } = data.outcomes[states[key].outcome];
          if (part(".exchanges li") || part('[data-phase="result"]:not([hidden])')) return true;
          part(`[data-prediction="${failing_hop ?? ""}"]`).click();
          part("tbody").replaceChildren();
          const grade = is_disputed && !part(".exchanges li:last-child.refused") ? "Half right" : "Correct";
          if (part(".causes").textContent.includes("the file says")) return true;
          const isRight = part(".summary .text").textContent === summary && part(".grade").textContent.startsWith(grade);
          return !isRight || part(".exchanges").children.length !== states[key].exchanges.length;
        }),
      );
    });
    assert.deepEqual(wrong, []);
  }));

test("the keyboard alone changes one setting at a time", () =>
  withPage(browser, LAB, {}, async (page) => {
    const press = async (...keys) => {
      for (const key of keys) await page.keyboard.press(key);
    };
    await press("Tab", "Tab", "Enter");
    await shown(page, ".notes").waitFor();
    assert.deepEqual(await openSettings(page), []);
    await press("Tab", "Tab", "Enter");
    assert.equal(await shown(page, ".grade").textContent(), "Correct: Orders refuses at hop 2.");
    assert.equal((await openSettings(page)).length, 4);

    await press("Shift+Tab", "Shift+Tab", "ArrowDown");
    assert.deepEqual(await openSettings(page), ["Delegation"]);
    await press("ArrowUp");
    assert.equal((await openSettings(page)).length, 4, "putting the setting back opens the others");
    await press("ArrowDown", "Tab", "Tab", "Tab", "Enter");
    assert.equal(await shown(page, ".grade").textContent(), "Correct: nobody refuses.");
    assert.equal(await shown(page, "tbody tr:visible").count(), 2);
    assert.ok(page.url().endsWith("#web/WS1.computer.constrained.none"));
  }));

test("step by step, the ticket moves and then waits for the trainer", () =>
  withPage(browser, LAB, { reducedMotion: "no-preference" }, async (page) => {
    await page.getByRole("link", { name: "Web site" }).first().click();
    await page.getByRole("checkbox").check();
    await predict(page, "Shop, at hop 1");
    assert.equal(await page.evaluate(() => document.getAnimations().length), 1);
    await shown(page, ".current").getByText("logs on").waitFor();
    assert.equal(await shown(page, ".exchanges li").count(), 1);
    await page.getByRole("button", { name: "Next step" }).click();
    assert.equal(await shown(page, ".exchanges li").count(), 2);
    await page.getByRole("button", { name: "Skip to the result" }).click();
    assert.equal(await shown(page, ".exchanges li").count(), 6);
  }));

test("in a low window, the page follows the ticket and keeps its buttons in view", () =>
  withPage(browser, LAB, { viewport: { width: 1280, height: 620 } }, async (page) => {
    await page.getByRole("link", { name: "Web site" }).first().click();
    await page.getByRole("checkbox").check();
    await predict(page, "Shop, at hop 1");
    const isInView = (one) => one.getBoundingClientRect().top >= 0 && one.getBoundingClientRect().bottom <= innerHeight;
    for (let step = 0; step < 6; step++) {
      for (const part of [".exchanges li:last-child", ".next"]) assert.ok(await shown(page, part).evaluate(isInView), part);
      await page.keyboard.press("Enter");
    }
    for (const part of [".grade", ".suggestion"]) assert.ok(await shown(page, part).evaluate(isInView), part);
  }));

test("Try next leads through every task with its answer, and ends at the five questions", () =>
  withPage(browser, LAB, {}, async (page) => {
    const { experiments } = JSON.parse(await page.locator("#data").textContent());
    await page.getByRole("link", { name: "Web site" }).first().click();
    for (const { question, answer } of experiments.flatMap(({ tasks }) => tasks)) {
      await shown(page, ".question").getByText(question.replaceAll("`", "")).waitFor();
      await predict(page, "Nobody: it works");
      assert.ok((await shown(page, ".answer").textContent()).endsWith(answer.replaceAll("`", "")), question);
      await shown(page, ".suggestion").click();
    }
    await page.locator("#method h2").first().waitFor();
    assert.equal(await page.locator(".checks li:visible").count(), 5);
  }));

test("an exercise seats the user at the SSIS node, which works", () =>
  withPage(browser, LAB, {}, async (page) => {
    await page.getByRole("link", { name: "SSIS", exact: true }).first().click();
    for (const question of ["Can she list the packages?", "the node of SQL Server"]) {
      await shown(page, ".question").getByText(question).waitFor();
      await predict(page, "Nobody: it works");
      await shown(page, ".suggestion").click();
    }
    await shown(page, ".question").getByText("the node of SSIS").waitFor();
    await predict(page, "Nobody: it works");
    assert.equal(await shown(page, ".grade").textContent(), "Correct: nobody refuses.");
  }));

test("step by step stays chosen in the next chain", () =>
  withPage(browser, LAB, {}, async (page) => {
    await page.getByRole("link", { name: "Web site" }).first().click();
    await page.getByRole("checkbox").check();
    await page.getByRole("link", { name: "SSIS", exact: true }).first().click();
    assert.ok(await page.locator('[data-experiment="ssis"] .stepwise').isChecked());
  }));

test("a mistyped address says what is shown instead", () =>
  withPage(browser, LAB, {}, async (page) => {
    const noticeAt = (address) =>
      page.evaluate((hash) => {
        history.replaceState(null, "", hash);
        dispatchEvent(new Event("hashchange"));
        return document.querySelector("#mistyped:not([hidden])")?.textContent ?? "";
      }, address);
    assert.match(await noticeAt("#web/WS1.computer.constraned.none"), /does not know this address.*default settings/);
    assert.match(await noticeAt("#wbe"), /does not know this address.*start page/);
    for (const known of ["#", "#start", "#method", "#web", "#web/WS1.computer.constrained.none"]) assert.equal(await noticeAt(known), "", known);
  }));

test("a term in a result shows its definition", () =>
  withPage(browser, LAB, {}, async (page) => {
    await page.getByRole("link", { name: "Web site" }).first().click();
    await predict(page, "Nobody: it works");
    await shown(page, ".term").getByText("S4U2Proxy").click();
    assert.match(await page.locator("#definition:popover-open").textContent(), /^S4U2Proxy\. The request/);
  }));

test("without scripts the page says what to use instead", () =>
  withPage(browser, LAB, { javaScriptEnabled: false }, async (page) => {
    assert.ok(await page.locator("noscript code").isVisible());
  }));

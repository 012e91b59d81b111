// callboard.html in Firefox, which Playwright can't drive unless it is its own build.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";

import puppeteer from "puppeteer-core";

const executablePath = spawnSync("sh", ["-c", "command -v firefox-esr"]).stdout.toString().trim();

test("an export becomes a report", { skip: !executablePath && "firefox-esr is not installed" }, async (context) => {
  const browser = await puppeteer.launch({ browser: "firefox", executablePath });
  context.after(() => browser.close());
  const page = await browser.newPage();
  const incidents = [];
  page.on("request", (request) => /^(file|blob|data):/.test(request.url()) || incidents.push(request.url()));
  page.on("pageerror", (error) => incidents.push(error));
  await page.goto(pathToFileURL(process.env.CALLBOARD_PAGE).href);
  await (await page.$("#choose")).uploadFile(fileURLToPath(new URL("../fixtures/exports/alma.collected.json", import.meta.url)));
  const frame = await (await page.waitForSelector("iframe", { timeout: 120_000 })).contentFrame();
  const main = await frame.waitForSelector("main");
  assert.match(await main.evaluate((element) => element.innerText), /ALMA/);
  assert.deepEqual(incidents, []);
});

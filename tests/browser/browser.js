// Opens pages from disk in Chromium, and collects everything that a page must never do.
import assert from "node:assert/strict";
import { pathToFileURL } from "node:url";

import axe from "axe-core";
import { chromium } from "playwright-core";

import { findChromium } from "./find-chromium.js";

/** @typedef {import("playwright-core").Browser} Browser */
/** @typedef {import("playwright-core").Page} Page */

const WCAG_22_AA = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];

export const DESKTOP = { width: 1280, height: 800 };
export const PHONE = { width: 320, height: 640 };

export function launch() {
  const executablePath = findChromium();
  assert.ok(executablePath, "Chromium is not on PATH, and CALLBOARD_CHROMIUM is not set");
  return chromium.launch({ executablePath });
}

/**
 * Opens a file and runs `use` on it. Fails on any request, script error, blocked content or dialog.
 * @param {Browser} browser
 * @param {string} file
 * @param {import("playwright-core").BrowserContextOptions} options
 * @param {(page: Page) => Promise<unknown>} use
 */
export async function withPage(browser, file, options, use) {
  const context = await browser.newContext({ viewport: DESKTOP, reducedMotion: "reduce", offline: true, ...options });
  const page = await context.newPage();
  const address = pathToFileURL(file).href;
  /** @type {string[]} */
  const incidents = [];
  // A blob is in the memory of the page.
  const isOwn = (/** @type {string} */ url) => url.split("#")[0] === address || url.startsWith("blob:");
  page.on("request", (request) => isOwn(request.url()) || incidents.push(`request: ${request.url()}`));
  page.on("pageerror", (error) => incidents.push(`script error: ${error.stack}`));
  page.on("console", (message) => incidents.push(`console: ${message.text()}`));
  page.on("dialog", (dialog) => {
    incidents.push(`dialog: ${dialog.message()}`);
    return dialog.dismiss();
  });
  try {
    await page.goto(address);
    await use(page);
  } finally {
    await context.close();
    assert.deepEqual(incidents, [], file);
  }
}

/**
 * Fails if axe-core finds anything at WCAG 2.2 AA with everything unfolded, or if the page scrolls sideways.
 * @param {Page} page
 */
export async function assertAccessible(page) {
  await page.evaluate(axe.source);
  const problems = await page.evaluate(async (tags) => {
    for (const details of document.querySelectorAll("details")) details.open = true;
    const { violations } = await Reflect.get(window, "axe").run({ runOnly: tags, resultTypes: ["violations"], preload: false, iframes: false });
    const found = /** @type {import("axe-core").Result[]} */ (violations).map(
      ({ id, nodes }) => `${id}: ${nodes[0].html} ${nodes[0].failureSummary}`,
    );
    const { scrollWidth, clientWidth } = document.documentElement;
    return scrollWidth > clientWidth ? [...found, `${scrollWidth} px wide in a window of ${clientWidth} px`] : found;
  }, WCAG_22_AA);
  assert.deepEqual(problems, []);
}

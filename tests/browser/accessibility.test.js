// axe-core on every page, light on a desktop and dark on a phone, and the length of each page on paper.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";

import { DESKTOP, PHONE, assertAccessible, launch, withPage } from "./browser.js";

const MAX_SHEETS = 6;
const A4_WIDTH = /\/MediaBox \[0 0 59[45]\./;

const browser = await launch();
after(() => browser.close());

for (const name of readdirSync(process.env.PAGES)) {
  const file = join(process.env.PAGES, name);
  for (const [colorScheme, viewport] of [["light", DESKTOP], ["dark", PHONE]]) {
    test(`${name} is accessible: ${colorScheme}, ${viewport.width} px`, () =>
      withPage(browser, file, { colorScheme, viewport }, async (page) => {
        for (const row of (await page.locator(".part a:visible").all()).slice(0, 1)) await row.click();
        await assertAccessible(page);
      }));
  }

  test(`${name} prints on a few sheets of A4`, () =>
    withPage(browser, file, {}, async (page) => {
      const pdf = (await page.pdf({ preferCSSPageSize: true })).toString("latin1");
      const sheets = pdf.match(/\/Type \/Page\b/g).length;
      assert.match(pdf, A4_WIDTH);
      assert.ok(sheets <= MAX_SHEETS, `${sheets} sheets`);
    }));
}

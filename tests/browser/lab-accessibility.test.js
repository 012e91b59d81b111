// axe-core on the double-hop lab: the start, a question and a result.
import { join } from "node:path";
import { after, test } from "node:test";

import { DESKTOP, PHONE, assertAccessible, launch, withPage } from "./browser.js";

const LAB = join(process.env.PAGES, "lab.html");
const browser = await launch();
after(() => browser.close());

for (const [colorScheme, viewport] of [["light", DESKTOP], ["dark", PHONE]]) {
  test(`axe finds nothing in ${colorScheme} at ${viewport.width} px`, () =>
    withPage(browser, LAB, { colorScheme, viewport }, async (page) => {
      await assertAccessible(page);
      await page.goto(`${page.url()}#linked-server/WS1.N2.missing.unconstrained`);
      await page.locator(".notes .flag").waitFor();
      await assertAccessible(page);
      await page.getByRole("button", { name: "Sales, at hop 2" }).click();
      await assertAccessible(page);
      await page.getByRole("link", { name: "Find the cause" }).click();
      await page.locator(".checks").waitFor();
      await assertAccessible(page);
    }));
}

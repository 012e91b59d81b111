// Makes the pictures of the manual from real runs: node tests/browser/picture.js [PROGRAM [callboard.html]]
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { launch, withPage } from "./browser.js";

const repository = fileURLToPath(new URL("../..", import.meta.url));
const [program, ...before] = process.argv[2] ? [process.argv[2]] : ["cargo", "run", "--quiet", "--"];
const folder = mkdtempSync(join(tmpdir(), "callboard-"));
const report = join(folder, "contoso.html");
execFileSync(program, [...before, "report", "shipped:contoso", "--output", report], { cwd: repository, stdio: "inherit" });

const browser = await launch();
await withPage(browser, report, { colorScheme: "light" }, async (page) => {
  const height = await page.locator(".takeover").evaluate((table) => table.getBoundingClientRect().bottom + 20);
  const clip = { x: 32, y: 0, width: 1216, height };
  await page.screenshot({ path: join(repository, "docs/report.png"), fullPage: true, clip });
});
if (process.argv[3]) {
  await withPage(browser, process.argv[3], { colorScheme: "light" }, async (page) => {
    await page.getByRole("button", { name: "Will it survive?" }).click({ timeout: 120_000 });
    await page.screenshot({ path: join(repository, "docs/browser.png"), fullPage: true, clip: { x: 32, y: 0, width: 1216, height: 800 } });
  });
}
await browser.close();
rmSync(folder, { recursive: true });

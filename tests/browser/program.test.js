// callboard.html, used as a person would. `.ci/page` names the page and the native program.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { after, before, test } from "node:test";
import { fileURLToPath } from "node:url";

import { PHONE, assertAccessible, launch, withPage } from "./browser.js";

const project = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const EXPORT = project("tests/fixtures/exports/alma.collected.json");
const LOG = project("tests/fixtures/exports/ALMA1_cluster.log");
const folder = mkdtempSync(join(tmpdir(), "callboard-page-"));

let browser;
before(async () => (browser = await launch()));
after(() => browser.close().then(() => rmSync(folder, { recursive: true })));

/** Runs the native program in a new folder with copies of the files. */
function native(files, ...commands) {
  const cwd = mkdtempSync(join(folder, "native-"));
  for (const file of files) cpSync(file, join(cwd, basename(file)));
  const outputs = commands.map((words) => spawnSync(process.env.CALLBOARD, words, { cwd }).stdout);
  return { out: outputs.at(-1), read: (path) => readFileSync(join(cwd, path)) };
}

function file(name, content) {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

const idle = (page) => page.locator("#progress").waitFor({ state: "hidden", timeout: 120_000 });
const usePage = (use, options = {}) =>
  withPage(browser, process.env.CALLBOARD_PAGE, { acceptDownloads: true, ...options }, async (page) => {
    await idle(page);
    await use(page);
  });
const shown = (page) => page.frameLocator("iframe").locator("main");

async function give(page, ...files) {
  await page.locator("#choose").setInputFiles(files);
  await idle(page);
}

// A key reaches the button wherever the page has just scrolled to; a click needs the right place.
async function press(page, name) {
  await page.getByRole("button", { name, exact: true }).press("Enter");
  await idle(page);
}

async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, `Save ${name}`)]);
  return readFileSync(await download.path());
}

async function type(page, line) {
  await page.locator("#command").fill(line);
  await press(page, "Run");
}

async function tryExample(page, name) {
  await page.locator("#example").selectOption(await page.locator(`#example option[value^="${name}:"]`).getAttribute("value"));
  await press(page, "Try it");
}

function assertSameBytes(found, expected) {
  assert.ok(expected.length > 0);
  const at = Math.max(0, found.findIndex((byte, index) => byte !== expected[index]) - 100);
  assert.ok(found.equals(expected), `found:\n${found.subarray(at, at + 400)}\nexpected:\n${expected.subarray(at, at + 400)}`);
}

test("the page has at most 9 MB", () => assert.ok(statSync(process.env.CALLBOARD_PAGE).size <= 9e6));

const choose = (page, question) => page.locator("#starts").getByRole("button", { name: question }).press("Enter").then(() => idle(page));

test("each question has an example that answers it", () =>
  usePage(async (page) => {
    for (const [question, answer] of [["survive", /FIX NEEDED/], ["patch", /you can start a rolling patch/], ["fail over", /FAILOVERS/], ["logon", /FAILS AT HOP 2/]]) {
      await choose(page, question);
      await press(page, "Show an example");
      assert.match(await shown(page).innerText(), answer);
      await assertAccessible(page);
    }
  }));

test("a few answers become a cluster, and one of them can be corrected", () =>
  usePage(async (page) => {
    await choose(page, "survive");
    await page.getByLabel("Which servers are in the cluster").fill("DB-A, DB-B");
    for (const [witness, verdict] of [["No witness", /FIX NEEDED.*DB-A/], ["A cloud witness", /NOTHING TO FIX/]]) {
      await page.getByLabel("Which witness").selectOption(witness);
      await press(page, "Answer");
      assert.match(await shown(page).innerText(), verdict);
    }
  }));

test("a wrong answer is marked at its field, and the verdict is in sight after the correction", () =>
  usePage(async (page) => {
    await choose(page, "survive");
    await page.getByLabel("Which servers are in the cluster").fill("SQL1,SQL2,SQLDR");
    await page.getByLabel("at a DR site").fill("SQLRD");
    await press(page, "Answer");
    assert.equal(await page.locator("[aria-invalid]:focus").inputValue(), "SQLRD");
    assert.match(await page.locator("p:has([aria-invalid]) #form-error").innerText(), /^SQLRD is not among/);
    await assertAccessible(page);
    await page.getByLabel("at a DR site").fill("SQLDR");
    await press(page, "Answer");
    assert.equal(await page.locator("#form-error, [aria-invalid]").count(), 0);
    const verdict = await shown(page).locator(".word").first().boundingBox();
    assert.ok(verdict.y > 0 && verdict.y < page.viewportSize().height, `the verdict is at ${verdict.y}`);
  }));

test("a button shows what -v shows in a terminal", () =>
  usePage(async (page) => {
    await page.locator("#command").fill("callboard what-if shipped:k2 lose N2");
    await press(page, "Run");
    await press(page, "Show all details");
    assert.match(await page.locator("#result .printed").last().innerText(), /lose N2 -v\n.*timeline/is);
  }));

test("a pasted message and the names of the servers give the causes", () =>
  usePage(async (page) => {
    await page.locator("#text").fill("Cannot generate SSPI context.");
    await press(page, "Read it");
    await press(page, "Name my servers");
    await page.getByLabel("DNS name of your domain").fill("fir.example");
    await page.getByLabel("On which server is the service at the end").fill("DB7");
    await press(page, "Answer");
    assert.match(await shown(page).innerText(), /MSSQLSvc\/DB7.fir.example:1433 is on another account/);
    const reply = (text) => page.getByLabel("paste its output here").fill(text).then(() => press(page, "Narrow it down"));
    const output = "callboard-answer: directory\ndomain: fir.example\nsearched: MSSQLSvc/DB7\naccount: svc-old\nuseraccountcontrol:512\n";
    await reply(output);
    assert.match(await page.locator("#result").innerText(), /not copied in full/);
    await reply(`${output}serviceprincipalname:MSSQLSvc/DB7.fir.example:1433\ncallboard-answer: end\n`);
    assert.match(await page.locator("#result .answer").innerText(), /svc-old/);
  }));

test("a symptom gets its usual causes, and then those of the cluster that was dropped", () =>
  usePage(async (page) => {
    const ask = () => page.locator("#text").fill("the whole cluster went down").then(() => press(page, "Read it"));
    await ask();
    assert.match(await page.locator("#result .answer").innerText(), /LIKELY.*the cluster stops/s);
    await give(page, EXPORT);
    await idle(page);
    await ask();
    assert.match(await page.locator("#result .answer").innerText(), /FOUND.*your files/s);
  }));

test("a vague description gets symptoms to click", () =>
  usePage(async (page) => {
    await page.locator("#text").fill("SQL Server failed over to the other node");
    await press(page, "Read it");
    await press(page, "Run callboard explain unexpected-failover");
    assert.match(await page.locator("#result .answer").innerText(), /LIKELY.*nobody asked for/s);
  }));

test("the page asks for the release that a result lacks", () =>
  usePage(async (page) => {
    await give(page, project("tests/fixtures/replicas/ssms-grid.txt"));
    await page.getByLabel("which release of Windows Server").selectOption("2019");
    await press(page, "Continue");
    assert.match(await shown(page).innerText(), /ALMA1/);
  }));

test("an error in the editor leads to its line", () =>
  usePage(async (page) => {
    await give(page, file("wrong.toml", 'windows-server = "2019"\nnode = [{ name = "N1" }]\ngroup = [{ name = "G", owner-node = "N9" }]\n'));
    await press(page, "Line 3");
    assert.match(await page.locator("#editor").evaluate((area) => area.value.slice(area.selectionStart, area.selectionEnd)), /^group.*N9.*\]$/);
    assert.equal(await page.locator("#numbers").textContent(), "1\n2\n3\n4");
  }));

test("a folder of logs becomes its history", () =>
  usePage(async (page) => {
    await page.locator("#folder").setInputFiles(project("scenarios/logs"));
    assert.match(await shown(page).innerText(), /FAILOVERS/);
  }));

test("a folder of clusters becomes one report, which an earlier one turns into the changes", () =>
  usePage(async (page) => {
    for (const week of ["1", "2"]) {
      const words = [project("benches/fleet.py"), "5", `week${week}`, "--week", week, "--groups", "1"];
      assert.equal(spawnSync("python3", words, { cwd: folder }).status, 0);
    }
    spawnSync(process.env.CALLBOARD, ["report", "week1"], { cwd: folder });
    await page.locator("#folder").setInputFiles(join(folder, "week2"));
    assert.match(await shown(page).innerText(), /FIX NEEDED\s*in 2 of 4 clusters/);
    await idle(page);
    await give(page, join(folder, "week1.json"));
    assert.match(await shown(page).innerText(), /WORSE.*new in CLU04.*CLU05: no result/s);
    assert.equal(JSON.parse(await saved(page, "week2.json")).clusters.length, 5);
  }));

test("an accepted cause leaves the report, wherever its file lies among the given ones", () =>
  usePage(async (page) => {
    await give(page, EXPORT);
    const printed = spawnSync(process.env.CALLBOARD, ["validate", EXPORT, "--show", "accept"], { encoding: "utf8" }).stdout;
    const entry = printed.match(/^\[\[accept\]\]\n(?:.+\n)+/m)[0].replace(/^reason = .*/m, 'reason = "change 4711"');
    const file = { name: "exports/callboard-accepted.toml", mimeType: "text/plain", buffer: Buffer.from(entry) };
    await page.locator("#choose").setInputFiles(file);
    await page.locator("#files").getByText("callboard-accepted.toml: accepted causes").waitFor({ state: "attached" });
    await idle(page);
    assert.match(await shown(page).innerText(), /1 accepted.*1 cause in callboard-accepted\.toml.*change 4711/s);
  }));

test("a piece of cluster.log is explained, with no complaint that it describes no cluster", () =>
  usePage(async (page) => {
    const line = "00000a1c.00000b2c::2026/02/10-08:17:45.000 ERR   [RCM] rcm::RcmResource::HandleFailure: (Orders)\n";
    await page.locator("#choose").setInputFiles({ name: "cluster.log", mimeType: "text/plain", buffer: Buffer.from(line) });
    assert.match(await shown(page).innerText(), /Orders/);
    assert.equal(await page.locator("#imported").innerText(), "");
  }));

test("an export becomes a report, in which two servers can be failed", () =>
  usePage(async (page) => {
    await give(page, EXPORT);
    assert.match(await shown(page).innerText(), /ALMA/);
    const steps = [["import", basename(EXPORT), "-o", "estate"], ["report", "estate/estate.toml", "-o", "report.html"]];
    assertSameBytes(await saved(page, "report.html"), native([EXPORT], ...steps).read("report.html"));
    await assertAccessible(page);

    await page.locator("#first").selectOption("server ALMA1 fails");
    await page.locator("#second").selectOption("server ALMA2 fails");
    await press(page, "Simulate");
    assert.match(await shown(page).innerText(), /ALMA1 loses power[^]*ALMA2 loses power/);
    const whatIf = ["what-if", "estate/estate.toml", "lose", "ALMA1", "--then", "lose", "ALMA2", "-o", "what-if.html"];
    assertSameBytes(await saved(page, "what-if.html"), native([EXPORT], steps[0], whatIf).read("what-if.html"));
  }));

test("a saved estate opens again, with its files and its edits", () =>
  usePage(async (page) => {
    await give(page, EXPORT);
    await page.locator("#edit summary").click();
    await page.locator("#editor").fill(`# mine\n${await page.locator("#editor").inputValue()}`);
    await press(page, "Answer again with my edits");
    const [report, archive] = [await saved(page, "report.html"), await saved(page, "the estate file")];
    await page.reload();
    await give(page, file("estate.zip", archive));
    assert.match(await page.locator("#editor").inputValue(), /^# mine\n/);
    assertSameBytes(await saved(page, "report.html"), report);
  }));

test("a log becomes its history", () =>
  usePage(async (page) => {
    await give(page, LOG);
    assert.match(await shown(page).innerText(), /ALMA1/);
    assertSameBytes(await saved(page, "history.html"), native([LOG], ["explain", basename(LOG), "-o", "history.html"]).read("history.html"));
  }));

test("with only the keyboard, a message becomes its cause and its fix", () =>
  usePage(async (page) => {
    const tabTo = async (text) => {
      for (let presses = 0; !(await page.evaluate(() => `${document.activeElement.id} ${document.activeElement.ariaLabel} ${document.activeElement.closest("button")?.textContent}`)).includes(text); presses++) {
        assert.ok(presses < 40, `the keyboard does not reach ${text}`);
        await page.keyboard.press("Tab");
      }
    };
    const enter = () => page.keyboard.press("Enter").then(() => idle(page));
    await tabTo("text ");
    await page.keyboard.type("Login failed for user 'NT AUTHORITY\\ANONYMOUS LOGON'.");
    await tabTo("Read it");
    await enter();
    assert.match(await page.locator("#result").innerText(), /double hop/);
    await assertAccessible(page);
    await tabTo("Run callboard hop");
    await enter();
    assert.match(await page.locator("#result").innerText(), /msDS-AllowedToDelegateTo/);
    await tabTo("Run callboard example");
    await enter();
    assert.match(await page.locator("#editor").inputValue(), /\[\[call\]\]/);
  }));

test("an anonymous logon leads to a chain with one's own names, to which pasted accounts add", () =>
  usePage(async (page) => {
    const paste = (text) => page.locator("#text").fill(text).then(() => press(page, "Read it"));
    await paste("Login failed for user 'NT AUTHORITY\\ANONYMOUS LOGON'.");
    assert.equal(await page.getByRole("button", { name: "Run callboard explain", exact: true }).count(), 0);
    await press(page, "Run callboard hop shipped:iis-to-sql-server");
    await press(page, "Run callboard example iis-to-sql-server -o my.toml");
    await page.locator("#editor").fill((await page.locator("#editor").inputValue()).replaceAll("Orders", "Mine"));
    await paste("Registered ServicePrincipalNames for CN=svc-sql,DC=contoso,DC=example:\n\tMSSQLSvc/DB1.contoso.example:1433\n");
    assert.match(await shown(page).innerText(), /Anna > Shop > Mine.*WEB1 cannot pass the user's credentials to DB1/s);
  }));

test("a mistake becomes a saved script", () =>
  usePage(async (page) => {
    await tryExample(page, "contoso");
    assert.match(await shown(page).innerText(), /FIX NEEDED/);
    await press(page, "Plan the fix");
    const script = await saved(page, "apply.ps1");
    assert.match(script.toString(), /Add-ClusterCheckpoint/);
    const plan = ["plan", "contoso.toml", "--change", "fix", "-o", "plan.json"];
    assertSameBytes(script, native([], ["example", "contoso"], plan, ["apply", "plan.json", "--backend", "script"]).read("apply.ps1"));
  }));

test("commands print the bytes of the native program", () =>
  usePage(async (page) => {
    for (const line of [
      "validate shipped:contoso --format sarif",
      "sweep shipped:k2d-rates --format json",
      "sample shipped:k2d-rates --runs 20 --format json",
      "hop shipped:linked-server -v",
      "diff shipped:k2 shipped:k2d",
      "plan shipped:k2-before shipped:k2 --format checklist",
      "run shipped:quorum",
      "explain Login failed for user 日本語日本語日本語-für",
      "import --collector",
    ]) {
      await type(page, line);
      assert.doesNotMatch(await page.locator("#result").innerText(), /\[exit code [2-9]\]/, line);
      assertSameBytes(await saved(page, "the text"), native([], line.split(" ")).out);
    }
  }));

test("the collector, the query and the lab need no files", () =>
  usePage(
    async (page) => {
      await assertAccessible(page);
      await choose(page, "survive");
      await press(page, "Get the query for SQL Server");
      assertSameBytes(await saved(page, "query.sql"), native([], ["import", "--query"]).out);
      await choose(page, "logon");
      await press(page, "Open the double-hop lab");
      await shown(page).getByRole("link").first().click();
      await assertAccessible(page);
    },
    { viewport: PHONE, colorScheme: "dark" },
  ));

test("hostile names stay text", () =>
  usePage(async (page) => {
    const markup = "<img src=x onerror=alert(1)>";
    const estate = native([], ["example", "m3", "-o", "-"]).out.toString().replaceAll('"N1"', `"${markup}"`);
    await give(page, file(`-${markup}'.toml`, estate));
    assert.ok((await page.locator("#files").innerText()).includes(markup));
    await page.locator("#first").selectOption(`server ${markup} fails`);
    await press(page, "Simulate");
    assert.ok((await shown(page).innerText()).includes(markup));
    await press(page, "Check the configuration");
    assert.equal(await page.locator("img").count(), 0);
  }));

test("no edit is lost to a file that is too large, a run that is stopped, or a crash", () =>
  usePage(async (page) => {
    await type(page, "example ssis-with-rates");
    const edited = (await page.locator("#editor").inputValue()).replace(/^name = .*/m, 'name = "Mine"');
    await page.locator("#editor").fill(edited);
    const assertKept = async (notice) => {
      assert.match(await page.locator("#notice").innerText(), notice);
      assert.equal(await page.locator("#editor").inputValue(), edited);
      await choose(page, "survive");
      assert.match(await shown(page).innerText(), /Mine/);
    };

    const huge = file("ERRORLOG", "");
    truncateSync(huge, 600e6);
    await give(page, huge);
    await assertKept(/ERRORLOG.*500 MB/);

    // The button is pressed while the program runs, so the page responds meanwhile.
    await page.locator("#command").fill("sample ssis-with-rates.toml --runs 10000000 --years 100");
    await page.getByRole("button", { name: "Run", exact: true }).click();
    await page.locator("#seconds:not(:empty)").waitFor();
    await press(page, "Stop");
    await assertKept(/^Stopped/);

    await page.workers().at(-1).evaluate(() => {
      WebAssembly.instantiate = () => Promise.reject(new WebAssembly.RuntimeError("unreachable"));
    });
    await choose(page, "survive");
    await assertKept(/could not finish \(RuntimeError: unreachable\)/);
  }));

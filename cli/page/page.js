// The controls of the page. `callboard menu` says what to offer; this file knows nothing about clusters.
import { COULD_NOT, Notice, Program } from "./program.js";
import { answers, button, element, render, save } from "./result.js";
import { toLine, toWords } from "./words.js";
import { Workspace, decode, filesBelow } from "./workspace.js";

/** @typedef {{ label: string, commands: string[][] }} Action */
/**
 * @template Choice
 * @typedef {{ heading: string, choices: Choice[] }} Group
 */
/**
 * The output of `callboard menu`, which `cli/src/commands/menu` describes.
 * @typedef {object} Menu
 * @property {string[]} files
 * @property {string | null} estate
 * @property {Action | null} import
 * @property {Action[]} questions
 * @property {{ start: string[], between: string[], end: string[], groups: Group<{ label: string, words: string[] }>[] } | null} what_if
 * @property {Action[]} tools
 * @property {Group<Action>[]} examples
 */

/**
 * @template {HTMLElement} Type
 * @param {string} id
 * @param {new () => Type} type
 */
function find(id, type) {
  const found = document.getElementById(id);
  if (found instanceof type) return found;
  throw new TypeError(`the page lacks #${id}`);
}

const part = (/** @type {string} */ id) => find(id, HTMLElement);
const editor = find("editor", HTMLTextAreaElement);
const commandLine = find("command", HTMLInputElement);
const faults = [find("first", HTMLSelectElement), find("second", HTMLSelectElement)];
const program = new Program(part("worker").textContent, part("program").textContent);

let workspace = new Workspace();
/** @type {Menu} */
let menu;
/**
 * What the last commands wrote, for a command that goes on from there.
 * @type {import("./program.js").Files}
 */
let results = new Map();
let isEdited = false;
let lastJob = Promise.resolve();

/**
 * Runs a job when those before it are done, and shows its progress and its failure.
 * @param {() => Promise<unknown>} job
 */
function work(job) {
  lastJob = lastJob.then(async () => {
    const started = Date.now();
    const clock = setInterval(() => (part("seconds").textContent = `${Math.round((Date.now() - started) / 1000)} s`), 1000);
    part("notice").textContent = part("seconds").textContent = "";
    showBusy(true);
    try {
      await takeEdits();
      await job();
    } catch (error) {
      part("notice").textContent = error instanceof Notice ? error.message : `That did not work: ${error}`;
    }
    clearInterval(clock);
    showBusy(false);
  });
}

/** @param {boolean} isBusy */
function showBusy(isBusy) {
  part("progress").hidden = !isBusy;
  part("answer").ariaBusy = String(isBusy);
}

async function takeEdits() {
  if (!isEdited || !menu.estate) return;
  workspace.edit(menu.estate, editor.value);
  isEdited = false;
  await readMenu();
}

async function readMenu() {
  const before = workspace.before ? ["--before", workspace.before] : [];
  const outcome = await program.run(["menu", ...workspace.given, "--newest", String(workspace.newest), ...before], workspace.files);
  if (outcome.exit !== 0) throw new Notice(await outcome.printed.text());
  menu = JSON.parse(await outcome.out.text());
  showMenu();
}

function showMenu() {
  const offer = (/** @type {Action} */ action) => button(action.label, () => work(() => perform(action)));
  const remover = (/** @type {string} */ path) =>
    Object.assign(button("Remove", () => work(() => removeFile(path))), { ariaLabel: `Remove ${path}` });
  document.body.classList.toggle("has-files", menu.files.length > 0);
  part("files").replaceChildren(...menu.files.map((file, at) => element("li", {}, element("bdi", {}, file), " ", remover(workspace.given[at]))));
  part("tools").replaceChildren(...menu.tools.map(offer));
  part("questions").replaceChildren(...menu.questions.map(offer));
  fill(find("example", HTMLSelectElement), menu.examples);
  part("what-if").hidden = !menu.what_if;
  for (const select of faults) fill(select, menu.what_if?.groups ?? []);
  part("edit").hidden = part("save-estate").hidden = !menu.estate;
}

/**
 * Replaces the choices of a list, and keeps the one that is chosen.
 * @param {HTMLSelectElement} select
 * @param {Group<{ label: string }>[]} groups
 */
function fill(select, groups) {
  const chosen = select.value;
  const options = (/** @type {{ label: string }[]} */ choices) =>
    choices.map(({ label }) => element("option", { value: label, selected: label === chosen }, label));
  for (const group of select.querySelectorAll("optgroup")) group.remove();
  select.append(...groups.map(({ heading, choices }) => element("optgroup", { label: heading }, ...options(choices))));
}

/**
 * @template {{ label: string }} Choice
 * @param {HTMLSelectElement} select
 * @param {Group<Choice>[]} groups
 */
function chosenIn(select, groups) {
  return groups.flatMap(({ choices }) => choices).filter(({ label }) => label === select.value);
}

/**
 * @param {string[][]} commands
 * @param {import("./program.js").Files} files Gets what the commands write.
 */
async function runInTurn(commands, files) {
  const outcomes = [];
  for (const words of commands) {
    const outcome = await program.run(words, files);
    outcomes.push(outcome);
    for (const [path, content] of outcome.written) files.set(path, content);
    if (outcome.exit >= COULD_NOT) break;
  }
  return outcomes;
}

/**
 * @param {Action} action
 * @param {import("./program.js").Files} [earlier]
 */
async function perform({ label, commands }, earlier = new Map()) {
  // An answer to an older question must not stand there if this one fails.
  part("answer").hidden = true;
  const outcomes = await runInTurn(commands, new Map([...earlier, ...workspace.files]));
  const written = outcomes.flatMap((outcome) => [...outcome.written]);
  if (written.length === 1 && /\.toml$/i.test(written[0][0])) return addFiles(written);
  results = new Map([...earlier, ...written]);
  commandLine.value = toLine(commands[0]);
  part("title").textContent = label;
  part("result").replaceChildren(...(await render(outcomes, runLine)));
  part("answer").hidden = false;
  part("title").focus({ preventScroll: true });
  // The other questions stay in sight, unless the editor stands between them and the answer.
  part(menu.files.length > 0 && !find("edit", HTMLDetailsElement).open ? "ask" : "answer").scrollIntoView();
}

/** @param {string} line */
function runLine(line) {
  work(async () => {
    const { estate } = menu;
    await perform({ label: "Your command", commands: [toWords(line)] }, results);
    // People copy an example to put in their own names.
    if (menu.estate !== estate) find("edit", HTMLDetailsElement).open = true;
  });
}

/** @param {[string, Blob][]} entries */
async function addFiles(entries) {
  await workspace.add(entries);
  await answerFiles();
}

/** @param {string} path */
async function removeFile(path) {
  if (!mayLoseEdits()) return;
  // What was imported from the file goes with it.
  const rest = [...workspace.files].filter(([one]) => one !== path && workspace.given.includes(one));
  workspace = new Workspace();
  await addFiles(rest);
}

/** Imports what can be imported, and asks the likeliest question. */
async function answerFiles() {
  part("answer").hidden = true;
  part("imported").replaceChildren();
  await readMenu();
  if (menu.import) {
    const outcomes = await runInTurn(menu.import.commands, workspace.files);
    const texts = await answers(outcomes, runLine);
    const open = outcomes.some(({ exit }) => exit !== 0);
    part("imported").append(element("details", { open }, element("summary", {}, menu.import.label), ...texts));
    await readMenu();
  }
  const estate = workspace.files.get(menu.estate ?? "");
  editor.value = estate ? await decode(estate) : "";
  if (menu.questions.length > 0) await perform(menu.questions[0]);
}

function mayLoseEdits() {
  return !workspace.hasUnsavedEdits || confirm("Your edits of the estate are not saved. Drop them?");
}

/**
 * @param {string} id
 * @param {() => void} act
 */
function onSubmit(id, act) {
  part(id).addEventListener("submit", (event) => {
    event.preventDefault();
    act();
  });
}

/** @param {string} text */
function addText(text) {
  if (text.trim()) work(() => addFiles([["pasted.txt", new Blob([text])]]));
}

const chooser = find("choose", HTMLInputElement);
chooser.addEventListener("change", () => {
  const chosen = [...(chooser.files ?? [])];
  chooser.value = "";
  work(() => addFiles(chosen.map((file) => [file.name, file])));
});
document.addEventListener("dragover", (event) => event.preventDefault());
document.addEventListener("drop", (event) => {
  const files = [...(event.dataTransfer?.files ?? [])];
  if (files.length === 0) return;
  event.preventDefault();
  const entries = [...(event.dataTransfer?.items ?? [])].flatMap((item) => item.webkitGetAsEntry() ?? []);
  // From file://, Chromium may refuse to read entries, so they are used only where there is a folder.
  const hasFolder = entries.some((entry) => entry.isDirectory);
  work(async () => addFiles(hasFolder ? await filesBelow(entries).catch(refuseFolder) : files.map((file) => [file.name, file])));
});
document.addEventListener("paste", (event) => {
  const isTyping = event.target instanceof HTMLTextAreaElement || event.target === commandLine;
  if (!isTyping) addText(event.clipboardData?.getData("text") ?? "");
});

/** @returns {never} */
function refuseFolder() {
  throw new Notice("This browser does not read a dropped folder. Drop the files in it, or a ZIP archive of it.");
}

onSubmit("paste", () => {
  const field = find("text", HTMLTextAreaElement);
  addText(field.value);
  field.value = "";
});
onSubmit("try", () =>
  work(async () => {
    const [example] = chosenIn(find("example", HTMLSelectElement), menu.examples);
    if (!mayLoseEdits()) return;
    workspace = new Workspace();
    await perform(example);
  }),
);
onSubmit("what-if", () =>
  work(async () => {
    if (!menu.what_if) return perform(menu.questions[0]);
    const { start, between, end, groups } = menu.what_if;
    const chosen = faults.flatMap((select) => chosenIn(select, groups));
    const steps = chosen.flatMap(({ words }, at) => (at === 0 ? words : [...between, ...words]));
    await perform({ label: `What if ${chosen.map(({ label }) => label).join(", and then ")}?`, commands: [[...start, ...steps, ...end]] });
  }),
);
onSubmit("type", () => runLine(commandLine.value));
onSubmit("edits", () => work(() => perform(menu.questions[0])));
editor.addEventListener("input", () => (isEdited = true));
part("save-estate").addEventListener("click", async () => {
  // Without the program, so that edits can be saved when it fails.
  if (!menu.estate) return;
  if (isEdited) workspace.edit(menu.estate, editor.value);
  save(...(await workspace.pack(menu.estate)));
  workspace.hasUnsavedEdits = false;
});
part("stop").addEventListener("click", () => program.stop());
addEventListener("beforeunload", (event) => (isEdited || workspace.hasUnsavedEdits) && event.preventDefault());

work(readMenu);

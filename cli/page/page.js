// The controls of the page. `callboard menu` says what to offer; this file knows nothing about clusters.
import { Editor } from "./editor.js";
import { drawForm, showError } from "./form.js";
import { COULD_NOT, Notice, Program } from "./program.js";
import { commandsIn, replyBox } from "./reply.js";
import { answers, button, element, render, save, transcript } from "./result.js";
import { toLine, toWords } from "./words.js";
import { Workspace, decode, filesBelow } from "./workspace.js";

/** @typedef {{ label: string, commands: string[][] }} Action */
/**
 * One of the questions that the page starts from.
 * @typedef {{ goal: string, question: string, hint: string, bring: string, example: Action, tools: Action[], form: import("./form.js").Form | null }} Start
 */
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
 * @property {boolean} hides_import
 * @property {Action[]} questions
 * @property {{ start: string[], between: string[], end: string[], groups: Group<{ label: string, words: string[] }>[] } | null} what_if
 * @property {{ label: string, option: string, choices: string[] } | null} missing
 * @property {{ line: number, text: string }[]} errors
 * @property {string | null} suggested
 * @property {Start[]} starts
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
const editor = new Editor(find("editor", HTMLTextAreaElement), part("numbers"), part("errors"));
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
/**
 * The question that the user has chosen.
 * @type {string | undefined}
 */
let goal;
/**
 * The forms by their headings. They are kept, so that one answer can be corrected.
 * @type {Map<string, HTMLFormElement>}
 */
const forms = new Map();
let lastPasted = "";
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
  const options = ["--newest", String(workspace.newest), ...before, ...(goal ? ["--goal", goal] : []), ...workspace.answers];
  const outcome = await program.run(["menu", ...workspace.given, ...options], workspace.files);
  if (outcome.exit !== 0) throw new Notice(await outcome.printed.text());
  menu = JSON.parse(await outcome.out.text());
  showMenu();
}

/** @param {Action} action */
function offer(action) {
  return button(action.label, () => work(() => perform(action)));
}

/** @param {Start} start */
function drawCard(start) {
  const card = button(element("b", {}, start.question), () => {
    choose(start);
    // The files may be there already.
    const ready = menu.questions.find(({ label }) => label === start.question);
    if (ready) work(() => perform(ready));
  });
  card.append(" ", element("span", {}, start.hint));
  return Object.assign(card, { ariaExpanded: "false" });
}

/**
 * Shows what to bring for a question, with its example and its form.
 * @param {Start} start
 */
function choose(start) {
  const { bring, example, tools, form } = start;
  goal = start.goal;
  menu.starts.forEach((one, at) => (part("starts").children[at].ariaExpanded = String(one.goal === goal)));
  const buttons = [button(example.label, () => work(() => tryExample(example))), ...tools.map(offer)];
  part("start").replaceChildren(element("p", {}, bring), element("p", { className: "row" }, ...buttons));
  if (!form) return;
  const drawn = forms.get(form.heading) ?? drawForm(form, (...submitted) => work(() => describe(...submitted)));
  forms.set(form.heading, drawn);
  part("start").append(drawn);
}

/**
 * Starts again with the estate that the answers of a form give.
 * @param {string[]} command
 * @param {string} message
 * @param {HTMLFormElement} form
 */
async function describe(command, message, form) {
  const outcome = await program.run(command, new Map());
  if (outcome.exit !== 0) return showError(form, await outcome.printed.text());
  if (!mayLoseEdits()) return;
  // The last estate counts, and NAME-before.toml sorts before NAME.toml.
  const entries = [...outcome.written].sort(([one], [other]) => (one < other ? -1 : 1));
  if (message.trim()) entries.push(["message.txt", new Blob([message])]);
  workspace = new Workspace();
  await addFiles(entries);
  const plans = commandsIn(outcome.answer).filter(([name]) => name === "plan");
  if (plans.length > 0) await perform({ label: "The steps of your change", commands: plans });
  // The next step of `new` has run already, and its verdict comes first.
  const summary = element("summary", {}, "Based on your answers, not on your servers. See the assumptions");
  part("imported").append(element("details", {}, summary, ...(await transcript([outcome]))));
}

/** @param {Action} example */
async function tryExample(example) {
  if (!mayLoseEdits()) return;
  workspace = new Workspace();
  await answerFiles();
  await perform(example);
}

function showMissing() {
  const { missing } = menu;
  const select = find("lacking", HTMLSelectElement);
  part("missing").hidden = !missing;
  select.labels[0].textContent = missing?.label ?? "";
  select.replaceChildren(...["", ...(missing?.choices ?? [])].map((value) => element("option", { value }, value || "Choose")));
}

function showMenu() {
  const remover = (/** @type {string} */ path) =>
    Object.assign(button("Remove", () => work(() => removeFile(path))), { ariaLabel: `Remove ${path}` });
  document.body.classList.toggle("has-files", menu.files.length > 0);
  part("files").replaceChildren(...menu.files.map((file, at) => element("li", {}, element("bdi", {}, file), " ", remover(workspace.given[at]))));
  if (!part("starts").hasChildNodes()) part("starts").append(...menu.starts.map(drawCard));
  showMissing();
  part("suggestion").hidden = !menu.suggested;
  editor.showErrors(menu.errors);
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
  /** @type {HTMLFormElement[]} */
  const box = await replyBox(outcomes[0], (words, file, text) =>
    work(async () => {
      results.set(file, text);
      await perform({ label, commands: [words] }, results);
      // After a paste that could not be read, the user needs the box again.
      if (!part("result").querySelector(".answer")) part("result").prepend(...box);
    }),
  );
  part("result").replaceChildren(...box, ...(await render(outcomes, runLine)));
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
    const read = element("details", { open }, element("summary", {}, menu.import.label), ...texts);
    await readMenu();
    if (!menu.hides_import) part("imported").append(read);
  }
  const estate = workspace.files.get(menu.estate ?? "");
  editor.value = estate ? await decode(estate) : "";
  if (menu.missing) return part("lacking").focus();
  // With errors that leave nothing to ask, the way on is in the editor.
  if (menu.errors.length > 0 && menu.questions.length === 1) find("edit", HTMLDetailsElement).open = true;
  if (menu.questions.length > 0) await perform(menu.questions[0]);
}

function mayLoseEdits() {
  return !workspace.hasUnsavedEdits || confirm("Your changes to the estate file are not saved. Discard them?");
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
  lastPasted = text;
  if (text.trim()) work(() => addFiles([["pasted.txt", new Blob([text])]]));
}

for (const chooser of [find("choose", HTMLInputElement), find("folder", HTMLInputElement)]) {
  chooser.addEventListener("change", () => {
    const chosen = [...(chooser.files ?? [])];
    chooser.value = "";
    work(() => addFiles(chosen.map((file) => [file.webkitRelativePath || file.name, file])));
  });
}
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
  const isTyping = event.target instanceof HTMLTextAreaElement || (event.target instanceof HTMLInputElement && event.target.type === "text");
  if (!isTyping) addText(event.clipboardData?.getData("text") ?? "");
});

/** @returns {never} */
function refuseFolder() {
  throw new Notice('This browser does not read a dropped folder. Use "Choose a folder".');
}

onSubmit("paste", () => {
  const field = find("text", HTMLTextAreaElement);
  addText(field.value);
  field.value = "";
});
onSubmit("try", () => work(() => tryExample(chosenIn(find("example", HTMLSelectElement), menu.examples)[0])));
onSubmit("missing", () => {
  if (menu.missing) workspace.answers = [menu.missing.option, find("lacking", HTMLSelectElement).value];
  work(answerFiles);
});
part("suggestion").querySelector("button")?.addEventListener("click", () => {
  menu.starts.filter((start) => start.goal === menu.suggested).forEach(choose);
  const message = find("message", HTMLTextAreaElement);
  message.value = lastPasted;
  message.focus();
});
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
onSubmit("edits", () =>
  work(async () => {
    await perform(menu.questions[0]);
    if (menu.questions.length === 1) part("errors").querySelector("button")?.focus();
  }),
);
part("editor").addEventListener("input", () => (isEdited = true));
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

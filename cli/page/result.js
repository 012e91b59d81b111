// Shows what commands printed and wrote. Texts stay text, and a page goes into a frame that can't reach this one.
import { COULD_NOT } from "./program.js";
import { hasPlaceholder, toLine } from "./words.js";

/** @typedef {import("./program.js").Outcome} Outcome */

/** More than anybody reads, and little enough for the browser to lay out at once. */
const MAX_SHOWN_BYTES = 300_000;

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<HTMLElementTagNameMap[Tag]>} properties
 * @param {(Node | string)[]} children
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function element(tag, properties, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

/**
 * @param {Node | string} label
 * @param {() => unknown} act
 */
export function button(label, act) {
  return element("button", { type: "button", onclick: () => act() }, label);
}

/**
 * @param {string} path
 * @param {Blob} content
 */
export function save(path, content) {
  const href = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
  element("a", { href, download: baseName(path) }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** @param {string} path */
function baseName(path) {
  return path.slice(path.lastIndexOf("/") + 1);
}

/**
 * Returns each command with what it printed.
 * @param {Outcome[]} outcomes
 */
export function transcript(outcomes) {
  return Promise.all(
    outcomes.map(async ({ words, printed, exit }) => {
      const text = await printed.slice(0, MAX_SHOWN_BYTES).text();
      const cut = printed.size > MAX_SHOWN_BYTES ? "\n[The rest is cut off here. Save the text to read all.]" : "";
      const code = exit === 0 ? "" : `[exit code ${exit}]`;
      return element("pre", { className: "printed", tabIndex: 0 }, element("b", {}, `> ${toLine(words)}\n`), text + cut + code);
    }),
  );
}

/**
 * Returns an answer with buttons to copy each of its commands, and to run those of callboard.
 * @param {string} html The program has escaped every text in it.
 * @param {(line: string) => unknown} run
 */
function drawAnswer(html, run) {
  const answer = element("div", { className: "answer", innerHTML: html });
  for (const block of answer.querySelectorAll("pre")) {
    const line = block.textContent;
    const offer = (/** @type {string} */ label, /** @type {() => unknown} */ act) =>
      Object.assign(button(label, act), { ariaLabel: `${label} ${line}` });
    const buttons = [offer("Copy", () => navigator.clipboard.writeText(line).catch(() => getSelection()?.selectAllChildren(block)))];
    if (block.matches(".callboard") && !hasPlaceholder(line)) buttons.unshift(offer("Run", () => run(line)));
    const row = element("div", { className: "runnable" });
    block.replaceWith(row);
    row.append(block, ...buttons);
  }
  return answer;
}

/**
 * Returns the answers of some commands. What they printed is folded away, unless it has more to say.
 * @param {Outcome[]} outcomes
 * @param {(line: string) => unknown} run
 */
export async function answers(outcomes, run) {
  const texts = await transcript(outcomes);
  const answered = outcomes.filter(({ answer }) => answer !== "");
  if (answered.length === 0) return texts;
  const open = outcomes.some(({ answer, words }) => answer === "" || words.some(asksForMore));
  return [...answered.map(({ answer }) => drawAnswer(answer, run)), ...(await detailButtons(outcomes, run)), inTerminal(texts, open)];
}

/** @param {string} word */
function asksForMore(word) {
  return /^(-v|--verbose|--show)\b/.test(word);
}

/**
 * Returns a button that runs the first command again with `-v`, if the terminal offers that.
 * @param {Outcome[]} outcomes
 * @param {(line: string) => unknown} run
 */
async function detailButtons([{ words, out }], run) {
  const isOffered = (await out.slice(0, MAX_SHOWN_BYTES).text()).includes("More: -v");
  return isOffered ? [button("Show all details", () => run(toLine([...words, "-v"])))] : [];
}

/**
 * @param {HTMLElement[]} texts
 * @param {boolean} open
 */
function inTerminal(texts, open) {
  return element("details", { open }, element("summary", {}, "The same in a terminal"), ...texts);
}

/**
 * @param {Outcome[]} outcomes
 * @param {(line: string) => unknown} run
 */
export async function render(outcomes, run) {
  const written = outcomes.flatMap((outcome) => [...outcome.written]);
  const [page] = written.filter(([path]) => /\.html?$/i.test(path));
  const saves = written.map(([path, content]) => button(`Save ${baseName(path)}`, () => save(path, content)));
  if (page) {
    // A bad verdict is on the page itself.
    const open = outcomes.some(({ exit, words }) => exit >= COULD_NOT || words.some(asksForMore));
    saves.push(...(await detailButtons(outcomes, run)));
    return [element("p", { className: "row" }, ...saves), inTerminal(await transcript(outcomes), open), await frame(...page)];
  }
  /** @type {HTMLElement[]} */
  const texts = await answers(outcomes, run);
  const { out } = outcomes[outcomes.length - 1];
  const text = written.length === 1 ? written[0][1] : out;
  if (written.length === 0 && out.size > 0) saves.push(button("Save the text", () => save("answer.txt", out)));
  if (text.size > 0) saves.push(button("Copy", async () => navigator.clipboard.writeText(await text.text()).catch(() => save("answer.txt", text))));
  if (written.length === 1) texts.push(element("pre", { className: "printed file", tabIndex: 0 }, await text.slice(0, MAX_SHOWN_BYTES).text()));
  return [element("p", { className: "row" }, ...saves), ...texts];
}

/**
 * @param {string} path
 * @param {Blob} page
 */
async function frame(path, page) {
  const srcdoc = (await page.text())
    // The frame may load nothing, so a link to a source needs a window of its own.
    .replaceAll('<a href="https://', '<a target="_blank" rel="noreferrer" href="https://')
    // Without this base, a link to a part of the page would lead to the file around it.
    .replace("base-uri 'none'", "base-uri about:")
    .replace("<title>", '<base href="about:srcdoc"><title>');
  const made = element("iframe", { title: baseName(path), allow: "clipboard-write *" });
  made.sandbox.add("allow-scripts", "allow-modals", "allow-popups", "allow-popups-to-escape-sandbox");
  made.srcdoc = srcdoc;
  return made;
}

// The box that takes the output of a question, where the terminal asks for a file.

import { element } from "./result.js";
import { toWords } from "./words.js";

/**
 * Lists the callboard commands in an answer or a page.
 * @param {string} html
 */
export function commandsIn(html) {
  const { content } = element("template", { innerHTML: html });
  return [...content.querySelectorAll("pre.callboard")].map((block) => toWords(block.textContent));
}

/**
 * Returns the box, if the next step of an answer reads a file that the user has yet to save.
 * @param {import("./program.js").Outcome} outcome
 * @param {(words: string[], file: string, text: Blob) => unknown} reply
 */
export async function replyBox({ answer, written }, reply) {
  const page = [...written].find(([path]) => /\.html?$/i.test(path));
  const words = commandsIn(page ? await page[1].text() : answer).find((one) => one.at(-2) === "--answer");
  if (!words) return [];
  const field = element("textarea", { id: "reply", rows: 4, spellcheck: false });
  const label = element("label", { htmlFor: "reply" }, "Run the block below, and paste its output here. Leave this empty to skip the question");
  const send = element("button", { className: "primary" }, "Narrow it down");
  const form = element("form", { className: "drop" }, label, element("p", { className: "row" }, field, send));
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    reply(words, words[words.length - 1], new Blob([field.value]));
  });
  return [form];
}

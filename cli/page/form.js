// Draws the questions of `callboard new` as a form, and turns its answers into a command.

import { element } from "./result.js";

/** @typedef {{ option: string, label: string, example: string, is_needed: boolean, choices: { value: string, label: string }[] }} Question */
/** @typedef {{ heading: string, command: string[], message: string | null, questions: Question[] }} Form */

/**
 * @param {Form} form
 * @param {(command: string[], message: string) => void} submit
 */
export function drawForm({ heading, command, message, questions }, submit) {
  const controls = questions.map(control);
  const fields = questions.map(({ label, is_needed }, at) => field(is_needed ? `${label} (needed)` : label, controls[at]));
  const text = element("textarea", { id: "message", rows: 2, spellcheck: false });
  if (message) fields.unshift(field(message, text, "wide"));
  const drawn = element(
    "form",
    { className: "describe", ariaLabel: heading },
    element("h3", {}, heading),
    element("p", {}, "Skip what you do not know. The answer names what it assumes."),
    element("div", { className: "fields" }, ...fields),
    element("button", { className: "primary" }, "Answer"),
  );
  drawn.addEventListener("submit", (event) => {
    event.preventDefault();
    const answered = controls.filter(({ value }) => value.trim() !== "");
    submit([...command, ...answered.map(({ name, value }) => `${name}=${value.trim()}`)], text.value);
  });
  return drawn;
}

/**
 * @param {Question} question
 * @returns {HTMLInputElement | HTMLSelectElement}
 */
function control({ option, example, is_needed, choices }) {
  const shared = { id: `answer${option}`, name: option, required: is_needed };
  if (choices.length === 0) return element("input", { ...shared, placeholder: `such as ${example}`, spellcheck: false, autocomplete: "off" });
  const options = [{ value: "", label: "(skip)" }, ...choices].map(({ value, label }) => element("option", { value }, label));
  return element("select", shared, ...options);
}

/**
 * @param {string} label
 * @param {Element} input
 */
function field(label, input, className = "") {
  return element("p", { className }, element("label", { htmlFor: input.id }, label), input);
}

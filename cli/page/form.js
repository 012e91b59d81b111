// Draws the questions of `callboard new` as a form, and turns its answers into a command.

import { element } from "./result.js";

/** @typedef {{ option: string, label: string, example: string, is_needed: boolean, default: string | null, choices: { value: string, label: string }[] }} Question */
/** @typedef {{ heading: string, command: string[], message: string | null, questions: Question[] }} Form */

/**
 * @param {Form} form
 * @param {(command: string[], message: string, form: HTMLFormElement) => void} submit
 */
export function drawForm({ heading, command, message, questions }, submit) {
  const controls = questions.map(control);
  const fields = questions.map(({ label, default: skipped }, at) => field(`${label} (${skipped ? `default: ${skipped}` : "required"})`, controls[at]));
  const text = element("textarea", { id: "message", rows: 2, spellcheck: false });
  if (message) fields.unshift(field(message, text, "wide"));
  const drawn = element(
    "form",
    { className: "describe", ariaLabel: heading },
    element("h3", {}, heading),
    element("p", {}, "Skip what you do not know. The result lists its assumptions."),
    element("div", { className: "fields" }, ...fields),
    element("button", { className: "primary" }, "Answer"),
  );
  drawn.addEventListener("submit", (event) => {
    event.preventDefault();
    clearError(drawn);
    const answered = controls.filter(({ value }) => value.trim() !== "");
    submit([...command, ...answered.map(({ name, value }) => `${name}=${value.trim()}`)], text.value, drawn);
  });
  return drawn;
}

/**
 * Shows the error of `callboard new` at the field whose option it names, or else above the button.
 * @param {HTMLFormElement} form
 * @param {string} printed
 */
export function showError(form, printed) {
  const [, option = "", reason = printed] = /`([\w-]+)`: (.*)/s.exec(printed) ?? [];
  const error = element("span", { id: "form-error", className: "notice", role: "alert" }, reason.trim());
  const wrong = form.elements.namedItem(option);
  if (!(wrong instanceof HTMLElement)) return form.querySelector("button")?.before(error);
  wrong.before(error);
  wrong.ariaInvalid = "true";
  wrong.setAttribute("aria-describedby", error.id);
  wrong.focus();
}

/** @param {HTMLFormElement} form */
function clearError(form) {
  form.querySelector("#form-error")?.remove();
  for (const wrong of form.querySelectorAll("[aria-invalid]")) {
    wrong.removeAttribute("aria-invalid");
    wrong.removeAttribute("aria-describedby");
  }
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

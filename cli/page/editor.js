// The editor of the estate: a text area with line numbers, and errors that lead to their lines.

import { button, element } from "./result.js";

export class Editor {
  #area;
  #numbers;
  #errors;

  /**
   * @param {HTMLTextAreaElement} area
   * @param {HTMLElement} numbers
   * @param {HTMLElement} errors
   */
  constructor(area, numbers, errors) {
    this.#area = area;
    this.#numbers = numbers;
    this.#errors = errors;
    area.addEventListener("input", () => this.#number());
    area.addEventListener("scroll", () => (numbers.scrollTop = area.scrollTop));
  }

  get value() {
    return this.#area.value;
  }

  set value(text) {
    this.#area.value = text;
    this.#number();
  }

  /** @param {{ line: number, text: string }[]} errors */
  showErrors(errors) {
    this.#errors.replaceChildren(...errors.map(({ line, text }) => element("li", {}, button(`Line ${line}`, () => this.#select(line)), ` ${text}`)));
  }

  #number() {
    this.#numbers.textContent = this.value.split("\n").map((_, at) => at + 1).join("\n");
  }

  /** @param {number} line */
  #select(line) {
    const area = this.#area;
    const lines = area.value.split("\n");
    const start = lines.slice(0, line - 1).reduce((sum, text) => sum + text.length + 1, 0);
    area.focus();
    area.setSelectionRange(start, start + (lines[line - 1] ?? "").length);
    area.scrollTop = line * parseFloat(getComputedStyle(area).lineHeight) - area.clientHeight / 2;
  }
}

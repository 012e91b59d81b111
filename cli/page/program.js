// The program as the page sees it: one command at a time, in a worker that can be ended.

/** @typedef {Map<string, Blob>} Files The content of each path. */
/** @typedef {{ words: string[], files: Files }} Request */
/**
 * @typedef {object} Outcome
 * @property {string[]} words
 * @property {number} exit
 * @property {Blob} out Standard output.
 * @property {Blob} printed Both streams, as a terminal shows them.
 * @property {string} answer The short answer as a piece of HTML; empty if the command printed none.
 * @property {Files} written
 */

/** Exit codes from this one on mean that a command could not do its job. */
export const COULD_NOT = 2;

/** A failure whose message is meant for the user. */
export class Notice extends Error {}

const KEPT = "Your files and edits are still here.";

export class Program {
  /** @type {Worker | undefined} */
  #worker;
  /** @type {((why: Notice) => void) | undefined} */
  #abandon;
  #address;
  #packed;

  /**
   * @param {string} script The script of the worker.
   * @param {string} packed The program, as `packing.js` wrote it.
   */
  constructor(script, packed) {
    this.#address = URL.createObjectURL(new Blob([script], { type: "text/javascript" }));
    this.#packed = packed;
  }

  /**
   * @param {string[]} words
   * @param {Files} files
   * @returns {Promise<Outcome>}
   */
  run(words, files) {
    if (!this.#worker) {
      this.#worker = new Worker(this.#address);
      this.#worker.postMessage(this.#packed);
    }
    const worker = this.#worker;
    return new Promise((resolve, reject) => {
      this.#abandon = reject;
      worker.onmessage = ({ data }) => (typeof data === "string" ? this.#crashed(data) : resolve(data));
      worker.onerror = (event) => {
        event.preventDefault();
        this.#crashed(event.message ?? "the browser does not start it");
      };
      worker.postMessage({ words, files });
    });
  }

  stop() {
    this.#end(`Stopped. ${KEPT}`);
  }

  /** @param {string} why */
  #crashed(why) {
    this.#end(
      `callboard could not finish (${why}). The files may be too large for the browser, ` +
        `the browser may forbid WebAssembly, or it is a bug. ${KEPT}`,
    );
  }

  /** @param {string} message */
  #end(message) {
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#abandon?.(new Notice(message));
  }
}

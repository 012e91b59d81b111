// The user's files and edits. They live in the page, so that no run of the program can lose them.
import { unzipSync, zipSync } from "fflate";

import { Notice } from "./program.js";

/** @typedef {import("./program.js").Files} Files */

/** A browser gives the program 4 GB at most, and each run holds a copy of the files. */
const MAX_MEGABYTES = 500;
const MAX_FILES = 2000;
/** Dumps and traces. No command reads them, and those of one LOG folder can exceed the limit. */
const BULK = /\.(mdmp|dmp|trc|blg|etl)$/i;
/** The file of accepted causes, as the program looks for it and as people save it. */
const ACCEPTED_NAME = "callboard-accepted.toml";
const ACCEPTED = /(^|\/)callboard-accepted\.toml(\.txt)?$/i;

export class Workspace {
  /**
   * What the user gave, and the estate that was made from it.
   * @type {Files}
   */
  files = new Map();
  /**
   * The paths that the user gave, the oldest first.
   * @type {string[]}
   */
  given = [];
  /** How many of them came last, together. */
  newest = 0;
  /**
   * The path of the estate as it was before the first edit.
   * @type {string | undefined}
   */
  before;
  hasUnsavedEdits = false;
  /**
   * The options with which the user has answered what the files lack.
   * @type {string[]}
   */
  answers = [];

  /**
   * Adds all files or none. A ZIP archive is unpacked.
   * @param {[string, Blob][]} entries
   */
  async add(entries) {
    let [bytes, count] = [[...this.files.values()].reduce((sum, blob) => sum + blob.size, 0), this.files.size];
    const admit = (/** @type {string} */ name, /** @type {number} */ size) => {
      [bytes, count] = [bytes + size, count + 1];
      if (bytes <= MAX_MEGABYTES * 1e6 && count <= MAX_FILES) return true;
      throw new Notice(
        `Nothing was added: with ${name}, the files are more than this page takes (${MAX_MEGABYTES} MB, ` +
          `${MAX_FILES} files). Choose fewer, or use callboard.exe.`,
      );
    };
    /** @type {Files} */
    const added = new Map();
    const hasOthers = entries.some(([name]) => !BULK.test(name));
    for (const [name, blob] of entries) {
      if (hasOthers && BULK.test(name)) continue;
      admit(name, blob.size);
      // A copy, because the browser refuses a file that has changed on the disk since it was chosen.
      const content = new Uint8Array(await blob.arrayBuffer());
      for (const [path, inner] of /\.zip$/i.test(name) ? unpack(name, content, admit) : [/** @type {const} */ ([name, content])]) {
        added.set(unusedPath(plainPath(path), added), new Blob([/** @type {Uint8Array<ArrayBuffer>} */ (inner)]));
      }
    }
    // The page imports into a folder of its own, which only a file at the top applies to.
    // Several such files belong to the folders of several clusters, and stay there.
    const accepted = [...added].filter(([path]) => ACCEPTED.test(path));
    if (accepted.length === 1) {
      const [[path, blob]] = accepted;
      added.delete(path);
      added.set(ACCEPTED_NAME, blob);
    }
    for (const [path, blob] of added) {
      // Logs of several servers have the same name. Only an estate replaces its earlier copy.
      const free = /\.toml$/i.test(path) ? path : unusedPath(path, this.files);
      this.files.set(free, blob);
      this.given = [...this.given.filter((old) => old !== free), free];
    }
    this.newest = added.size;
    this.before = undefined;
  }

  /**
   * @param {string} path
   * @param {string} text
   */
  edit(path, text) {
    const original = this.files.get(path);
    if (!this.before && original) {
      this.before = `${path.replace(/\.toml$/i, "")}.before.toml`;
      this.files.set(this.before, original);
    }
    this.files.set(path, new Blob([text]));
    this.hasUnsavedEdits = true;
  }

  /**
   * Returns the estate as one file: itself, or an archive if other files are in its folder.
   * @param {string} path
   * @returns {Promise<[string, Blob]>}
   */
  async pack(path) {
    const folder = path.slice(0, path.lastIndexOf("/") + 1);
    const parts = [...this.files].filter(([one]) => one !== this.before && (folder ? one.startsWith(folder) : one === path));
    if (parts.length === 1) return parts[0];
    /** @type {Record<string, Uint8Array>} */
    const contents = {};
    for (const [one, blob] of parts) contents[one] = new Uint8Array(await blob.arrayBuffer());
    return [`${folder.slice(0, -1)}.zip`, new Blob([/** @type {Uint8Array<ArrayBuffer>} */ (zipSync(contents))])];
  }
}

/**
 * @param {string} name
 * @param {Uint8Array} content
 * @param {(name: string, size: number) => boolean} admit
 */
function unpack(name, content, admit) {
  try {
    return Object.entries(unzipSync(content, { filter: (file) => !/[\\/]$/.test(file.name) && !BULK.test(file.name) && admit(name, file.originalSize) }));
  } catch (error) {
    throw error instanceof Notice ? error : new Notice(`Nothing was added: ${name} is damaged, or has a password. Unpack it first.`);
  }
}

/**
 * Returns a relative path that the program can't take for an option, a pattern or a shipped file.
 * @param {string} path
 */
function plainPath(path) {
  const parts = path.split(/[\\/]/).filter((part) => !["", ".", ".."].includes(part));
  return parts.join("/").replace(/^-|[*?:]/g, "_") || "file";
}

/**
 * @param {string} path
 * @param {Files} files
 */
function unusedPath(path, files) {
  let free = path;
  for (let number = 2; files.has(free); number++) free = `${number}/${path}`;
  return free;
}

/**
 * Reads a text as Windows saves it.
 * @param {Blob} blob
 */
export async function decode(blob) {
  const bytes = new Uint8Array(await blob.arrayBuffer());
  const encoding = { "255,254": "utf-16le", "254,255": "utf-16be" }[bytes.subarray(0, 2).join()];
  return new TextDecoder(encoding ?? "utf-8").decode(bytes);
}

/**
 * Lists the files of a drop, with those below its folders.
 * @param {FileSystemEntry[]} entries
 * @returns {Promise<[string, Blob][]>}
 */
export async function filesBelow(entries) {
  /** @type {[string, Blob][]} */
  const found = [];
  for (const entry of entries) {
    if (entry.isFile) {
      found.push([entry.fullPath, await new Promise((done, fail) => /** @type {FileSystemFileEntry} */ (entry).file(done, fail))]);
      continue;
    }
    const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
    // The browser hands them over a hundred at a time.
    for (let batch; (batch = await new Promise((done, fail) => reader.readEntries(done, fail))).length > 0 && found.length <= MAX_FILES; ) {
      found.push(...(await filesBelow(batch)));
    }
  }
  return found;
}

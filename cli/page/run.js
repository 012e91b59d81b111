// Runs the program once, on files in memory.
import { Directory, Fd, File, OpenFile, PreopenDirectory, WASI, wasi } from "@bjorn3/browser_wasi_shim";

/** @typedef {Map<string, Uint8Array<ArrayBuffer>>} Files The content of each path. */
/** @typedef {{ stream: "out" | "err", bytes: Uint8Array<ArrayBuffer> }} Chunk */

/** The file to which the program writes its answer as a piece of HTML. */
const ANSWER_FILE = ".callboard-answer.html";

/** A pipe. The shim's console is a terminal, for which the program would print colors. */
class Pipe extends Fd {
  /**
   * @param {Chunk["stream"]} stream
   * @param {Chunk[]} chunks
   */
  constructor(stream, chunks) {
    super();
    this.stream = stream;
    this.chunks = chunks;
  }

  fd_fdstat_get() {
    return { ret: 0, fdstat: new wasi.Fdstat(wasi.FILETYPE_REGULAR_FILE, 0) };
  }

  /** @param {Uint8Array} data */
  fd_write(data) {
    this.chunks.push({ stream: this.stream, bytes: data.slice() });
    return { ret: 0, nwritten: data.byteLength };
  }
}

/**
 * Returns the exit code, what was printed in its order, the answer as HTML, and the files that are new or changed.
 * @param {WebAssembly.Module} program
 * @param {string[]} words
 * @param {Files} files
 */
export async function run(program, words, files) {
  /** @type {Chunk[]} */
  const chunks = [];
  const root = new PreopenDirectory("/", new Map());
  // The answer becomes markup, so it must not be a file that the user brought.
  for (const [path, bytes] of files) if (path !== ANSWER_FILE) put(root.dir, path, bytes);
  const args = ["callboard", ...words];
  const streams = [new OpenFile(new File([])), new Pipe("out", chunks), new Pipe("err", chunks)];
  const system = new WASI(args, [`CALLBOARD_ANSWER_HTML=${ANSWER_FILE}`], [...streams, root], { debug: false });
  // The shim counts characters where the program needs bytes.
  system.wasiImport.args_sizes_get = (/** @type {number} */ count, /** @type {number} */ size) => {
    const memory = new DataView(system.inst.exports.memory.buffer);
    memory.setUint32(count, args.length, true);
    memory.setUint32(size, new TextEncoder().encode(args.join(" ")).length + 1, true);
    return 0;
  };
  // The shim knows no links, and the C library resolves a path only if it hears that each part is none.
  system.wasiImport.path_readlink = (/** @type {number[]} */ ...[, start, length]) => {
    const path = new TextDecoder().decode(new Uint8Array(system.inst.exports.memory.buffer, start, length));
    return root.path_filestat_get(0, path).ret || wasi.ERRNO_INVAL;
  };
  const instance = await WebAssembly.instantiate(program, { wasi_snapshot_preview1: system.wasiImport });
  const exit = system.start(/** @type {any} */ (instance));
  /** @type {Files} */
  const written = new Map([...list(root.dir, "")].filter(([path, bytes]) => files.get(path) !== bytes));
  const answer = new TextDecoder().decode(written.get(ANSWER_FILE));
  written.delete(ANSWER_FILE);
  return { exit, chunks, answer, written };
}

/**
 * @param {Directory} root
 * @param {string} path
 * @param {Uint8Array} bytes
 */
function put(root, path, bytes) {
  const parts = path.split("/");
  let folder = root;
  for (const name of parts.slice(0, -1)) {
    const found = folder.contents.get(name);
    const inner = found instanceof Directory ? found : new Directory(new Map());
    folder.contents.set(name, inner);
    folder = inner;
  }
  // The constructor would copy the bytes.
  folder.contents.set(parts[parts.length - 1], Object.assign(new File([]), { data: bytes }));
}

/**
 * @param {Directory} folder
 * @param {string} prefix
 * @returns {Generator<[string, Uint8Array<ArrayBuffer>]>}
 */
function* list(folder, prefix) {
  for (const [name, entry] of folder.contents) {
    if (entry instanceof Directory) yield* list(entry, `${prefix}${name}/`);
    if (entry instanceof File) yield [prefix + name, /** @type {Uint8Array<ArrayBuffer>} */ (entry.data)];
  }
}

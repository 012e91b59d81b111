// Runs the program off the main thread. The first message has the program, and each later one a command line.
import { XzReadableStream } from "xz-decompress";

import { fromText } from "./packing.js";
import { run } from "./run.js";

/** @type {Promise<WebAssembly.Module> | undefined} */
let program;

/** @param {string} packed */
async function compile(packed) {
  const unpacked = new XzReadableStream(new Blob([fromText(packed)]).stream());
  return WebAssembly.compile(await new Response(unpacked).arrayBuffer());
}

self.onmessage = async (/** @type {MessageEvent<string | import("./program.js").Request>} */ { data }) => {
  if (typeof data === "string") {
    program = compile(data);
    // The first command reports a failure.
    program.catch(() => {});
    return;
  }
  try {
    /** @type {import("./run.js").Files} */
    const files = new Map();
    for (const [path, blob] of data.files) files.set(path, new Uint8Array(await blob.arrayBuffer()));
    const { exit, chunks, answer, written } = await run(/** @type {WebAssembly.Module} */ (await program), data.words, files);
    /** @type {import("./program.js").Outcome} */
    const outcome = {
      words: data.words,
      exit,
      answer,
      out: new Blob(chunks.filter(({ stream }) => stream === "out").map(({ bytes }) => bytes)),
      printed: new Blob(chunks.map(({ bytes }) => bytes)),
      written: new Map([...written].map(([path, bytes]) => [path, new Blob([bytes])])),
    };
    self.postMessage(outcome);
  } catch (error) {
    self.postMessage(String(error));
  }
};

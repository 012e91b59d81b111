// Makes callboard.html from the program for WebAssembly: node build.js PROGRAM.wasm PAGE.html
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

import { buildSync } from "esbuild";

import { toText } from "./packing.js";

/** Small enough to pass on by mail. */
const MAX_BYTES = 9_000_000;
const LICENSES = ["@bjorn3/browser_wasi_shim/LICENSE-MIT", "fflate/LICENSE"];

const here = (/** @type {string} */ name) => fileURLToPath(new URL(name, import.meta.url));
const read = (/** @type {string} */ name) => readFileSync(here(name), "utf8");
const bundle = (/** @type {string} */ name) =>
  buildSync({ entryPoints: [here(name)], bundle: true, minify: true, write: false, target: "es2022" }).outputFiles[0].text;

const [program, page] = process.argv.slice(2);
const notices = LICENSES.map((path) => `${path}\n${read(`node_modules/${path}`)}`);
// This package has no license file.
notices.push("xz-decompress: MIT, by Tim Perry. It contains xzwasm (MIT, (c) Steve Sanderson), walloc (MIT, (c) 2020 Igalia, S.L.) and XZ Embedded (public domain).");
/** @type {Record<string, string>} */
const parts = {
  style: bundle("page.css"),
  script: bundle("page.js"),
  worker: bundle("worker.js"),
  // A third smaller than with Deflate.
  program: toText(execFileSync("xz", ["--stdout", "--threads=1", "--check=crc32", program], { maxBuffer: Infinity })),
  version: read("../../Cargo.toml").match(/^version = "(.*)"/m)?.[1] ?? "",
  licenses: ["callboard: MIT or Apache-2.0", ...notices].join("\n\n").replaceAll("&", "&amp;").replaceAll("<", "&lt;"),
};
const html = Buffer.from(read("index.html").replace(/\{\{ (\w+) \}\}/g, (_, name) => parts[name]));
assert.ok(html.length <= MAX_BYTES, `the page would have ${html.length} bytes, more than ${MAX_BYTES}`);
writeFileSync(page, html);
console.log(`Wrote ${page}: ${html.length} bytes.`);

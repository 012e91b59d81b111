// Finds the browser. As a program it prints its path, or fails if there is none. It needs no package.
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";

const PROGRAMS = ["chromium", "chromium-browser", "google-chrome", "chrome.exe", "msedge.exe"];

/** The browser that `CALLBOARD_CHROMIUM` names, or else the first on `PATH`. */
export function findChromium() {
  const folders = (process.env.PATH ?? "").split(delimiter);
  const onPath = PROGRAMS.flatMap((program) => folders.map((folder) => join(folder, program)));
  return process.env.CALLBOARD_CHROMIUM || onPath.find(existsSync);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const path = findChromium();
  if (path) console.log(path);
  else process.exitCode = 1;
}

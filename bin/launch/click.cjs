/** What a menu entry, a link or a double-clicked archive starts: `dikast web`, in a window of its own. */
"use strict";
const { openSync, readSync, writeSync } = require("node:fs");

const [target] = process.argv.slice(2);
// A link comes from any web page, so it must never become an option.
const args = target === undefined ? [] : ["--", target.startsWith("file:") ? require("node:url").fileURLToPath(target) : target];
process.argv.splice(2, Infinity, "web", ...args);

process.title = "dikast";
console.log("dikast runs for as long as this window is open. To stop it, press Quit in the page.\n");
// The window closes with this process, and an error message would close with it.
process.on("exit", (code) => {
  if (code === 0 || code > 128 || !require("node:tty").isatty(0)) return;
  // Another thread may still be writing that message.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
  try {
    writeSync(1, "\nPress Enter to close this window.");
    readSync(process.platform === "win32" ? 0 : openSync("/dev/tty", "r"), Buffer.alloc(16));
  } catch (error) {
    // The window is closed already.
    if (!(error instanceof Error && "code" in error)) throw error;
  }
});
// oxlint-disable-next-line import/no-unassigned-import -- loading it starts dikast
require("./start.cjs");

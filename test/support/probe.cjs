/**
 * Lets a test ask a `dikast` process for its unfinished work. `command.ts` has Node load this before the program, so
 * the product itself has no such door.
 */
"use strict";
const { createServer } = require("node:net");

/** Also runs in pages, so it may use nothing outside itself. */
function workReports(isRefresh) {
  return Array.from(globalThis[Symbol.for("dikast.work")] ?? [], (source) => source(isRefresh));
}

function answer(socket) {
  socket.on("error", () => socket.destroy());
  socket.once("data", (request) => {
    const reports = workReports(JSON.parse(request).isRefresh);
    socket.end(JSON.stringify({ reports, printedBytes: process.stdout.bytesWritten + process.stderr.bytesWritten }));
  });
}

const address = process.env.DIKAST_TEST_PROBE;
if (address !== undefined) {
  // The program's own children and threads are not probed.
  delete process.env.DIKAST_TEST_PROBE;
  process.execArgv = process.execArgv.filter((flag) => !flag.endsWith("probe.cjs"));
  // A process that has a file system of its own must still run. `settled` says that it does not answer.
  createServer(answer)
    .on("error", () => {})
    .listen(address)
    .unref();
}

module.exports = { workReports };

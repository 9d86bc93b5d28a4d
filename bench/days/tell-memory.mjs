/**
 * Loaded into a measured node: on a signal it writes what memory it needs. What waits to be collected says how busy it
 * was, and is told apart. Plain JavaScript, as the published package is: what strips types takes 18 MB itself.
 */
import { renameSync, writeFileSync } from "node:fs";
import process from "node:process";
import v8 from "node:v8";
import vm from "node:vm";
import { isMainThread } from "node:worker_threads";

const file = process.env["BENCH_MEMORY_FILE"] ?? "";
/** Pages are given back to the system beside the program. */
const GIVEN_BACK_MS = 200;

if (isMainThread && file !== "") {
  v8.setFlagsFromString("--expose-gc");
  const collect = vm.runInNewContext("gc");
  /** V8 keeps free pages for later otherwise: as much as the node needs. */
  const all = { type: "major", execution: "sync", flavor: "last-resort" };
  process.on("SIGUSR2", () => {
    const resident = process.memoryUsage.rss();
    // Objects that wait to be finalized go with the second round.
    collect(all);
    collect(all);
    setTimeout(() => {
      const { rss, heapUsed } = process.memoryUsage();
      // The most is told in KiB.
      const memory = { needed: rss, objects: heapUsed, resident, residentMax: process.resourceUsage().maxRSS * 1024 };
      writeFileSync(`${file}.new`, JSON.stringify(memory));
      renameSync(`${file}.new`, file);
    }, GIVEN_BACK_MS);
  });
}

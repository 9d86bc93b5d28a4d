/**
 * The rehearsal before a release: a real contest with nodes, guests and browsers in different homes, all from one link.
 * A third of the programs are wrong. The organizer corrects a test, and her laptop is closed for a sixth of the round.
 *
 *     node bench/rehearsal.ts PROBLEMS --out FOLDER [--tests public|secret] [--dikast FILE]
 *       [--minutes 30] [--nodes 6] [--guests 50] [--every-seconds 20]
 *
 * PROBLEMS is anything that `dikast contest import` reads, with the jury's solutions in C++ or Python.
 * With `--tests secret`, the round has the page's secrecy level and a standby. `--dikast` names the
 * `app/bin/dikast.js` of a download, and the default is this checkout's command.
 * FOLDER receives what the consoles and the pages said: read it.
 * It needs root, `ip`, `nft`, `openssl` and Chromium.
 * It fails if a submission is lost, a verdict is wrong or the audit fails.
 */
import { mkdirSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { parseArgs } from "node:util";
import { MAIN } from "../test/support/main.ts";
import { rehearse } from "./rehearsal/round.ts";

const text = (fallback: string): { type: "string"; default: string } => ({ type: "string", default: fallback });
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    out: { type: "string" },
    tests: text("public"),
    dikast: text(MAIN),
    minutes: text("30"),
    nodes: text("6"),
    guests: text("50"),
    "every-seconds": text("20"),
  },
});
const [problems] = positionals;
if (problems === undefined || values.out === undefined || !["public", "secret"].includes(values.tests)) {
  console.error("usage: node bench/rehearsal.ts PROBLEMS --out FOLDER [--tests public|secret]");
  process.exit(2);
}
mkdirSync(values.out, { recursive: true });
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));
const faults = await rehearse({
  problems: path.resolve(problems),
  out: path.resolve(values.out),
  main: path.resolve(values.dikast),
  isSecret: values.tests === "secret",
  lengthMs: 60_000 * Number(values.minutes),
  everyMs: 1000 * Number(values["every-seconds"]),
  nodes: Number(values.nodes),
  guests: Number(values.guests),
});
for (const fault of faults) console.log(fault);
process.exit(faults.length === 0 ? 0 : 1);

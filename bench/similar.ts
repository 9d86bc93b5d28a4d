/** `node bench/similar.ts [SOLUTIONS]`: the memory and time of ranking that many solutions of one problem. */
import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { rankSolutions, REPORT_PAIRS_MAX, type Solution } from "../problems/similarity/index.ts";

const LIMIT_MIB = 1024;

const files = globSync(path.join(import.meta.dirname, "corpus", "python", "*.py")).sort();
const texts = files.map((file) => readFileSync(file, "utf8"));
const solutions = Array.from({ length: Number(process.argv[2] ?? 5000) }, (_, index): Solution => {
  const text = `${texts[index % texts.length]}\nprint(${index} + 1)\n`;
  return { name: `${index}.py`, language: "python3", text, group: null, problem: null };
});
const { count } = (await rankSolutions(solutions)).top(REPORT_PAIRS_MAX);
const { maxRSS, userCPUTime } = process.resourceUsage();
const peakMiB = Math.round(maxRSS / 1024);
console.log(`${count} pairs in ${(userCPUTime / 1e6).toFixed(1)} s of processor time`);
console.log(`${peakMiB} MiB at the peak, ${(peakMiB / LIMIT_MIB).toFixed(2)} of the limit of ${LIMIT_MIB} MiB`);

/**
 * Checks which folder may import which (docs/ARCHITECTURE.md). Anything not listed is forbidden, there are no upward
 * imports or cycles, other folders import only an `index.ts`, and pure folders use no clock, timer, log or global
 * randomness.
 */
import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { aliasLayerProblems, arrowProblems, importGraph, layerProblems } from "./arrow-rules.ts";
import { importCircles } from "./import-circles.ts";

const ROOT = path.resolve(import.meta.dirname, "..");
const files = globSync(["{bin,src,sage,sessions,sandbox,sim,web}/**/*.{ts,tsx}", "bin/**/*.{cjs,mjs}"], {
  cwd: ROOT,
}).sort();
const texts = new Map(
  files.map((file) => [file.replaceAll(path.sep, "/"), readFileSync(path.join(ROOT, file), "utf8")]),
);
const problems = [
  ...layerProblems(),
  ...[...texts].flatMap(([file, text]) => arrowProblems(file, text)),
  ...aliasLayerProblems(texts),
  ...importCircles(importGraph(texts)).map((circle) => `circle: ${[...circle, circle[0]].join(" → ")}`),
];
for (const problem of problems) console.error(problem);
console.log(`arrows: ${files.length} files, ${problems.length} problems`);
process.exit(problems.length === 0 ? 0 : 1);

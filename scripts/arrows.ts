/**
 * Checks which folder may import which (docs/ARCHITECTURE.md). Anything not listed is forbidden, there are no upward
 * imports or cycles, other folders import only an `index.ts`, and pure folders use no clock, timer, log or global
 * randomness. It also checks that only its owner changes a field of a node's state, and the boundary around legacy
 * code.
 */
import { readFileSync } from "node:fs";
import path from "node:path";
import { aliasLayerProblems, arrowProblems, forwarderProblems, importGraph, layerProblems } from "./arrow-rules.ts";
import { importCircles } from "./import-circles.ts";
import { FORWARDERS, LAYERS, sourceFiles } from "./sources.ts";
import { ownershipProblems } from "./state-owners.ts";
import { legacyProblems } from "./legacy-boundary.ts";

const ROOT = path.resolve(import.meta.dirname, "..");
const read = (file: string): string => readFileSync(path.join(ROOT, file), "utf8");
const files = sourceFiles(`{${LAYERS.join(",")},compat}/**/*.{ts,tsx,cjs}`, "bin/**/*.mjs");
const texts = new Map(files.map((file) => [file, read(file)]));
/** Only the tests of released versions have a reason to import a released path. */
const tools = sourceFiles("{bench,scripts,test}/**/*.{ts,tsx,mjs}").filter(
  (file) => !file.startsWith("test/released/"),
);
const imports = importGraph(texts);
const problems = [
  ...layerProblems(),
  ...[...texts].flatMap(([file, text]) => arrowProblems(file, text)),
  ...[...files, ...tools].flatMap((file) => forwarderProblems(file, texts.get(file) ?? read(file), FORWARDERS)),
  ...aliasLayerProblems(texts),
  ...ownershipProblems(texts),
  ...legacyProblems(texts),
  ...importCircles(imports).map((circle) => `circle: ${[...circle, circle[0]].join(" → ")}`),
];
for (const problem of problems) console.error(problem);
console.log(`arrows: ${files.length} files, ${problems.length} problems`);
process.exit(problems.length === 0 ? 0 : 1);

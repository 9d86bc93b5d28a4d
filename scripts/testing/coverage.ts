/**
 * Merges V8's coverage of every Node process that the tests started. Node replaces types with spaces, so V8's offsets
 * are those of the sources. Browsers, confined processes and killed processes report nothing.
 */
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import type { Profiler } from "node:inspector";
import path from "node:path";
import { pathToFileURL } from "node:url";

interface Source {
  readonly file: string;
  readonly text: string;
  /** Is 1 for each character that some process ran. */
  readonly ran: Uint8Array;
  /** The names of the functions, by their offsets. */
  readonly functions: Map<number, string>;
}

const PRODUCT = "{bin,sage,sandbox,sessions,sim,src}/**/*.{ts,cjs,mjs}";
const RAW = "results/coverage";
const DETAILS = "results/coverage.txt";
/** Matches the first character of each line that is more than a comment or brackets. */
const CODE_LINE = /(?<=^ *)[^\s/*](?=.*\w)/gm;
/** A file without such a line has only types or re-exports. */
const HAS_CODE = /^(export )?(async|await|class|const|function|if|let)\b/m;

export function startCoverage(): void {
  rmSync(RAW, { recursive: true, force: true });
  mkdirSync(RAW, { recursive: true });
  process.env["NODE_V8_COVERAGE"] = path.resolve(RAW);
  // V8 does not count the blocks of a function that comes from the cache.
  process.env["NODE_DISABLE_COMPILE_CACHE"] = "1";
}

export function reportCoverage(): void {
  const sources = new Map<string, Source>();
  for (const name of globSync(PRODUCT).sort()) {
    const [file, text] = [name.replaceAll(path.sep, "/"), readFileSync(name, "utf8")];
    if (HAS_CODE.test(text) && !file.endsWith(".d.ts"))
      sources.set(pathToFileURL(file).href, { file, text, ran: new Uint8Array(text.length), functions: new Map() });
  }
  for (const file of globSync(`${RAW}/*.json`))
    for (const script of scriptsIn(file)) {
      const source = sources.get(script.url);
      if (source !== undefined) merge(source, script);
    }
  rmSync(RAW, { recursive: true, force: true });

  console.log("\nLines that ran:");
  const folders = Map.groupBy(sources.values(), ({ file }) => /^(src\/)?[^/]+/.exec(file)?.[0] ?? file);
  for (const [folder, group] of folders.set("total", [...sources.values()]))
    console.log(`  ${folder.padEnd(20)} ${shareThatRan(group)}`);
  writeFileSync(DETAILS, [...sources.values()].map(detailsOf).join(""));
  console.log(`${DETAILS} lists each file, and the functions that never ran.`);
}

function scriptsIn(file: string): readonly Profiler.ScriptCoverage[] {
  try {
    return (JSON.parse(readFileSync(file, "utf8")) as Profiler.TakePreciseCoverageReturnType).result;
  } catch (error) {
    // The process was killed while it wrote the file.
    if (error instanceof SyntaxError) return [];
    throw error;
  }
}

function merge(source: Source, script: Profiler.ScriptCoverage): void {
  const ran = new Uint8Array(source.text.length);
  // V8 lists a range before those inside it, which override it.
  for (const { functionName, ranges } of script.functions) {
    for (const { count, startOffset, endOffset } of ranges) ran.fill(Math.sign(count), startOffset, endOffset);
    if (/^[\w#]/.test(functionName)) source.functions.set(ranges[0]?.startOffset ?? 0, functionName);
  }
  for (let offset = 0; offset < ran.length; offset += 1) if (ran[offset] === 1) source.ran[offset] = 1;
}

function shareThatRan(sources: readonly Source[]): string {
  const lines = sources.flatMap(({ text, ran }) => Array.from(text.matchAll(CODE_LINE), ({ index }) => ran[index]));
  return `${((100 * lines.filter(Boolean).length) / lines.length).toFixed(1)} % of ${lines.length}`;
}

function detailsOf(source: Source): string {
  const { file, text, ran, functions } = source;
  if (!ran.includes(1)) return `${file}: never loaded\n`;
  const missed = [...functions]
    .filter(([offset]) => ran[offset] === 0)
    .sort(([a], [b]) => a - b)
    .map(([offset, name]) => `  ${file}:${text.slice(0, offset).split("\n").length} ${name}\n`);
  return `${file}: ${shareThatRan([source])} lines\n${missed.join("")}`;
}

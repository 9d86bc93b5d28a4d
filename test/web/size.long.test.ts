/** Limits the gzipped size of what a browser loads before the first paint. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { Client } from "../../src/servers/page/client-build.ts";
import { browserProblems, unsupportedInScript, unsupportedInStyles } from "../../scripts/browser-support.ts";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const KB = 1000;

/** Returns `file` and its static imports. */
function loaded(directory: string, file: string, known = new Set<string>()): ReadonlySet<string> {
  if (known.has(file)) return known;
  known.add(file);
  const text = readFileSync(path.join(directory, file), "utf8");
  for (const [, name = ""] of text.matchAll(/(?:from|import)\s*"(?:\.|\/assets)\/([^"]+)"/g))
    loaded(directory, name, known);
  return known;
}

function kilobytes(directory: string, files: Iterable<string>): number {
  const sizes = Array.from(files, (file) => gzipSync(readFileSync(path.join(directory, file)), { level: 9 }).length);
  return sizes.reduce((sum, size) => sum + size, 0) / KB;
}

test("page: script of the first view below 65 kB, with the editor below 250 kB", async (t) => {
  const { directory, script, files } = await new Client(ROOT).files();
  await t.test("it uses nothing that a supported browser lacks", () =>
    assert.deepEqual(browserProblems(directory), []),
  );
  const piece = (name: string): string => {
    const found = files.find((file) => file.startsWith(`${name}-`) && file.endsWith(".js"));
    assert.ok(found !== undefined, `no piece ${name}: ${files.join(" ")}`);
    return found;
  };
  const editor = piece("code-editor");
  const first = new Set([...loaded(directory, script), ...loaded(directory, piece("problem"))]);
  for (const file of loaded(directory, script))
    assert.ok(readFileSync(path.join(directory, file)).length > 0, `${file} is empty, and still costs a request`);
  const grammars = files.filter((file) => file.startsWith("dist-"));
  assert.ok(grammars.length >= 6, "each language's grammar is a piece of its own");
  // The limit applies to every language.
  const larger = grammars.map((grammar) =>
    kilobytes(directory, new Set([...first, ...loaded(directory, editor), ...loaded(directory, grammar)])),
  );
  const [small, large] = [kilobytes(directory, first), Math.max(...larger)];
  t.diagnostic(`first view ${small.toFixed(1)} kB, with the editor and the largest grammar ${large.toFixed(1)} kB`);
  assert.ok(small <= 65, `${small} kB`);
  assert.ok(large <= 250, `${large} kB`);
});

test("page: the browser check finds features that are too new, and accepts old ones", () => {
  const css =
    "a{color:light-dark(#000,#fff);float:inline-end;height:1dvh}@starting-style{a:has(b):popover-open{gap:0}}";
  assert.deepEqual(unsupportedInStyles(css).toSorted(), [
    "float:inline-end",
    "light-dark",
    "popover-open",
    "starting-style",
  ]);
  assert.deepEqual(unsupportedInScript("[...xr(a)]"), []);
  const script = "Promise.withResolvers();Map.groupBy(a);AbortSignal.any([]);a.union(b);a.toSorted();Object.hasOwn(a)";
  assert.deepEqual(unsupportedInScript(script), [
    "Promise.withResolvers",
    "Map.groupBy",
    "AbortSignal.any",
    "withResolvers",
    "groupBy",
    "union",
  ]);
});

import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { AREAS, DEFAULT_SCOPE } from "../../scripts/mutation/areas.ts";
import { areasOfSources } from "../../scripts/mutation/mutants.ts";
import { sourceFiles } from "../../scripts/sources.ts";
import { ROOT } from "../../scripts/testing/costs.ts";

test("mutation: every promise has an area, and the areas name no other promise", () => {
  const headings = readFileSync(path.join(ROOT, "docs/promises.md"), "utf8").match(/(?<=^### ).*/gm);
  assert.deepEqual(new Set(Object.values(AREAS).flatMap(({ promises }) => promises)), new Set(headings));
});

test("mutation: every source in the default scope can be drawn", () => {
  const areas = areasOfSources();
  const sources = sourceFiles(...DEFAULT_SCOPE.map((folder) => `${folder}**/*.ts`));
  assert.deepEqual(
    sources.filter((file) => !areas.has(file)),
    [],
  );
});

/** `a/{b,c}.ts` stands for `a/b.ts` and `a/c.ts`. */
function alternativesOf(pattern) {
  const [group, names] = /\{(.*?)\}/.exec(pattern) ?? [];
  return group ? names.split(",").flatMap((name) => alternativesOf(pattern.replace(group, name))) : [pattern];
}

test("mutation: no source has moved out of its area unnoticed", () => {
  const patterns = Object.values(AREAS).flatMap(({ sources }) => sources.flatMap(alternativesOf));
  assert.deepEqual(
    patterns.filter((pattern) => globSync(pattern, { cwd: ROOT }).length === 0),
    [],
  );
});

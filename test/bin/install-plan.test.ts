import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { installPlan, pythonPlan, toolsPlan } from "../../bin/launch/checkout/install-plan.mjs";

const committed = JSON.parse(readFileSync(new URL("../../package-lock.json", import.meta.url), "utf8"));
const REGISTRY = "https://example.org/npm/";

test("install plan: running needs every dependency and the page's sources, but no checker", () => {
  const { manifest, lock } = installPlan(committed, REGISTRY, false);
  assert.deepEqual(manifest.dependencies, committed.packages[""].dependencies);
  for (const name of ["esbuild", "preact", "pdfjs-dist", "@swc/wasm-typescript"])
    assert.ok(`node_modules/${name}` in lock.packages, name);
  assert.deepEqual(
    Object.keys(lock.packages).filter((key) => /biome|oxlint|\/@?typescript|playwright|canvas/.test(key)),
    [],
  );
});

test("install plan: nothing that is installed refers to a package that is left out", () => {
  for (const withTools of [false, true]) {
    const { packages } = installPlan(committed, REGISTRY, withTools).lock;
    const names = new Set(Object.keys(packages).map((key) => key.split("node_modules/").at(-1)));
    for (const [key, entry] of Object.entries(packages))
      for (const name of Object.keys({
        ...entry.dependencies,
        ...entry.devDependencies,
        ...entry.optionalDependencies,
      }))
        assert.ok(names.has(name), `${key} needs ${name}`);
    assert.equal(names.has("typescript"), withTools);
  }
});

test("install plan: a package gets the registry's URL and keeps its checksum", () => {
  const entry = committed.packages["node_modules/@noble/hashes"];
  assert.deepEqual(installPlan(committed, REGISTRY, false).lock.packages["node_modules/@noble/hashes"], {
    ...entry,
    resolved: `https://example.org/npm/@noble/hashes/-/hashes-${entry.version}.tgz`,
  });
});

test("install plan: the early copy of Python is one package, with the locked checksum", () => {
  const { manifest, lock } = pythonPlan(committed, REGISTRY);
  const { "": _, "node_modules/pyodide": pyodide, ...others } = lock.packages;
  assert.deepEqual([Object.keys(manifest.dependencies), pyodide.dependencies, others], [["pyodide"], {}, {}]);
  assert.equal(pyodide.integrity, committed.packages["node_modules/pyodide"].integrity);
});

test("install plan: the tools are exactly what a checkout that only runs dikast lacks", () => {
  const plans = [
    installPlan(committed, REGISTRY, false),
    toolsPlan(committed, REGISTRY),
    installPlan(committed, REGISTRY, true),
  ];
  const [running, tools, all] = plans.map(({ lock }) => Object.keys(lock.packages).filter((key) => key !== ""));
  assert.deepEqual([...running, ...tools].map(String).toSorted(), all.toSorted());
});

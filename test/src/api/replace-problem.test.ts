/** Replacing a problem from the page runs the terminal's check. */
import assert from "node:assert/strict";
import { globSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { memoryNode } from "../../support/memory-node.ts";

test("replacing a problem: its tests are not generated yet: they are, and the reply has the mistakes", async (t) => {
  const host = await memoryNode(t, "name: Round\nduration: 10m\n");
  const folder = path.join(host.dataDirectory, "source");
  const at = (file) => path.join(folder, "sum", file);
  const replace = async () => await host.call("exchange-tests", { problem: "sum", folder });
  rmSync(at("data"), { recursive: true });
  mkdirSync(at("generators"));
  writeFileSync(at("generators/generators.yaml"), "data: [");
  await assert.rejects(replace(), /generators\.yaml:\d/);

  const data = [1, 2, 3].map((n) => ({ [`case${n}`]: { in: `${n} 0`, ans: `${n}` } }));
  writeFileSync(at("generators/generators.yaml"), JSON.stringify({ data: { secret: { data } } }));
  writeFileSync(at("problem.yaml"), "name: Sum\nlimits:\n  time_limit: 1\n  memroy: 64\n");
  const { judging, mistakes } = await replace();
  assert.match(judging, /^3 tests, 1 s/);
  assert.match(mistakes.map(({ text }) => text).join("\n"), /problem\.yaml.*memroy/);

  for (const file of globSync("data/secret/*case3.*", { cwd: at(".") })) rmSync(at(file));
  const edited = await host.call("exchange-tests", { problem: "sum", folder, keepsTests: true });
  assert.match(edited.judging, /^2 tests/);
});

/** Replacing a problem from the page runs the terminal's check. */
import assert from "node:assert/strict";
import { globSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";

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

test("replacing a problem: after the start: announcements say what changed, and when its rejudging counts", async (t) => {
  const host = await memoryNode(t, "name: Round\nduration: 10m\n");
  const folder = path.join(host.dataDirectory, "source");
  const correct = async (file, text) => {
    writeFileSync(path.join(folder, "sum", file), text);
    await host.call("exchange-tests", { problem: "sum", folder });
  };
  const told = async () => (await host.call("clarifications")).notices.map(({ text }) => text).sort();
  await correct("problem.yaml", "name: Sum\nlimits:\n  time_limit: 3\n");
  const ada = guestNamed("Ada");
  await host.start({ Ada: ada });
  assert.deepEqual(await told(), []);
  await host.judged(await (await host.browserOf(ada)).submit("// @FAKE@ sum\n"));
  await correct("problem.yaml", "name: Sum\nlimits:\n  time_limit: 2\n");
  await correct("data/sample/1.ans", "77\n");
  const corrections = ["The tests were corrected.", "The time limit is now 2 s."];
  assert.deepEqual(await told(), corrections);
  const selection = { problem: "A", submission: null, language: null, verdict: null };
  const { id } = await host.call("order", { wish: { type: "rejudge", selection, reason: "" } });
  await host.until(
    "it is rejudged",
    () => host.node.state.live.ledger.administration.rejudgings.get(id).status === "judged",
    50,
  );
  assert.deepEqual(await told(), corrections);
  await host.call("order", { wish: { type: "rejudge-apply", rejudging: id } });
  assert.deepEqual(await told(), ["All submissions to this problem were rejudged.", ...corrections]);
});

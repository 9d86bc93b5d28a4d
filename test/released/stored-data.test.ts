/** What each released version stored opens with today's commands, and means what it meant then. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import path from "node:path";
import { test } from "node:test";
import { parseInvite } from "../../src/node/config/index.ts";
import { lineOf, run, start } from "../support/command.ts";
import { releasedSample } from "../support/released.ts";

const OFFLINE = ["--json", "--web", "off", "--sandbox", "fake", "--listen", "/ip4/127.0.0.1/tcp/0"];

for (const release of ["85cd43f", "f2bfc31"]) {
  test(`released ${release}: a participant's data directory: the node starts with the same standings`, async () => {
    using sample = releasedSample(release);
    const read = (name: string) => readFileSync(path.join(sample.directory, name), "utf8");
    const ada = ["--data-dir", path.join(sample.directory, "ada")];
    const node = start(["join", ...ada, ...OFFLINE]);
    try {
      await lineOf(node, "ready");
      const exported = await run("export", "--out", path.join(sample.directory, "today.json"), ...ada);
      assert.equal(exported.code, 0, exported.stderr);
      // `frozen` depends on the clock, and the samples were exported while their contests ran.
      const { frozen: _, ...standings } = JSON.parse(read("standings.json"));
      assert.partialDeepStrictEqual(JSON.parse(read("today.json")), standings);
    } finally {
      node.process.kill();
      await node.ended;
    }
    assert.partialDeepStrictEqual(parseInvite(read("contest.invite").trim()), {
      contest: JSON.parse(read("ada/membership.json")).contest,
    });
  });

  test(`released ${release}: a packed contest with its keys: a sage serves it`, async () => {
    using sample = releasedSample(release);
    const [packed, directory] = [path.join(sample.directory, "contest.packed"), path.join(sample.directory, "new")];
    const sage = start(["sage", "--contest", packed, "--data-dir", directory, ...OFFLINE]);
    try {
      await lineOf(sage, "ready");
      const status = await run("status", "--json", "--data-dir", directory);
      assert.match(status.stdout, /"My first contest"/, status.stderr);
    } finally {
      sage.process.kill();
      await sage.ended;
    }
  });
}

test("released f2bfc31: a scenario file: it is still valid", async () => {
  using sample = releasedSample("f2bfc31");
  const checked = await run("sim", "check", path.join(sample.directory, "scenario.yaml"));
  assert.equal(checked.code, 0, checked.stderr);
  assert.match(checked.stdout, /40 runs/);
});

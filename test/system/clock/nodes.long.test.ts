import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { FakeSandbox } from "../../../sandbox/index.ts";
import { contestFolder, SOURCES } from "../../src/host/machine.ts";
import { movableClock } from "../../support/clock.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { LiveNetwork } from "../../support/live-network.ts";
import { settled } from "../../support/settled.ts";

test("clock: real nodes on a clock that the test moves: their contest ends, and later work is practice", async (t) => {
  const clock = movableClock(t);
  const directory = await temporaryDirectory(t);
  const files = { "contest.yaml": "name: Minute\nproblems: [sum]\nduration: 1m\n" };
  const contest = await contestFolder(path.join(directory, "contest"), "Minute", "", files);
  await using opened = new AsyncDisposableStack();
  const options = { directory, contest, participants: 3, clusterSize: 3, sandbox: new FakeSandbox() };
  const network = opened.adopt(await LiveNetwork.start(options), async (started) => await started.stopAll());
  const early = await network.submit("p1", "sum", "python3", SOURCES.WA);

  await clock.pass(network.node("sage").status().endsAt + 1000 - clock.now());
  const late = await network.submit("p2", "sum", "python3", SOURCES.AC);
  await settled(network);
  for (const node of network.parts) assert.partialDeepStrictEqual(node.status(), { phase: "ended", pending: 0 });
  assert.partialDeepStrictEqual(await network.verdict("p1", early), { verdict: "WA", practice: false });
  assert.partialDeepStrictEqual(await network.verdict("p2", late), { verdict: "AC", practice: true });
});

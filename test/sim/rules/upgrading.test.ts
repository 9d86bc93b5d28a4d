/** The short form of proving/upgrades.long.test.ts (administration.md, "Upgrades"). */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hashOfText } from "../../../protocol/model/index.ts";
import { OTHER_SANDBOX, statusOf } from "../../../sessions/index.ts";
import { onSandboxReport } from "../../../sessions/upgrades/switching.ts";
import { RELEASED_PROFILE, upgrade } from "../../../sim/faults/upgrade.ts";
import { loneNode, MEMBERS, SAGES } from "../../sessions/support/lone-node.ts";
import { begin } from "../forks/script.ts";
import { range, verdictOf, wait } from "./liars.ts";

test("upgrading: new machines abstain until they are a majority, and then the contest switches to their sandbox", () => {
  const s = begin({ participants: 6, councilSize: 3, judgeProfile: RELEASED_PROFILE });
  const upgradeAll = (nodes) => {
    for (const node of nodes) {
      upgrade(s.world, { node, downMs: 100 }, (host) => s.contest.stateOf(host));
      wait(s, 1);
    }
    wait(s, 16);
  };
  const judgeSome = () => {
    const ids = range(1, 6).map((node) => s.submit(node));
    wait(s, 20);
    assert.deepEqual(new Set(ids.map((id) => verdictOf(s, id))), new Set(["AC"]));
  };
  const statusAt = (node) => statusOf(s.state(node)).upgrade;

  upgradeAll([0, 1, 2, 3]);
  const waiting = { languages: ["cpp"], isJudging: false, needs: "most" };
  assert.deepEqual(statusAt(0), { ...waiting, isJudging: true, machines: { upgraded: 3, all: 6 } });
  assert.deepEqual([statusAt(1), statusAt(4)], [waiting, undefined]);
  judgeSome();
  const abstaining = s.notices.filter(({ reason }) => reason === OTHER_SANDBOX).map(({ seenBy }) => seenBy);
  assert.ok(abstaining.length > 0 && abstaining.every((node) => node <= 3), abstaining.join());

  upgradeAll([4]);
  assert.deepEqual(range(0, 4).map(statusAt), Array(5).fill(undefined));
  judgeSome();
  assert.deepEqual([...s.ledger().excluded], []);
});

test("upgrading: a sage takes a machine's report only if it is fresh, and at most twice in an interval", () => {
  const { m, live } = loneNode(SAGES[0]);
  const report = (ageMs) =>
    onSandboxReport(m, live, { judgeProfile: hashOfText(""), at: m.now - ageMs }, MEMBERS[0].id).code;
  assert.deepEqual([15_001, -15_001, 15_000].map(report), ["not-now", "not-now", "ok"]);
  m.now += 2499;
  assert.equal(report(0), "too-fast");
  m.now += 1;
  assert.equal(report(0), "ok");
});

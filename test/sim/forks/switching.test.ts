import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeBody, encodeBody, STORED } from "../../../protocol/model/index.ts";
import { begin } from "./script.ts";

const timing = { heartbeatMs: 1000, suspectMs: 3000, deadMs: 7500, recoveryMs: 20_000 };

test("switching: one stored group has blocks from both sides of the fork: the node follows the winner at once", () => {
  const s = begin({ timing });
  const fork = s.state().live.chain.committed.head.index + 1;
  s.cutUntil(90);
  s.until(70);
  s.submit(s.far[0]);
  s.until(85);
  const { disk } = s.world.hosts[0];
  const [common, own] = disk.range(STORED.log + String(fork - 1).padStart(10, "0"), `${STORED.log}~`, 2, 1e6);
  const [first, second] = [common, own].map(({ value }) => decodeBody("committed", value));
  const value = encodeBody("committed", { ...second, blocks: [...first.blocks, ...second.blocks] });
  disk.write([{ key: common.key }, { key: own.key, value }]);
  disk.sync(1);
  const heads = [];
  s.world.observers.push({
    stepped({ index }, _event, effects) {
      if (index === 0 && effects.some(({ notice }) => notice?.type === "log-replaced"))
        heads.push(s.state().live.chain.committed.head.index);
    },
  });
  s.until(130);
  assert.equal(heads.length, 1);
  assert.ok(heads[0] >= fork, `its log ends at block ${heads[0]}, and the fork is at ${fork}`);
});

test("switching: a leader outside the council never meets the losing branch: that branch's council returns", () => {
  let s;
  for (let seed = 1; s === undefined || s.far.includes(s.leader()); seed += 1)
    s = begin({ seed, councilSize: 3, timing });
  const leader = s.leader();
  s.world.hosts[leader].interceptors = [
    { inbound: (event) => (event.message?.kind === "log-range" ? undefined : event) },
  ];
  s.cutUntil(90, [...s.far, leader]);
  s.until(80);
  s.submit(leader);
  s.until(150);
  s.assertRepaired();
  assert.deepEqual([...s.ledger().attendance.absent.keys()], []);
});

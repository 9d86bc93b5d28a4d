/** Who can confirm the log after a change of the organizer's machines. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { doubtsAbout } from "../../sessions/guard/doubts.ts";
import { openGaps } from "../../sessions/guard/gaps.ts";
import { checkWitnesses } from "../../sessions/guard/restored.ts";
import { newGuard } from "../../sessions/guard/state.ts";
import { ROOMS } from "../sim/forks/rooms.ts";
import { begin } from "../sim/forks/script.ts";

const s = begin({ ...ROOMS, participants: 4 });
const { live, now, joining } = s.state();
const { head } = live.chain.committed;
const IDS = { self: s.id(0), standby: s.id(1), a: s.id(2), b: s.id(3), c: s.id(4), d: s.id(5), gone: "gone" };

const ok = { askedAt: now, head, unlogged: "nothing", followsSince: now };
const ahead = { ...ok, head: { ...head, index: head.index + 1 } };
const unsure = { ...ok, followsSince: null };
const newcomer = { ...ok, followsSince: now + 1 };
const commands = { ...ok, unlogged: "commands" };
const submissions = { ...ok, unlogged: "submissions" };

function laptopWith(reports, ...changes) {
  const m = { ...s.state(), guard: newGuard(), effects: [] };
  joining.seats.changes.splice(0, Infinity, ...changes);
  for (const [name, report] of Object.entries(reports)) m.guard.reports.set(IDS[name], report);
  return m;
}

for (const [type, situation, reports, isClosed, guests = []] of [
  ["standby", "another machine agrees", { standby: ok }, true],
  ["standby", "that machine is in doubt itself", { standby: unsure }, false],
  ["standby", "most members agree", { a: ok, b: ok, c: ok }, true],
  ["takeover", "a standby agrees", { standby: ok }, false],
  ["takeover", "the replaced machine agrees", { gone: ok }, true],
  ["takeover", "it has unlogged commands", { gone: commands }, false],
  ["takeover", "it has more blocks", { gone: ahead }, false],
  ["takeover", "half of the members agree", { a: ok, b: ok }, false],
  ["takeover", "most of them agree", { a: ok, b: ok, c: submissions }, true],
  ["takeover", "most agree, but two of them are new", { a: ok, b: newcomer, c: newcomer }, false],
  ["takeover", "most agree, and one has more blocks", { a: ok, b: ok, c: ok, d: ahead }, true],
  ["removal", "the removed machine has nothing to add", { gone: ok }, true, ["guest"]],
  ["removal", "it has submissions", { gone: submissions }, false],
  ["removal", "it has more blocks", { gone: ahead }, false],
  ["removal", "one member is missing", { a: ok, b: ok, c: ok }, false],
  ["removal", "all members agree", { a: ok, b: ok, c: ok, d: ok }, true],
  ["removal", "all members agree, but there are browsers", { a: ok, b: ok, c: ok, d: ok }, false, ["guest"]],
] as const) {
  test(`witnesses: ${type}: ${situation}: the log is ${isClosed ? "confirmed" : "unconfirmed"}`, () => {
    const m = laptopWith(reports, { type, node: type === "standby" ? IDS.self : IDS.gone, at: now });
    const maps = { ...live.ledger.maps, guests: new Map(guests.map((id) => [id, { id }])) };
    checkWitnesses(m, { ...live, ledger: { ...live.ledger, maps } });
    assert.equal(openGaps(m).length, isClosed ? 0 : 1);
  });
}

for (const [situation, report, beforeUnfreezing, beforeFinalizing] of [
  ["agrees", ok, "", ""],
  ["answered an earlier request", { ...ok, askedAt: now - 10_001 }, "silent", "silent"],
  ["answered before the clock was set back", { ...ok, askedAt: now + 1 }, "silent", "silent"],
  ["has more blocks", ahead, "ahead", "ahead"],
  ["has unlogged commands", commands, "ahead", "ahead"],
  ["has unlogged submissions", submissions, "", "ahead"],
] as const) {
  test(`guard: the standby ${situation}: only the steps that it concerns wait`, () => {
    const m = laptopWith({ standby: report });
    const doubts = (step) =>
      doubtsAbout(m, live, step, now - 10_000)
        .map(({ type }) => type)
        .join();
    assert.deepEqual(["final-tests", "unfreeze", "finalize", "publish-keys"].map(doubts), [
      beforeUnfreezing,
      beforeUnfreezing,
      beforeFinalizing,
      beforeFinalizing,
    ]);
  });
}

/** Each row of the table of forks, at its boundaries and against the rows below it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { chooseBranch } from "../../../protocol/ledger/fork-choice.ts";
import { ledgerRulebookOf } from "../../../protocol/ledger/legacy/rulebook.ts";

const contestOf = (manifest) => ({ manifest, rulebook: ledgerRulebookOf(manifest) });

const manifest = { protocol: 6, sessionMs: 20_000 };
const WINDOW = 100_000;

const branch = (hash, fields) => ({ head: { index: 5, term: 1, hash }, times: [0], recoveries: [], ...fields });
const takeover = (fields = {}) => ({
  recoveries: [{ attempt: 1, at: 10, overrules: false, living: ["a"], ...fields }],
});
const replacement = (fields = {}) => ({ replacement: { attempt: 1, at: 10, ...fields } });
const final = (finalizedReceipts) => ({ finality: 2, finalizedReceipts });
const replaced = { isSuperseded: true };
const long = { times: [5, WINDOW + 6] };
const end = (term, index) => ({ head: { index, term, hash: "c" } });

/** The row, the situation, the winner and the loser. */
const ROWS = [
  [1, "a removed machine has finalized", replaced, { ...replaced, isUnauthorized: true, ...final(9) }],
  [
    1,
    "a machine in charge has finalized after a removed one's command",
    { ...replaced, isUnauthorized: true, ...final(0), wasFinalizedInCharge: true },
    { receipts: 4 },
  ],
  [2, "a replaced laptop ran on", { isMisdated: true }, replaced],
  [2, "it finalized as much as its successor has", { ...replaced, ...final(3) }, { receipts: 3 }],
  [2, "it finalized less", { receipts: 4 }, { ...replaced, ...final(3) }],
  [2, "it finalized before it was replaced", { ...replaced, ...final(0), wasFinalizedInCharge: true }, { receipts: 4 }],
  [2, "both machines were replaced", { ...replaced, ...takeover() }, replaced],
  [3, "one is final", { finality: 1, isMisdated: true }, takeover()],
  [3, "one was finalized after the fork", final(0), { finality: 1, finalizedReceipts: 5 }],
  [4, "both are final", { ...final(2), isMisdated: true }, final(1)],
  [5, "one is dated in the future", {}, { isMisdated: true, ...takeover() }],
  [6, "a higher attempt", takeover({ attempt: 2 }), takeover({ at: 20 })],
  [6, "a later takeover", takeover({ at: 20 }), takeover({ living: ["b"] })],
  [6, "two rooms at the same moment", takeover({ living: ["b"] }), takeover()],
  [6, "the same takeover", { ...takeover(), ...long }, takeover()],
  [6, "a second takeover", { recoveries: [{ attempt: 1 }, { attempt: 3 }] }, takeover({ attempt: 2 })],
  [7, "the council lived on", { times: [0, 11] }, takeover()],
  [7, "its block came at the end of the window", { times: [WINDOW + 10] }, takeover()],
  [7, "it was silent for the whole window", takeover(), { times: [10, WINDOW + 11] }],
  [7, "it was overruled", takeover({ overrules: true }), { times: [11] }],
  [7, "it came back long ago", { ...takeover(), ...long, councilBackAt: 5 }, { times: [11] }],
  [7, "it came back lately", { times: [11] }, { ...takeover(), ...long, councilBackAt: 6 }],
  [8, "the council had stopped", replacement(), { times: [10] }],
  [8, "it had not", { times: [0, 11] }, replacement()],
  [8, "a higher attempt", replacement({ attempt: 2 }), replacement()],
  [8, "the members name an old block", long, replacement({ at: 2 * WINDOW })],
  [8, "they name a recent one", replacement({ at: 2 * WINDOW }), { times: [5, WINDOW + 5] }],
  [9, "one has grown for long", long, end(2, 9)],
  [10, "a higher term", end(2, 4), { times: [5, WINDOW + 5] }],
  [10, "more blocks", end(1, 6), {}],
] as const;

for (const [row, situation, winning, losing] of ROWS) {
  test(`fork table: row ${row}: ${situation}: both sides choose the same branch`, () => {
    // The last row would favor the loser.
    const [winner, loser] = [branch("b", winning), branch("a", losing)];
    assert.deepEqual(
      [chooseBranch(contestOf(manifest), winner, loser), chooseBranch(contestOf(manifest), loser, winner)],
      ["ours", "theirs"],
    );
  });
}

const formerSage = { isRunByFormerSage: true };
const finalized = { wasFinalizedInCharge: true };

for (const [situation, winning, losing] of [
  ["one is dated in the future, although it is final", formerSage, { isMisdated: true, ...finalized }],
  ["one is final", { ...finalized, ...formerSage }, takeover()],
  ["a removed machine runs one, and has finalized it", {}, { ...formerSage, ...takeover(), ...final(9) }],
  ["one has logged a removed machine's command", { ...replaced, isUnauthorized: true, times: [0, 11] }, takeover()],
  ["both are final", { ...finalized, ...takeover() }, { ...finalized, ...final(9) }],
] as const) {
  test(`fork table: protocol 7: ${situation}: both sides choose the same branch`, () => {
    const [winner, loser] = [branch("b", winning), branch("a", losing)];
    const newest = { ...manifest, protocol: 7 };
    assert.deepEqual(
      [chooseBranch(contestOf(newest), winner, loser), chooseBranch(contestOf(newest), loser, winner)],
      ["ours", "theirs"],
    );
  });
}

test("fork table: nothing else differs, or only a takeover's time before protocol 5: the lower hash wins", () => {
  const [low, high] = [branch("a", takeover()), branch("b", takeover({ at: 20 }))];
  const older = { ...manifest, protocol: 4 };
  assert.deepEqual(
    [chooseBranch(contestOf(older), low, high), chooseBranch(contestOf(older), high, low)],
    ["ours", "theirs"],
  );
});

test("fork table: an old council invents a branch: a node keeps what it has followed for long", () => {
  assert.equal(chooseBranch(contestOf(manifest), branch("b", long), branch("a", long)), "ours");
  const members = branch("b", { ...replacement({ councilBackAt: 5 }), ...long });
  assert.equal(chooseBranch(contestOf(manifest), members, branch("a", { times: [11] })), "ours");
});

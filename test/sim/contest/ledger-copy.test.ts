import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { ContestWorld, drawScenario, idealKeys } from "../../../sim/index.ts";
import { copyOfLedger } from "../../../sim/contest/ledger-copy.ts";
import { applyBlock } from "../../../protocol/ledger/fold.ts";
import { parseBlocks } from "../../../protocol/ledger/linked-block.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { codec, committed, LOG_RANGE_BYTES_MAX, STORED } from "../../../protocol/model/index.ts";

/** Contests in which verdicts are disputed, panels review them and members are excluded. */
const SEEDS = [51_626];

describe("simulator: a ledger's copy", () => {
  for (const seed of SEEDS) {
    it(`seed ${seed}: continues as the original does, and leaves it alone`, () => {
      const scenario = drawScenario(seed);
      const contest = new ContestWorld(scenario, idealKeys(scenario.seed), true);
      contest.begin();
      const host = contest.world.hosts.find(({ index }) => scenario.liars[index] === undefined);
      assert.ok(host !== undefined);
      const ledgerOf = (): Ledger | undefined => contest.stateOf(host)?.live?.ledger;
      let folded = 0;
      for (let second = 10; second < Math.min(60, scenario.durationMs / 1000); second += 10) {
        const ledger = ledgerOf();
        const from = contest.stateOf(host)?.live?.chain.committed.head.index ?? -1;
        const copy = ledger && copyOfLedger(ledger).ledger;
        if (copy !== undefined) assert.deepEqual(plain(copy), plain(ledger));
        contest.world.runUntil(second * 1e6);
        if (copy === undefined || ledgerOf() !== ledger) continue;
        const verifier = contest.stateOf(host)?.live?.rules.verifier;
        assert.ok(verifier !== undefined);
        let next = from + 1;
        for (const { value } of host.disk.range(STORED.log, `${STORED.log}~`, 1e6, 1e9)) {
          for (const { block } of parseBlocks(codec.decode(committed, value, LOG_RANGE_BYTES_MAX)?.blocks ?? []) ??
            []) {
            if (block.index !== next) continue;
            applyBlock(copy, block, verifier);
            [next, folded] = [next + 1, folded + 1];
          }
        }
        // The last blocks may still be on their way to the disk.
        if (next === (contest.stateOf(host)?.live?.chain.committed.head.index ?? 0) + 1)
          assert.deepEqual(plain(copy), plain(ledger));
      }
      assert.ok(folded > 10, `${folded} blocks`);
    });
  }
});

/** Without what is made again when it is asked for, and what cannot be compared. */
function plain(ledger: Ledger | undefined): unknown {
  if (ledger === undefined) return undefined;
  const { scheduler, standings, disputes } = ledger;
  const { heard, unchecked } = disputes;
  const decisions = [...ledger.submissions.values()].map(({ verdict }) => verdict && disputes.decided.get(verdict));
  return {
    ...ledger,
    scheduler: { ...scheduler, byLanguage: undefined },
    standings: { ...standings, shown: undefined },
    disputes: { ...disputes, decided: undefined, decisions, heard, unchecked },
  };
}

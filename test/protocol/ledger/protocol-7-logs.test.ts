/** Logs of protocol 7 with disputes, solvers, outages and forks, from `test/released/record-simulated.ts`. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import { applyBlock } from "../../../protocol/ledger/fold.ts";
import { PROTOCOL } from "../../../protocol/model/index.ts";
import { readerAt, recordedIn, SIMULATED } from "../../released/simulated.ts";

const { audited, readingOf } = await readerAt(path.resolve(import.meta.dirname, "../../.."));

/** Folds the block with which today's first leader would begin. */
function upgrade({ ledger, chain, rules }) {
  const { head, at } = chain.committed;
  const entries = [{ type: "term", certificate: ledger.central, council: ledger.council, protocol: PROTOCOL }];
  applyBlock(ledger, { index: head.index + 1, term: head.term + 1, previous: head.hash, at, entries }, rules.verifier);
}

function finalPartOf({ board, boardHash, finalized, unfinished, isOutdated, differences, submissions }) {
  const work = submissions.map(({ id, at, counts, verdict, ruling }) => ({ id, at, counts, verdict, ruling }));
  return { board, boardHash, finalized, unfinished, isOutdated, differences, work };
}

for (const log of recordedIn(SIMULATED)) {
  test(`protocol 7 log: ${log.kind} ${log.seed}: the audit reads what it read in 0.11.0`, () => {
    assert.deepEqual(readingOf(audited(log)), log.expected);
  });

  if (log.expected.finalized !== null)
    test(`protocol 7 log: ${log.kind} ${log.seed}: today's rules change nothing that was finalized`, () => {
      const audit = audited(log);
      upgrade(audit);
      assert.equal(audit.ledger.protocol, PROTOCOL);
      assert.deepEqual(finalPartOf(readingOf(audit)), finalPartOf(log.expected));
    });
}

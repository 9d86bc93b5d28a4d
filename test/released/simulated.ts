/** What a checkout reads from a simulated log. The recorder loads a release's modules, and the tests load today's. */
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";

export const SIMULATED = path.resolve(import.meta.dirname, "../fixtures/released/2379cfc.simulated.json.br");

export function toJson(value) {
  return JSON.stringify(value, function (key, each) {
    return this[key] instanceof Uint8Array ? { base64: Buffer.from(this[key]).toString("base64") } : each;
  });
}

export function record(file, value) {
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };
  writeFileSync(file, brotliCompressSync(toJson(value), { params }));
}

export function recordedIn(file) {
  return JSON.parse(String(brotliDecompressSync(readFileSync(file))), (_key, value) =>
    value?.base64 === undefined ? value : Uint8Array.from(Buffer.from(value.base64, "base64")),
  );
}

export async function readerAt(checkout) {
  const load = async (file) => await import(pathToFileURL(path.resolve(checkout, file)).href);
  const { codec, committed, LOG_RANGE_BYTES_MAX } = await load("protocol/model/index.ts");
  const { auditCommitted, auditedContest } = await load("protocol/ledger/audit.ts");
  const { genesisOf } = await load("protocol/ledger/genesis.ts");
  const { compareResults } = await load("protocol/ledger/comparison/compare.ts");
  const { hasLateFacts } = await load("protocol/ledger/facts/finalizing.ts");
  const { idealKeys } = await load("sim/crypto/ideal.ts");

  function audited({ seed, signers, basis, groups }) {
    // An ideal verifier knows only the signers that were asked for.
    const keys = idealKeys(seed);
    for (const signer of signers) keys.signer(signer);
    const genesis = genesisOf(basis, keys.verifier, () => genesis.ledger.administration.seats);
    const audit = { ...genesis, voids: new Map(), entries: new Map(), termBeganAt: 0, terms: 0 };
    for (const group of groups) {
      const error = auditCommitted(audit, codec.decode(committed, group, LOG_RANGE_BYTES_MAX));
      if (error !== undefined) return { ...audit, error };
    }
    return audit;
  }

  function readingOf(audit) {
    const { board, boardHash, finalized, unfinished, excluded, disputes, timeline } = auditedContest(audit);
    const submissions = [...audit.ledger.submissions.values()].map((each) => {
      const time = audit.ledger.facts.result.outcomes.get(each.id)?.time;
      return {
        id: each.id,
        at: each.at,
        time: time && [time.at, time.source === "vouched" ? "outage" : time.source],
        phase: each.phase,
        counts: [each.practice, each.dismissed, each.heldOut],
        judges: each.assignments.map(({ cluster, jury, members }) => [cluster, jury ?? members, jury !== null]),
        verdict: each.verdict && [
          each.verdict.statement.verdict,
          each.verdict.statement.scoreMicros,
          each.verdict.voters,
        ],
        confirmedBy: each.confirmation?.by,
        ruling: each.override?.verdict,
      };
    });
    const reading = {
      error: audit.error,
      entries: Object.fromEntries(audit.entries),
      voids: Object.fromEntries(audit.voids),
      submissions,
      disputes: disputes.map(({ submission, outcome }) => [submission, outcome]),
      excluded,
      outages: audit.ledger.facts.result.outages.size,
      timeline,
      // A later release may count more kinds of unfinished work, but must find none of those here.
      unfinished: Object.entries(unfinished).filter(([, count]) => count > 0 || count?.length > 0),
      finalized: finalized && [finalized.at, finalized.board],
      isOutdated: hasLateFacts(audit.ledger),
      differences: compareResults(audit.ledger).differences.map(({ type, basis }) => [type, basis]),
      board,
      boardHash,
    };
    return JSON.parse(toJson(reading));
  }

  return { audited, readingOf };
}

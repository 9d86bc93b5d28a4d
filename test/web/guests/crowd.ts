/** Fills a room's ledgers with teams and judged submissions, far faster than judging them would. */
import { setTeams, type Team } from "../../../protocol/contest/index.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { type LedgerSubmission, type LedgerVerdict, rescore } from "../../../protocol/ledger/submission.ts";
import { hashOfText, type Instant, type NodeId } from "../../../protocol/model/index.ts";
import { fastSigner } from "../../../src/node/identity/index.ts";

export function crowdOf(count: number): readonly Team[] {
  return Array.from({ length: count }, (_, index) => ({
    id: fastSigner(Buffer.from(hashOfText(`team ${index}`), "hex")).id,
    displayName: `Team ${String(index).padStart(5, "0")}`,
    category: index % 2 === 0 ? "Even" : "Odd",
  }));
}

/** Copies the first submission, which must have its verdict, until the ledger has `count` of them. */
export function fill(ledger: Ledger, teams: readonly Team[], count: number): void {
  const { standings, submissions } = ledger;
  setTeams(standings, [...standings.teams.values(), ...teams]);
  const real = submissions.values().next().value as LedgerSubmission & { verdict: LedgerVerdict };
  for (let index = submissions.size; index < count; index += 1) {
    const id = hashOfText(`${index}`);
    const verdict = { ...real.verdict, statement: { ...real.verdict.statement, submission: id } };
    const submitter = teams[index % teams.length]?.id as NodeId;
    const copy = { ...real, id, index, submitter, at: (real.at + 1) as Instant, verdict };
    submissions.set(id, copy);
    ledger.verdicts.push(verdict);
    rescore(standings, copy);
  }
  ledger.receipts = count;
}

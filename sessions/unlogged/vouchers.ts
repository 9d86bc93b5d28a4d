/** A sage merges the vouchers that guests' browsers have returned (protocol.md §5, "Unlogged facts"). */
import { missingFacts } from "../../protocol/ledger/legacy/merge/facts.ts";
import { ADMISSION_KIND, later, requestIdOf } from "../../protocol/model/index.ts";
import type { Fact } from "../../protocol/model/messages/merge.ts";
import { signed } from "../effects.ts";
import { lacks } from "../guests/vouchers.ts";
import type { Live, Machine } from "../state.ts";
import type { DeliveryRule } from "./rule.ts";
import { dropFact, keepFact, unloggedOf } from "./set.ts";
import type { ReturnedVoucher } from "./state.ts";
import type { FactBook } from "../../protocol/ledger/facts/state.ts";
import { startIn } from "../../protocol/result/reading.ts";
import { readSource } from "../log/lost-branch.ts";
import { signItems } from "../stamps/signing.ts";
import { stamp } from "../stamps/stamping.ts";
import { nextMergePart, signMerge } from "../log/legacy/merging.ts";

/** A whole class reconnects at once, and what it returns within this time shares one merge. */
export const GATHER_MS = 1000;

export const VOUCHER_RULE: DeliveryRule = { statusOf: () => "due", offer: mergeAll, waitMs: () => GATHER_MS };

/** The merge is an unlogged fact too, and is stored before the vouchers are deleted. */
function mergeAll(m: Machine, live: Live): void {
  const { ledger, catchUp, chain } = live;
  const waiting = unloggedOf(m, "receipt");
  // Other nodes may still have the log, and an earlier merge may have the same facts.
  const isBehind = m.repair !== null || catchUp.target > chain.committed.head.index;
  if (isBehind || nextMergePart(m) !== undefined) {
    for (const fact of waiting) fact.retryAt = later(m.now, GATHER_MS);
    return;
  }
  const facts = lackedFacts(
    m,
    live,
    waiting.flatMap(({ returned }) => returned ?? []),
  );
  if (ledger.facts !== null) {
    takeReturned(m, live, ledger.facts, facts);
  } else if (facts.length > 0) {
    const earliest = Math.min(...facts.map(({ at }) => at));
    const fork = ledger.history.times.findLastIndex((at) => at <= earliest) + 1;
    for (const part of signMerge(m, fork, facts, null)) keepFact(m, part, { isAutomatic: true });
  }
  for (const { message } of waiting) dropFact(m, requestIdOf(message));
}

/** From protocol 7 on a voucher is as good as a stamp, so this sage repeats it and delivers the submission itself. */
function takeReturned(m: Machine, live: Live, book: FactBook, facts: readonly Fact[]): void {
  for (const fact of facts) {
    if (fact.type === "receipt") {
      const { submission: id, submitter: team, problem, at, login, practice } = fact;
      stamp(m, book, { type: "submission", id, team, problem, signedAt: at, login }, { at, isOpen: practice !== true });
      readSource(m, id);
      continue;
    }
    const start = startIn(fact.message);
    if (start !== undefined) stamp(m, book, start, { at: fact.at, isOpen: true });
    keepFact(m, fact.message, { isAutomatic: true });
  }
  signItems(m, live);
}

function timeOf({ voucher }: ReturnedVoucher): number {
  return voucher.submission?.at ?? voucher.at;
}

/** Each guest's admission and start come before its submissions, and those are in their original order. */
function lackedFacts(m: Machine, { ledger, basis }: Live, all: readonly ReturnedVoucher[]): readonly Fact[] {
  // With a backup from before the start, the contest has started a second time.
  const inContest = (at: number): number => Math.max(at, basis.startsAt);
  const capabilities = { languages: [], judgeProfile: basis.manifest.judgeProfile, slots: 0 };
  const facts = new Map<string, Fact>();
  for (const returned of all.toSorted((a, b) => timeOf(a) - timeOf(b))) {
    const { guest, displayName, startedAt, submission } = returned.voucher;
    const at = inContest(timeOf(returned));
    if (!ledger.maps.guests.has(guest) && !facts.has(guest)) {
      const admission = { node: guest, at, displayName, role: "guest", capabilities, region: "" } as const;
      facts.set(guest, { type: "signed", at, message: signed(m, ADMISSION_KIND, admission) });
    }
    if (startedAt !== null && returned.start !== undefined)
      facts.set(`${guest}/start`, { type: "signed", at: inContest(startedAt), message: returned.start });
    if (submission !== null && !facts.has(submission.submission))
      facts.set(submission.submission, { ...submission, at, council: [m.self] });
  }
  return [...facts.values()].filter((fact) =>
    fact.type === "receipt" ? lacks(ledger, fact.submission, fact.at) : missingFacts(ledger, [fact]).length > 0,
  );
}

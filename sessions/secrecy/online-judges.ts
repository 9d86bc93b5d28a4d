/** The trusted judges that have reported to this node lately. */
import { isTrustedJudge } from "../../protocol/ledger/secrecy/judges.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import type { Live, Machine } from "../state.ts";
import type { JudgeReport } from "./state.ts";
import { canJudgeIn } from "../../protocol/model/language-table.ts";

/** A judge is offline after this many `deadMs` without a report. Its machine is busy, so it gets more time. */
const OFFLINE_AFTER = 2;

export type Judge = readonly [id: NodeId, report: JudgeReport];

export function onlineJudges(m: Machine, { ledger }: Live): readonly Judge[] {
  return [...m.secrets.judges].filter(
    ([node, { at }]) => m.now - at <= OFFLINE_AFTER * m.timing.deadMs && isTrustedJudge(ledger, node),
  );
}

type Judged = Pick<LedgerSubmission, "submitter" | "language" | "problem">;

export function canJudge([node, { languages, locked }]: Judge, { submitter, language, problem }: Judged): boolean {
  return node !== submitter && canJudgeIn(languages, language) && !locked.includes(problem);
}

/** At the leader: whether a trusted judge that could take this submission is online. */
export function hasJudgeFor(m: Machine, live: Live, submission: Judged): boolean {
  return onlineJudges(m, live).some((judge) => canJudge(judge, submission));
}

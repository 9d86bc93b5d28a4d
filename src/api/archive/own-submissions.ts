/** What the person who opens an archive submitted in its contest. */
import type { SubmissionView } from "../../../sessions/index.ts";
import { judged } from "../../../protocol/ledger/submission.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { ArchivedContest } from "./archived-contest.ts";

/** Newest first. They are shown as `shownAs`'s, which is the id that the archive's page has. */
export function submissionsIn(contest: ArchivedContest, own: NodeId, shownAs: NodeId): readonly SubmissionView[] {
  const logged = [...contest.ledger.submissions.values()].filter(({ submitter }) => submitter === own);
  return logged.toReversed().map((each) => {
    const { verdict = null, scoreMicros = null } = judged(each);
    const statement = verdict === null ? undefined : each.verdict?.statement;
    return {
      submission: each.id,
      phase: verdict === null ? "accepted" : "settled",
      submitter: shownAs,
      problem: each.problem,
      language: each.language,
      sentAt: each.at,
      receivedAt: each.at,
      settledAt: each.verdict?.at ?? null,
      practice: each.practice,
      // An archive's page has no network that could show a proof or hear a dispute.
      local: true,
      rejudging: false,
      cluster: null,
      attempt: each.assignments.length,
      progress: null,
      verdict,
      scoreMicros,
      costMax: statement?.costMax ?? null,
      memoryBytesMax: statement?.memoryBytesMax ?? null,
      testsDone: statement?.testsDone ?? null,
      digest: statement?.digest ?? null,
      voters: [],
      tests: null,
      compileLog: null,
      refusal: null,
    };
  });
}

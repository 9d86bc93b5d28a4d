/** An archive as the record of a contest, in the form that other judges' files are read into. */
import { Readable } from "node:stream";
import { type RecordedContest, recordedContest, StandingsError } from "../../problems/standings/index.ts";
import { rankedTogether } from "../../protocol/contest/index.ts";
import { isConcealed } from "../../protocol/model/sealed-verdict.ts";
import type { Verdict } from "../../protocol/model/index.ts";
import type { AuditedSubmission } from "../../sessions/index.ts";
import { fastVerifier } from "../node/identity/index.ts";
import { type AuditedArchive, auditArchive, auditDirectory } from "./audit.ts";

/** Only an audit can say what the log means. @throws StandingsError if the archive fails it */
export async function standingsOfArchive(bytes: Uint8Array): Promise<RecordedContest> {
  const { directory, cleanUp } = await auditDirectory();
  try {
    const result = await auditArchive(Readable.from([bytes]), { verifier: fastVerifier, directory });
    if (!result.ok) throw new StandingsError(result.fault.reason);
    return contestOf(result.audited);
  } finally {
    await cleanUp();
  }
}

function contestOf({ manifest, log }: AuditedArchive): RecordedContest {
  const { problems } = log.board;
  const rows = rankedTogether(log.board, log.board.rows);
  const teamOf = new Map(rows.map(({ team }, index) => [team, index]));
  const problemOf = new Map(problems.map(({ id }, index) => [id, index]));
  const submissions = log.submissions.flatMap((submission) => {
    const [team, problem] = [teamOf.get(submission.submitter), problemOf.get(submission.problem)];
    if (team === undefined || problem === undefined || submission.practice) return [];
    const verdict = verdictOf(submission);
    const costsPenalty = verdict === "CE" ? manifest.rules.compileErrorPenalty : verdict !== null && verdict !== "AC";
    return [{ ms: submission.elapsedMs, team, problem, verdict, costsPenalty }];
  });
  const unscored = log.submissions.length - submissions.length;
  return recordedContest({
    format: "archive",
    name: manifest.name,
    // The jury may have extended the contest, or given a team extra time.
    durationMs: submissions.reduce((endMs, { ms }) => Math.max(endMs, ms + 1), manifest.durationMs),
    problems: problems.map(({ id, label, name }) => ({ id, label, name })),
    teams: rows.map(({ team, displayName, unofficial, rank }) => ({
      id: team,
      name: displayName,
      isOfficial: !unofficial,
      ...(rank > 0 && { rank }),
    })),
    submissions,
    untimed: [],
    notes:
      unscored > 0 ? [`Submissions that are not on the scoreboard, such as practice, are left out: ${unscored}.`] : [],
  });
}

function verdictOf({ override, statement }: AuditedSubmission): Verdict | null {
  if (override !== undefined) return override.verdict;
  return statement === null || isConcealed(statement) || statement.verdict === "JE" ? null : statement.verdict;
}

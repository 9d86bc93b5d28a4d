/**
 * Checks a new submission before it enters the outbox, so that its author learns at once if the contest would refuse
 * it. The submitter is this node, or a guest that it hosts. The leader checks the submission again when it arrives.
 *
 * `m` is this node's whole state, and `live` is the part that exists once the member list is known.
 */
import {
  COMPANIONS_MAX,
  FILENAME,
  hasDistinctNames,
  type NodeId,
  sourceBytesOf,
  sourceFilesOf,
} from "../../protocol/model/index.ts";
import type { ErrorDetails } from "../../protocol/model/error-details.ts";
import { isOverFor, isPaused } from "../../protocol/contest/index.ts";
import { mustStartFirst } from "../../protocol/ledger/administration/windows.ts";
import type { CommandFailure, ParticipantCommand } from "../commands.ts";
import type { Live, Machine } from "../state.ts";
import { takesPart } from "../../protocol/ledger/clusters/history.ts";
import { countOf } from "../../protocol/ledger/scheduling/limits.ts";
import { sentBytesMax } from "../../protocol/model/secrecy.ts";
import { LANGUAGE_NAMES } from "../../protocol/model/language-table.ts";
import { awaitsOwnAdmission } from "../joining/late-joiner.ts";

/** The maximum number of own submissions without a verdict. */
const OUTBOX_MAX = 256;
const FILENAME_LENGTH_MAX = 100;

export interface Failure {
  readonly code: CommandFailure;
  readonly reason: string;
  readonly details?: ErrorDetails;
}

export function fail(code: CommandFailure, reason: string, details?: ErrorDetails): Failure {
  return { code, reason, ...(details && { details }) };
}

type Program = Pick<
  Extract<ParticipantCommand, { readonly type: "submit" }>,
  "problem" | "language" | "filename" | "source" | "companions"
>;

/** Why the contest would not accept this program from this submitter now, or undefined if it would. */
export function validateNewSubmission(
  m: Machine,
  live: Live,
  command: Program,
  submitter: NodeId,
): Failure | undefined {
  const { manifest } = live.basis;

  // The submitter must be allowed to submit now. A late joiner may do so while its admission waits for the log.
  if (m.now < live.basis.startsAt) return fail("not-started", "the contest has not started");
  const isJoining = submitter === m.self && awaitsOwnAdmission(m, live);
  if (!isJoining && !takesPart(live.ledger.maps, submitter))
    return fail("not-joined", "this node does not take part in the contest, or not yet: `dikast doctor` says why");
  const { administration } = live.ledger;
  const { pausedFor } = administration;
  if (isPaused(administration.timeline, m.now))
    return fail("paused", pauseReason(pausedFor), pausedFor === "" ? undefined : { pausedFor });
  if (administration.disqualified.has(submitter))
    return fail("disqualified", "the organizers have disqualified this participant");
  if (mustStartFirst(administration.timeline, submitter, m.now))
    return fail("not-started", "your time has not started; press Start on the page, or run `dikast begin`");

  // The problem must exist, and allow the language. Companions are the program's other files.
  const files = { ...command, companions: command.companions ?? [] };
  const problem = manifest.problems.find((candidate) => candidate.id === command.problem);
  if (problem === undefined) return fail("unknown-problem", `there is no problem ${command.problem}`);
  const languages = problem.languages ?? manifest.languages;
  if (!languages.includes(command.language)) {
    const scope = problem.languages === undefined ? "the contest" : `problem ${problem.label}`;
    return fail(
      "language-not-allowed",
      problem.outputOnly !== undefined
        ? `${scope} is output-only: submit the answer files, not a program`
        : `${LANGUAGE_NAMES[command.language]} is not offered; ${scope} allows ${languages.join(", ")}`,
      { languages },
    );
  }

  // A guest's source is already encrypted, which makes it longer.
  const bytesMax = submitter === m.self ? problem.sourceBytesMax : sentBytesMax(problem);
  if (sourceBytesOf(files) > bytesMax) {
    return fail("source-too-large", `at most ${problem.sourceBytesMax} bytes are allowed`, {
      bytesMax: problem.sourceBytesMax,
    });
  }
  const misnamed = sourceFilesOf(files).find(
    ({ filename }) => !FILENAME.test(filename) || filename.length > FILENAME_LENGTH_MAX,
  );
  if (misnamed !== undefined)
    return fail("bad-filename", "the file name may contain only letters, digits, ., _, + and -", {
      filename: misnamed.filename.slice(0, FILENAME_LENGTH_MAX),
    });
  if (!hasDistinctNames(files)) return fail("bad-filename", "two files have the same name");
  if (files.companions.length > COMPANIONS_MAX)
    return fail("bad-filename", `at most ${COMPANIONS_MAX + 1} files`, { filesMax: COMPANIONS_MAX + 1 });

  // The limit also counts submissions that are still on their way to the log. Practice after the end is unlimited.
  const { submissionsMax } = problem;
  if (submissionsMax !== null && !isOverFor(administration.timeline, submitter, m.now)) {
    const unloggedCount = [...m.outbox.of(submitter)].filter(
      ([id, { submission }]) => submission.problem === problem.id && !live.ledger.submissions.has(id),
    ).length;
    if (countOf(live.ledger.limits, submitter, problem.id) + unloggedCount >= submissionsMax)
      return fail("too-many", `the contest allows ${submissionsMax} submissions for ${problem.label}`, {
        submissionsMax,
      });
  }
  if (submitter === m.self && m.outbox.of(m.self).size >= OUTBOX_MAX)
    return fail("outbox-full", `${OUTBOX_MAX} submissions are already waiting for their verdicts`);
  return undefined;
}

function pauseReason(why: string): string {
  return `the contest is paused${why === "" ? "" : ` (${why})`}: the organizers will announce when it resumes`;
}

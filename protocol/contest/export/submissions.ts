/** The layout of the archive with all submissions. */
import { formatExactPoints } from "../../model/format.ts";
import type { Hash, NodeId } from "../../model/index.ts";
import { csv, csvFile } from "./csv.ts";
import { pathPartOf } from "./names.ts";
import type { TeamDetails } from "../team-details.ts";
import { teamColumns } from "./team-columns.ts";

export interface ExportedSubmission extends Omit<TeamDetails, "label"> {
  readonly id: Hash;
  readonly submitter: NodeId;
  readonly displayName: string;
  /** The problem's label: `A`. */
  readonly label: string;
  readonly problem: string;
  readonly language: string;
  /** The file name that the submitter chose. */
  readonly filename: string;
  /** Minutes from the team's start to the receipt. */
  readonly minutes: number;
  /** Undefined while it is not settled. */
  readonly verdict: string | undefined;
  /** What it earns alone. Absent if the contest has no points, or they depend on the other teams. */
  readonly pointsMicros?: number;
  /** Its source could not be found, so it is listed without a file. */
  readonly missing?: boolean;
}

export interface SubmissionPlace {
  readonly submission: ExportedSubmission;
  /** `A/team-x/0123m-AC-1a2b3c4d-main.cpp`: unique, and a file name on every system. */
  readonly path: string;
}

/** Sorted by problem, team and time. The paths do not depend on the order of the input. */
export function submissionPlaces(submissions: readonly ExportedSubmission[]): readonly SubmissionPlace[] {
  return submissions.map(submissionPlace).sort(comparePlaces);
}

export function submissionPlace(submission: ExportedSubmission): SubmissionPlace {
  return { submission, path: pathOf(submission) };
}

export function comparePlaces(a: SubmissionPlace, b: SubmissionPlace): number {
  return a.path < b.path ? -1 : a.path > b.path ? 1 : 0;
}

/** The archive's `submissions.csv`. */
export function submissionsCsv(places: readonly SubmissionPlace[]): string {
  return [...submissionsCsvLines(places)].join("");
}

export function* submissionsCsvLines(places: readonly SubmissionPlace[]): Generator<string> {
  const head = ["path", "id", "team", "team id", "problem", "language", "minute", "verdict"];
  const oneOfEachTeam = new Map(places.map(({ submission }) => [submission.submitter, submission]));
  const extra = teamColumns(Array.from(oneOfEachTeam.values(), teamOf));
  const hasPoints = places.some(({ submission }) => submission.pointsMicros !== undefined);
  yield csvFile([[...head, ...extra.map(({ heading }) => heading), ...(hasPoints ? ["points"] : [])]]);

  for (const { path, submission } of places) {
    const { id, displayName, submitter, problem, language, minutes, verdict, pointsMicros } = submission;
    const row = [
      submission.missing === true ? "(source missing)" : path,
      id,
      displayName,
      submitter,
      problem,
      language,
      minutes,
      verdict ?? "pending",
      ...extra.map((column) => column.of(teamOf(submission))),
      ...(hasPoints ? [pointsMicros === undefined ? "" : formatExactPoints(pointsMicros)] : []),
    ];
    yield csv([row]);
  }
}

/** A submission's label is its problem's. */
function teamOf({ label: _label, ...team }: ExportedSubmission): TeamDetails {
  return team;
}

function pathOf({ id, submitter, displayName, label, minutes, verdict, filename }: ExportedSubmission): string {
  // The end of the id distinguishes teams with the same name.
  const team = `${pathPartOf(displayName, "team")}-${submitter.slice(-6)}`;
  const time = `${String(Math.max(0, Math.floor(minutes))).padStart(4, "0")}m`;
  // The id distinguishes submissions with the same file name in the same minute.
  return `${pathPartOf(label, "problem")}/${team}/${time}-${pathPartOf(verdict ?? "pending", "pending")}-${id.slice(0, 8)}-${pathPartOf(filename, "source")}`;
}

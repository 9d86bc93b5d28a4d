/**
 * Describes a submission's state and result for the terminal. A `view` is a submission as the node knows it. Judges
 * measure *cost*, a count that is shown as time. Scores are in *micros*, millionths of a point. *Pretests* are the
 * tests that run during the contest, if the others run only after its end.
 *
 * An *evaluator* is a judge. A submission is *settled* once it has a verdict, and its `voters` are the judges who
 * signed that. An `override` is a result that the jury has set by hand. JE is a judging error, and CE a compilation
 * error.
 */
import { delay, monotonicTime } from "../../system/clock/index.ts";
import { formatBytes, formatBytesBound, formatMs, formatMsBound, formatPoints } from "../../protocol/model/format.ts";
import type { Status, SubmissionView } from "../../sessions/index.ts";
import type { ApiClient } from "../../src/api/client/index.ts";
import type { NodeInfo } from "../../src/api/operations/index.ts";
import { checked } from "./api.ts";
import { counted, printable, verdictText } from "./output.ts";
import { refusalText } from "./refusal-text.ts";
import { changeText } from "./result-check.ts";

/** Test results and compiler output arrive from an evaluator just after the verdict, unless it has gone offline. */
const DETAIL_TIMEOUT_MS = 2_000;
const DETAIL_POLL_MS = 50;

/** Adds the evaluator's details to a submission, if they arrive within two seconds. */
export async function withDetail(api: ApiClient, view: SubmissionView): Promise<SubmissionView> {
  let latest = view;
  if (view.phase !== "settled") return view;
  const deadlineMs = monotonicTime() + DETAIL_TIMEOUT_MS;
  while (latest.compileLog === null && monotonicTime() < deadlineMs) {
    await delay(DETAIL_POLL_MS);
    const request = { type: "submission", submission: view.submission } as const;
    latest = checked(await api.request(request)).submission;
  }
  return latest.compileLog === null ? view : latest;
}

/** The time of the slowest test. Empty if nothing ran, or if the judges measured different times. */
export function timeText(view: SubmissionView, { judge }: NodeInfo, status: Status): string {
  const { verdict, costMax } = view;
  if (verdict === null || verdict === "CE" || costMax === null || costMax === 0) return "";
  const ms = costMax / judge.costPerVirtualMs;
  if (!isRoundedUp(view, status)) return formatMs(ms);
  return verdict === "TLE" ? `> ${formatMs(ms)}` : formatMsBound(ms);
}

/** The points as the scoreboard counts them. Empty if the contest has no points. */
export function pointsText({ problem, verdict, scoreMicros }: SubmissionView, { points }: NodeInfo): string {
  const scale = points?.find(({ id }) => id === problem);
  if (scale === undefined || verdict === null || verdict === "CE" || scoreMicros === null) return "";

  // An optimization problem's points depend on the other teams, so only the solution's own value is shown.
  if (scale.optimization !== undefined)
    return scoreMicros === 0 && verdict !== "AC" ? "" : `value ${formatPoints(scoreMicros)}`;

  const { fullScoreMicros, pointsMicros, worstScoreMicros } = scale;
  // Where a lower score is better, an accepted solution earns its distance from the worst score.
  const earnedMicros =
    worstScoreMicros === undefined ? scoreMicros : verdict === "AC" ? worstScoreMicros - scoreMicros : 0;
  // The package's score is scaled to the points that the contest gives for the problem.
  return formatPoints(
    fullScoreMicros === null ? earnedMicros : (pointsMicros / fullScoreMicros) * Math.max(0, earnedMicros),
  );
}

/** Where a submission is on its way to a verdict. `view.waits` is a sentence that says what holds it up. */
export function phaseText(view: SubmissionView, { isEarlier }: Pick<NodeInfo, "isEarlier"> = {}): string {
  if (isEarlier === true && view.phase !== "settled")
    return view.phase === "queued" ? "never delivered" : "never judged";
  if (view.isHidden === true) return "hidden by the freeze";
  if (view.waits !== undefined) return `waiting: ${view.phase === "queued" ? "not delivered yet; " : ""}${view.waits}`;
  if (view.place !== undefined && !view.practice) return `in queue, number ${view.place}`;
  switch (view.phase) {
    case "queued":
      return view.refusal === null ? "sending" : `not delivered (refused: ${refusalText(view.refusal)})`;
    case "accepted":
      return view.practice ? "in queue as practice; your time is over, so it does not count" : "in queue";
    case "assigned":
      return `judging${view.attempt > 1 ? `, attempt ${view.attempt}` : ""}`;
    case "settled":
      return "judged";
    case "dead-letter":
      return "could not be judged; the organizers have been notified";
  }
}

/** Where the tests are secret, the judges round time and memory up. A `local` result was judged on this machine. */
function isRoundedUp({ local }: SubmissionView, { secrecy }: Status): boolean {
  if (local === true) return false;
  return secrecy?.level === "solvers" || secrecy?.level === "organizers";
}

/** A hidden test's name often gives the mistake away, so it is only a number until the results are final. */
export function namedTests({ tests }: SubmissionView, status: Status): NonNullable<SubmissionView["tests"]> {
  return (tests ?? []).map((test, index) =>
    status.final || test.id.startsWith("sample/") ? test : { ...test, id: `#${index + 1}` },
  );
}

/** A package can accept a partial solution, so "AC" alone would read as full marks. */
function partialNote({ problem }: SubmissionView, { points }: NodeInfo, earned: string): string {
  const scale = points?.find(({ id }) => id === problem);
  if (scale === undefined || scale.fullScoreMicros === null) return "";
  const fullPoints = formatPoints(scale.pointsMicros);
  return earned === fullPoints || earned === "0" ? "" : ` of ${fullPoints} (partially correct)`;
}

function judgesText({ verdict, voters }: SubmissionView): string {
  if (voters.length > 0) return `signed by ${counted(voters.length, "judge")}`;
  // Offline practice has a verdict that no one has signed.
  if (verdict !== null && verdict !== "JE") return "judged on this machine";
  return "it could not be judged, and does not count unless the organizers rejudge it";
}

export const SEEN_IN_CLUB = "in a club, the organizer sees your practice after your next contact with her machine";

/** The verdict and its signers, the first failed test, points, time, memory and compiler output. */
export function verdictLines(view: SubmissionView, info: NodeInfo, status: Status): readonly string[] {
  // The verdict, and who decided it.
  const judges = judgesText(view);
  const { override } = view;
  const decidedBy =
    override === undefined
      ? judges
      : `set by the jury instead of ${override.judged.verdict}: ${printable(override.reason)}`;
  const lines = [`${verdictText(view.verdict ?? "JE")}  ${decidedBy}`];
  if (view.local === true) lines.push(SEEN_IN_CLUB);
  const change = changeText(view);
  if (change !== undefined) lines.push(change);
  if (override === undefined && (view.confirmation === "confirmed" || view.confirmation === "corrected"))
    lines.push(`an organizer's machine ran it again and ${view.confirmation} the verdict`);

  // Which tests it rests on.
  const isPretested = status.secrecy?.pretests.includes(view.problem) === true;
  const isSamplesOnly = isPretested && status.secrecy?.samplesOnly === true && override === undefined;
  if (isSamplesOnly) lines.push("only the samples were run; the hidden tests decide after the end");
  else if (view.verdict === "AC" && isPretested)
    lines.push("these were only the pretests; the final tests decide after the end");

  // For an output-only problem, contestants submit the answers as text.
  const isOutputOnly = view.language === "text";
  const failedTest = isOutputOnly ? undefined : namedTests(view, status).find(({ verdict }) => verdict !== "AC");
  if (failedTest !== undefined) lines.push(`first failed test: ${printable(failedTest.id)} (${failedTest.verdict})`);

  // The points. An optimization problem's are relative to the other teams' values.
  const points = isSamplesOnly ? "" : pointsText(view, info);
  const isRelative = info.points?.some(({ id, optimization }) => id === view.problem && optimization) === true;
  if (points !== "")
    lines.push(
      isRelative
        ? `average ${points}; the scoreboard has the points`
        : `points: ${points}${partialNote(view, info, points)}`,
    );
  if (view.testValues !== undefined && (isOutputOnly || view.testValues.length > 1))
    lines.push(`by test: ${view.testValues.map((value) => (value === null ? "-" : formatPoints(value))).join(" ")}`);
  if (isOutputOnly && view.verdict === "WA" && info.points !== null)
    lines.push("some answers are wrong or missing; the best answer to each test counts across your submissions");

  const time = timeText(view, info, status);
  const memory = (isRoundedUp(view, status) ? formatBytesBound : formatBytes)(view.memoryBytesMax ?? 0);
  if (time !== "") lines.push(`time ${time}, memory ${memory}`);

  // The compiler's output is shown in full only if it failed. Otherwise only its hints are.
  if (view.verdict === "CE" && view.compileLog !== null) lines.push("", printable(view.compileLog).trimEnd());
  else lines.push(...(view.compileLog?.match(/^hint: .*/gm) ?? []).map((hint) => printable(hint)));
  return lines;
}

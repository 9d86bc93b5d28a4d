/**
 * A compact form of the standings for the page. With 2,000 teams and 30,000 submissions, named fields take 7 MB and
 * short rows a third of that. Wherever possible, a value is an index into the accompanying lists.
 */
import type { Hash, Instant, NodeId, Verdict } from "../model/index.ts";
import type { JudgedSubmission, ScoringRules, Team } from "./rules.ts";

/** Team and problem are indexes into the accompanying lists, or names. Trailing empty fields are omitted. */
export type PackedSubmission = readonly [
  id: Hash,
  submitter: number | NodeId,
  problem: number | string,
  at: Instant,
  index: number,
  verdict?: Verdict | null,
  scoreMicros?: number | null,
  groupScoresMicros?: readonly number[],
  awardedMicros?: number | null,
  figures?: Pick<JudgedSubmission, "testValues" | "measured" | "afterEnd">,
];

interface Lists {
  readonly rules: ScoringRules;
  readonly teams: readonly Team[];
}

export type Packed<Whole extends Lists> = Omit<Whole, "submissions"> & {
  readonly submissions: readonly PackedSubmission[];
};

export function packed<Whole extends Lists & { readonly submissions: readonly JudgedSubmission[] }>(
  whole: Whole,
): Packed<Whole> {
  const teams = new Map(whole.teams.map(({ id }, place) => [id, place]));
  const problems = new Map(whole.rules.problems.map(({ id }, place) => [id, place]));
  return { ...whole, submissions: whole.submissions.map((each) => packedOne(each, teams, problems)) };
}

export function packedOne(
  {
    id,
    submitter,
    problem,
    at,
    index,
    verdict,
    scoreMicros,
    groupScoresMicros,
    awardedMicros,
    testValues,
    measured,
    afterEnd,
  }: JudgedSubmission,
  teams: ReadonlyMap<NodeId, number> = new Map(),
  problems: ReadonlyMap<string, number> = new Map(),
): PackedSubmission {
  const row = [id, teams.get(submitter) ?? submitter, problems.get(problem) ?? problem, at, index] as const;
  if (testValues !== undefined || measured !== undefined || afterEnd) {
    const figures = {
      ...(testValues && { testValues }),
      ...(measured === undefined ? {} : { measured }),
      ...(afterEnd && { afterEnd }),
    };
    return [...row, verdict ?? null, scoreMicros ?? null, groupScoresMicros ?? [], awardedMicros ?? null, figures];
  }
  if (awardedMicros !== undefined) return [...row, verdict ?? null, scoreMicros ?? null, [], awardedMicros];
  if (groupScoresMicros !== undefined) return [...row, verdict ?? null, scoreMicros ?? null, groupScoresMicros];
  if (scoreMicros !== undefined) return [...row, verdict ?? null, scoreMicros];
  return verdict === undefined ? row : [...row, verdict];
}

export function unpacked({ rules, teams, submissions }: Packed<Lists>): JudgedSubmission[] {
  return submissions.map(
    ([id, team, problem, at, index, verdict, scoreMicros, groupScoresMicros, awarded, figures]) => {
      const submission: { -readonly [Key in keyof JudgedSubmission]: JudgedSubmission[Key] } = {
        id,
        submitter: typeof team === "number" ? (teams[team] as Team).id : team,
        problem: typeof problem === "number" ? (rules.problems[problem]?.id ?? "") : problem,
        at,
        index,
      };
      if (verdict != null) submission.verdict = verdict;
      if (scoreMicros != null) submission.scoreMicros = scoreMicros;
      if (groupScoresMicros !== undefined) submission.groupScoresMicros = groupScoresMicros;
      if (awarded != null) submission.awardedMicros = awarded;
      return Object.assign(submission, figures);
    },
  );
}

/** The main rules as they will be signed: with defaults, implied values and the standard names of languages. */
import type { ContestSettings } from "../../../protocol/contest/settings/index.ts";
import { type Language, LANGUAGES } from "../../../protocol/model/language.ts";

type Start =
  | { readonly type: "unset" }
  | { readonly type: "absolute"; readonly epochMs: number }
  | { readonly type: "relative"; readonly inMs: number };

export interface EffectiveSettings {
  readonly ranking: NonNullable<ContestSettings["rules"]>;
  /** The problems whose points have decided the ranking, because no setting does. */
  readonly rankingImpliedBy: readonly string[];
  readonly languages: readonly Language[];
  /** The contest names these, but will not offer them, because this machine cannot judge them. */
  readonly missingLanguages: readonly Language[];
  readonly evaluators: ContestSettings["evaluators"];
  readonly admission: ContestSettings["registration"] | "class-list";
  readonly start: Start;
  readonly end: { readonly type: "due"; readonly epochMs: number } | { readonly type: "after"; readonly ms: number };
}

/** A contest's folder, a packed contest, or contest.yaml alone. */
export interface ParsedSettings {
  readonly settings: ContestSettings;
  readonly start: Start;
  readonly languages: readonly Language[] | undefined;
  readonly pointsImpliedBy?: readonly string[];
}

/** `available` has the languages that this machine can judge. */
export function effectiveSettings(contest: ParsedSettings, available: readonly string[]): EffectiveSettings {
  const { settings, start, languages, pointsImpliedBy = [] } = contest;
  return {
    ranking: settings.rules ?? "pass-fail",
    rankingImpliedBy: pointsImpliedBy,
    languages: (languages ?? LANGUAGES).filter((language) => available.includes(language)),
    missingLanguages: (languages ?? []).filter((language) => !available.includes(language)),
    evaluators: settings.evaluators,
    admission: settings.exam ? "class-list" : settings.registration,
    start,
    end: settings.due === undefined ? { type: "after", ms: settings.duration } : { type: "due", epochMs: settings.due },
  };
}

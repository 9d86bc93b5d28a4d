/** The rules that an organizer should read once more, because they are signed when registration opens. */
import type { Contest } from "../../problems/packages/index.ts";
import { CONTEST_SETTINGS } from "../../protocol/contest/settings/index.ts";
import { formatDuration } from "../../protocol/model/format.ts";
import { LANGUAGES } from "../../protocol/model/language.ts";
import { LANGUAGE_TABLE } from "../../protocol/model/language-table.ts";
import { formatTime } from "../../system/platform/index.ts";
import { printable, table } from "./output.ts";

type Summarized = Pick<Contest, "settings" | "start" | "languages" | "pointsImpliedBy">;

/** `available` has the languages that this machine can judge. */
export function rulesSummary(contest: Summarized, available: readonly string[]): string {
  const { settings, start, languages = LANGUAGES, pointsImpliedBy } = contest;
  const { rules, evaluators, registration } = CONTEST_SETTINGS;
  const why =
    pointsImpliedBy === undefined ? "" : `, because of ${pointsImpliedBy.join(", ")}; scoreboard_type changes that`;
  const length =
    settings.due === undefined ? `for ${formatDuration(settings.duration)}` : `until ${formatTime(settings.due)}`;
  return table([
    ["ranking", printable(rules.kind.choices[settings.rules ?? "pass-fail"] + why)],
    [
      "languages",
      languages
        .filter((id) => available.includes(id))
        .map((id) => LANGUAGE_TABLE[id].name)
        .join(", "),
    ],
    ["judged by", evaluators.kind.choices[settings.evaluators]],
    ["who may join", settings.exam ? "only the class list" : registration.kind.choices[settings.registration]],
    ["start", `${startText(start)}, ${length}`],
  ]);
}

function startText(start: Contest["start"]): string {
  if (start.type === "absolute") return formatTime(start.epochMs);
  return start.type === "relative" ? `${formatDuration(start.inMs)} after registration opens` : "when you start it";
}

/** The rules that an organizer should read once more, because they are signed when registration opens. */
import type { EffectiveSettings } from "../../src/api/views/index.ts";
import { CONTEST_SETTINGS } from "../../protocol/contest/settings/index.ts";
import { formatDuration } from "../../protocol/model/format.ts";
import { LANGUAGE_TABLE } from "../../protocol/model/language-table.ts";
import { formatTime } from "../../system/platform/index.ts";
import { printable, table } from "./output.ts";

export function rulesSummary(effective: EffectiveSettings): string {
  const { ranking, rankingImpliedBy, languages, admission, start, end } = effective;
  const { rules, evaluators, registration } = CONTEST_SETTINGS;
  const why =
    rankingImpliedBy.length === 0 ? "" : `, because of ${rankingImpliedBy.join(", ")}; scoreboard_type changes that`;
  const length = end.type === "after" ? `for ${formatDuration(end.ms)}` : `until ${formatTime(end.epochMs)}`;
  return table([
    ["ranking", printable(rules.kind.choices[ranking] + why)],
    ["languages", languages.map((id) => LANGUAGE_TABLE[id].name).join(", ")],
    ["judged by", evaluators.kind.choices[effective.evaluators]],
    ["who may join", admission === "class-list" ? "only the class list" : registration.kind.choices[admission]],
    ["start", `${startText(start)}, ${length}`],
  ]);
}

function startText(start: EffectiveSettings["start"]): string {
  if (start.type === "absolute") return formatTime(start.epochMs);
  return start.type === "relative" ? `${formatDuration(start.inMs)} after registration opens` : "when you start it";
}

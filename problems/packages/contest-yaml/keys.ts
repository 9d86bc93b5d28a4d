/** The keys of contest.yaml. */
import { CONTEST_SETTINGS, type SettingName } from "../../../protocol/contest/settings/index.ts";

/** Each setting's keys, with `_` and with `-`; the preferred one comes first. */
export const CONTEST_KEYS = Object.fromEntries(
  Object.entries(CONTEST_SETTINGS).map(([name, { keys }]): [string, readonly string[]] => [
    name,
    [...new Set(keys.flatMap((key) => [key, key.replaceAll("_", "-")]))],
  ]),
) as Readonly<Record<SettingName, readonly [string, ...string[]]>>;

/** Keys of other tools that would change the contest, with what to do instead. */
export const DROPPED: Readonly<Record<string, string>> = {
  runtime_as_score_tiebreaker: 'set "tie_break: time" instead',
  main_scoreboard_group_id: "put the other teams into a division",
  verification_required: "verdicts are shown without waiting for the jury",
};

/** Keys of CLICS (2010 to 2026), DOMjudge and BAPCtools that dikast does not need. One warning names them all. */
export const FOREIGN = [
  "uuid",
  "activate_time",
  "activation_time",
  "deactivate_time",
  "deactivation_time",
  "countdown_pause_time",
  "scoreboard_thaw_time",
  "scoreboard_unfreeze",
  "scoreboard_unfreeze_time",
  "unfreeze_time",
  "finalize_time",
  "warning_message",
  "banner",
  "logo",
  "clarification_categories",
  "clarification_answers",
  "default_clarification_answers",
  "default_clars",
  "clar_categories",
  "event_feed",
  "event_feed_port",
  "location",
  "public",
  "open_to_all_teams",
  "allow_submit",
  "externalid",
  "verification_required",
  "process_balloons",
  "runtime_as_score_tiebreaker",
  "main_scoreboard_group_id",
  "shadow",
  "problemset_pdf",
  "api",
  "contest_id",
  "order",
  "year",
  "subtitle",
  "author",
  "source",
  "source_url",
  "test_session",
  "print_time_limit",
  "statement_language",
  "contest_pdf",
  "title",
  "rights_owner",
  "license",
  "logofile",
];

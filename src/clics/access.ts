/** `access`: which endpoints there are, with every property that their objects may have. */
import type { TeamEntry } from "../../protocol/model/index.ts";
import type { ContestEndpoints } from "./endpoints.ts";
import { externalIdIn } from "./teams.ts";
import type { ApiObject, ContestView } from "./view.ts";

const when = (isPresent: boolean, names: string): string => (isPresent ? names : "");

export function accessOf(
  view: Pick<ContestView, "ledger" | "role" | "version" | "knowledge">,
  capabilities: readonly string[] = [],
): ApiObject {
  const { ledger, role, version, knowledge } = view;
  const isIcpc = ledger.basis.manifest.rules.type === "icpc";
  /** Some properties belong to one kind of rules, one version or one role. */
  const icpc = (names: string): string => (isIcpc ? names : "");
  const points = (names: string): string => (isIcpc ? "" : names);
  const first = (names: string): string => (version === "2023-06" ? names : "");
  const later = (names: string): string => (version === "2023-06" ? "" : names);
  const admin = (names: string): string => (role === "admin" ? names : "");
  // Only a sage knows the appearance settings of contest.yaml.
  const sages = (names: string): string => (knowledge?.appearance ? names : "");
  const affiliated = (names: string): string => (ledger.administration.teams.size > 0 ? names : sages(names));
  const { scorePrecision, penaltyRounding, sharedRanks, adjustments = {} } = ledger.standings.rules;
  const ofTeams = (field: keyof TeamEntry, name: string = field): string =>
    when(
      [...ledger.administration.teams.values()].some((team) => team[field] !== undefined),
      name,
    );
  const rounding = isIcpc
    ? when(penaltyRounding !== undefined, "penalty_rounding")
    : when(scorePrecision !== undefined, "score_precision");
  const official = [
    when(
      [...ledger.administration.teams.keys()].some((team) => externalIdIn(view, team) !== undefined),
      "icpc_id",
    ),
    ofTeams("room"),
    ofTeams("seat"),
    when(Object.keys(adjustments).length > 0, "adjustment"),
  ].join(" ");
  const properties: Readonly<Record<keyof ContestEndpoints | "event-feed", string>> = {
    contest: `id name shortname ${sages("formal_name")} start_time duration scoreboard_freeze_duration scoreboard_type ${icpc("penalty_time")} ${later("main_scoreboard_group_id")} ${rounding} ${icpc(when(sharedRanks === true, "shared_ranks"))}`,
    "judgement-types": "id name penalty solved",
    languages: "id name entry_point_required extensions",
    problems: `id label name ordinal ${sages("uuid rgb color")} time_limit ${later("memory_limit output_limit code_limit")} test_data_count ${points("max_score")}`,
    groups: `id name ${ofTeams("division", "type")}`,
    organizations: `id name ${affiliated("country")}`,
    teams: `id name label display_name ${affiliated("organization_id")} group_ids hidden ${official}`,
    state: "started frozen ended thawed finalized end_of_updates",
    submissions: `id language_id problem_id team_id time contest_time ${admin("entry_point files")}`,
    judgements: `id submission_id judgement_type_id start_time start_contest_time end_time end_contest_time max_run_time ${points("score")} ${later("current")}`,
    runs: "id judgement_id ordinal judgement_type_id time contest_time run_time",
    clarifications: `id from_team_id ${first("to_team_id")} ${later("to_team_ids to_group_ids")} reply_to_id problem_id text time contest_time`,
    awards: "id citation team_ids",
    scoreboard: "time contest_time state rows",
    // The feed's lines have no object type of their own.
    "event-feed": "type id data token",
  };
  const endpoints = Object.entries(properties).map(([type, names]) => ({
    type,
    properties: names.split(" ").filter((name) => name !== ""),
  }));
  return { capabilities, endpoints };
}

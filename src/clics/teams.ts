/** Teams, groups and organizations, from the log and from the patterns of contest.yaml. */
import { competesForRank, isAmongTeams, type TeamGroup } from "../../protocol/contest/index.ts";
import { countedDetailsOf } from "../../protocol/ledger/administration/teams.ts";
import { hashOfText, type NodeId } from "../../protocol/model/index.ts";
import { pointsOf, teamIdOf } from "./values.ts";
import type { ApiObject, ContestView } from "./view.ts";

/** In 2026-01, the group of the main scoreboard. It has the ranked teams of one division. */
export const RANKED = "participants";

/** Short enough for the id of the award `group-winner-ID`. */
export function divisionIdOf(division: string): string {
  return `division-${hashOfText(division).slice(0, 8)}`;
}

interface Affiliation {
  readonly id: string;
  readonly name: string;
  readonly country?: string | null | undefined;
}

/** contest.yaml gives a name its id. Any other name gets one that stays the same as long as the name does. */
function idFor(name: string, declared: readonly TeamGroup[]): string {
  const known = declared.find((each) => each.name === name);
  if (known !== undefined) return known.id;
  const words =
    name
      .normalize("NFKD")
      .toLowerCase()
      .match(/[a-z\d]+/g) ?? [];
  return [words.join("-").slice(0, 26), hashOfText(name).slice(0, 8)].filter(Boolean).join("-");
}

function declaredIn({ knowledge }: ContestView) {
  const { groups = [], organizations = [] } = knowledge?.appearance ?? {};
  return { groups: groups.filter(({ id }) => id !== RANKED), organizations };
}

/** The patterns apply until an organizer edits the team. Only they can put a team into several groups. */
function affiliationsOf(
  view: ContestView,
  { id, displayName }: { readonly id: NodeId; readonly displayName: string },
): { readonly groups: readonly Affiliation[]; readonly organization: Affiliation | undefined } {
  const declared = declaredIn(view);
  const { category, organization, country, revision = 0 } = view.ledger.administration.teams.get(id) ?? {};
  const matching = <Group extends TeamGroup>(all: readonly Group[]): readonly Group[] =>
    revision > 1 ? [] : all.filter((each) => isAmongTeams(displayName, each));
  const groups = matching(declared.groups);
  return {
    groups:
      groups.length > 0 || category === undefined ? groups : [{ id: idFor(category, declared.groups), name: category }],
    organization:
      organization === undefined
        ? matching(declared.organizations)[0]
        : { id: idFor(organization, declared.organizations), name: organization, country },
  };
}

function distinct(all: readonly Affiliation[]): readonly Affiliation[] {
  const byId = new Map<string, Affiliation>();
  for (const each of all) if (byId.get(each.id)?.country == null) byId.set(each.id, each);
  return [...byId.values()];
}

export function groupsOf(view: ContestView): readonly ApiObject[] {
  const own = [...declaredIn(view).groups, ...view.teams.flatMap((team) => affiliationsOf(view, team).groups)];
  const ranked = view.version === "2023-06" ? [] : [{ id: RANKED, name: "Participants" }];
  const names = new Set(view.teams.flatMap(({ id }) => countedDetailsOf(view.ledger, id).division ?? []));
  const divisions = [...names].map((name) => ({ id: divisionIdOf(name), name, type: "division" }));
  return [...ranked, ...divisions, ...distinct(own).map(({ id, name }) => ({ id, name }))];
}

export function organizationsOf(view: ContestView): readonly ApiObject[] {
  const used = view.teams.flatMap((team) => affiliationsOf(view, team).organization ?? []);
  return distinct([...declaredIn(view).organizations, ...used]).map(({ id, name, country }) => ({
    id,
    name,
    ...(country == null ? {} : { country }),
  }));
}

/** Only admins get an id that is not in the log. */
export function externalIdIn(
  { ledger, role, knowledge }: Pick<ContestView, "ledger" | "role" | "knowledge">,
  team: NodeId,
): string | undefined {
  return countedDetailsOf(ledger, team).externalId ?? (role === "admin" ? knowledge?.externalIdOf?.(team) : undefined);
}

export function teamsOf(view: ContestView): readonly ApiObject[] {
  const { administration, standings } = view.ledger;
  const labels = new Set([...administration.teams.values()].map(({ label }) => label));
  return view.teams.map(({ id, displayName }, place) => {
    const { division, label, room, seat } = countedDetailsOf(view.ledger, id);
    const externalId = externalIdIn(view, id);
    const details = standings.teams.get(id);
    // The Contest API has neither unranked rows nor divisions, so such teams are hidden from its main scoreboard.
    const isRanked = details !== undefined && competesForRank(details);
    const isOnMainBoard = isRanked && division === view.division;
    const { groups, organization } = affiliationsOf(view, { id, displayName });
    const adjustment = standings.rules.adjustments?.[id];
    return {
      id: teamIdOf(id),
      ...(externalId !== undefined && { icpc_id: externalId }),
      name: displayName,
      label: label ?? (labels.has(`${place + 1}`) ? teamIdOf(id).slice(-6) : `${place + 1}`),
      display_name: displayName,
      ...(organization === undefined ? {} : { organization_id: organization.id }),
      group_ids: [
        ...(isOnMainBoard && view.version !== "2023-06" ? [RANKED] : []),
        ...(isRanked && division !== undefined ? [divisionIdOf(division)] : []),
        ...groups.map((group) => group.id),
      ],
      // In 2026-01 the group implies `hidden`, but the ICPC resolver reads the property in both versions.
      hidden: !isOnMainBoard,
      // The rest are our extensions. The API's `location` needs coordinates.
      ...(room !== undefined && { room }),
      ...(seat !== undefined && { seat }),
      ...(adjustment && {
        adjustment: { score: pointsOf(adjustment.pointsMicros), penalty_time: adjustment.penaltyMinutes },
      }),
    };
  });
}

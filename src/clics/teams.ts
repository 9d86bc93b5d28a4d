/** Teams, groups and organizations, from the log and from the patterns of contest.yaml. */
import { isAmongTeams, type TeamGroup } from "../../protocol/contest/index.ts";
import { hashOfText, type NodeId } from "../../protocol/model/index.ts";
import { teamIdOf } from "./values.ts";
import type { ApiObject, ContestView } from "./view.ts";

/** In 2026-01, the group of the main scoreboard. Unofficial and disqualified teams are not in it. */
export const RANKED = "participants";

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
  return [...ranked, ...distinct(own).map(({ id, name }) => ({ id, name }))];
}

export function organizationsOf(view: ContestView): readonly ApiObject[] {
  const used = view.teams.flatMap((team) => affiliationsOf(view, team).organization ?? []);
  return distinct([...declaredIn(view).organizations, ...used]).map(({ id, name, country }) => ({
    id,
    name,
    ...(country == null ? {} : { country }),
  }));
}

export function teamsOf(view: ContestView): readonly ApiObject[] {
  const { disqualified, teams } = view.ledger.administration;
  return view.teams.map(({ id, displayName }, place) => {
    // The Contest API has no unranked rows, so an unofficial team is hidden from its scoreboard.
    const isOut = disqualified.has(id) || teams.get(id)?.unofficial === true;
    const { groups, organization } = affiliationsOf(view, { id, displayName });
    const team = {
      id: teamIdOf(id),
      name: displayName,
      label: String(place + 1),
      display_name: displayName,
      ...(organization === undefined ? {} : { organization_id: organization.id }),
    };
    const ranked = view.version === "2023-06" || isOut ? [] : [RANKED];
    // In 2026-01 the group implies `hidden`, but the ICPC resolver reads the property in both versions.
    return { ...team, group_ids: [...ranked, ...groups.map((group) => group.id)], hidden: isOut };
  });
}

/** Chooses who can read an announcement: everyone, a division, a category, a room or one team. */
import type { Team } from "../../../protocol/contest/index.ts";
import { standings } from "../../state/standings.ts";
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";

export interface Audience {
  readonly name: string;
  readonly recipients: { readonly teams?: Team["id"][] } & Partial<Record<(typeof GROUPINGS)[number], string>>;
}

const GROUPINGS = ["division", "category", "room"] as const;

function byName(a: Audience, b: Audience): number {
  return a.name.localeCompare(b.name, undefined, { numeric: true });
}

/** `onChange` gets null for everyone. */
export function AudienceField({ onChange }: { readonly onChange: (audience: Audience | null) => void }) {
  const words = dashboardTexts().notice;
  const teams = [...(standings.value?.fold.teams.values() ?? [])];
  const groups: (readonly [string, readonly Audience[]])[] = [
    ...GROUPINGS.map((grouping) => {
      const names = new Set(teams.flatMap((team) => team[grouping] ?? []));
      return [
        words.audiences[grouping],
        [...names].map((name) => ({ name, recipients: { [grouping]: name } })),
      ] as const;
    }),
    [words.audiences.team, teams.map(({ id, displayName: name }) => ({ name, recipients: { teams: [id] } }))],
  ];
  return (
    <label class="field">
      {words.to}
      <select class="input" onChange={(event) => onChange(JSON.parse(event.currentTarget.value) as Audience | null)}>
        <option value="null">{words.everyone}</option>
        {groups
          .filter(([, audiences]) => audiences.length > 0)
          .map(([label, audiences]) => (
            <optgroup key={label} label={label}>
              {audiences.toSorted(byName).map((audience) => (
                <option key={JSON.stringify(audience.recipients)} value={JSON.stringify(audience)}>
                  {audience.name}
                </option>
              ))}
            </optgroup>
          ))}
      </select>
    </label>
  );
}

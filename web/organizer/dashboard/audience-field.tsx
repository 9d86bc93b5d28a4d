/** Chooses who can read an announcement: everyone, a division, a category, a room or one team. */
import type { Team } from "../../../protocol/contest/index.ts";
import { useState } from "preact/hooks";
import { LIST_ROWS_MAX } from "../../../src/api/views/index.ts";
import { life } from "../../state/contest.ts";
import { t } from "../../texts/index.ts";
import { useReply } from "../jury/reply.ts";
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
  const [search, setSearch] = useState("");
  const [chosen, setChosen] = useState<Audience | null>(null);
  const reply = useReply("people", { search }).value;
  const found = life.value === null ? null : reply;
  const teams = (found?.people ?? []).filter(
    ({ team, machine }) => team !== undefined && machine?.disqualified === null,
  );
  const groups: (readonly [string, readonly Audience[]])[] = [
    ...GROUPINGS.map((grouping) => {
      const audiences = (found?.groups[grouping] ?? []).map(({ name }) => ({ name, recipients: { [grouping]: name } }));
      return [words.audiences[grouping], audiences] as const;
    }),
    [words.audiences.team, teams.map(({ id, name }) => ({ name, recipients: { teams: [id] } }))],
  ];
  const value = JSON.stringify(chosen);
  // A later search must not hide who will get the announcement.
  const isListed = groups.some(([, audiences]) => audiences.some((audience) => JSON.stringify(audience) === value));
  const choose = (text: string): void => {
    const audience = JSON.parse(text) as Audience | null;
    setChosen(audience);
    onChange(audience);
  };
  return (
    <>
      {(found?.total ?? 0) > LIST_ROWS_MAX && (
        <input
          class="input"
          type="search"
          maxLength={200}
          placeholder={t().board.search}
          aria-label={t().board.search}
          value={search}
          onInput={(event) => setSearch(event.currentTarget.value)}
        />
      )}
      <label class="field">
        {words.to}
        <select class="input" value={value} onChange={(event) => choose(event.currentTarget.value)}>
          <option value="null">{words.everyone}</option>
          {chosen !== null && !isListed && <option value={value}>{chosen.name}</option>}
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
    </>
  );
}

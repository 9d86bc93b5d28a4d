/** One row for each team or pupil: its login, whether it is connected, and what an organizer can do about it. */
import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { ComponentChildren } from "preact";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { PersonRow, RosterTeam } from "../../../src/api/views/index.ts";
import { toastError } from "../../error-text.ts";
import { call } from "../../node.ts";
import { usePolled } from "../../parts/polled.ts";
import { Table } from "../../parts/table.tsx";
import { duration } from "../../parts/time.tsx";
import { isClass } from "../../state/classroom.ts";
import { life } from "../../state/contest.ts";
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";
import { t } from "../../texts/index.ts";
import { ExtraTimeButton } from "../jury/extra-time.tsx";
import { teamPath } from "../jury/paths.ts";
import { PrintCards } from "../roster/cards.tsx";
import { labelsOf, peopleReply, search } from "../roster/state.ts";
import { listTexts } from "../roster/texts.ts";
import { MachineState, Removal, TeamLocation } from "./team-controls.tsx";

/** Who is online changes without an event. */
const POLL_MS = 3_000;

/** What to edit: one team, a new one, or several. */
export type Chosen =
  | { readonly team: RosterTeam | null }
  | { readonly title: string; readonly teams: readonly RosterTeam[] };

export function PeopleTable({ onEdit }: { readonly onEdit: ((chosen: Chosen) => void) | undefined }) {
  const text = listTexts();
  const words = dashboardTexts().teams;
  const { people = [], matching = 0 } = usePolled(peopleReply, POLL_MS) ?? {};
  const searchFor = (wanted: string): void => {
    search.value = wanted;
    beyond.value = [];
    void peopleReply.reload();
  };
  useEffect(() => () => void (search.peek() !== "" && searchFor("")), []);

  const selected = useSignal<ReadonlySet<string>>(new Set());
  /** Selecting all also selects the teams that match, but are not shown. */
  const beyond = useSignal<readonly RosterTeam[]>([]);
  const candidates = new Map(
    [...beyond.value, ...people.flatMap(({ team }) => team ?? [])].map((team) => [team.id, team]),
  );
  const chosen = [...candidates.values()].filter(({ id }) => selected.value.has(id));
  const select = (ids: readonly NodeId[], isSelected: boolean): void => {
    const next = new Set(selected.value);
    for (const id of ids) next[isSelected ? "add" : "delete"](id);
    selected.value = next;
  };
  const selectAll = async (isSelected: boolean): Promise<void> => {
    select([...people.map(({ id }) => id), ...candidates.keys()], isSelected);
    if (!isSelected || matching === people.length) return;
    const wanted = search.peek();
    const { teams } = await call("roster", { search: wanted });
    const isStillWanted = wanted === search.peek() && people.every(({ id }) => selected.peek().has(id));
    if (!isStillWanted) return;
    beyond.value = teams;
    select(
      teams.map(({ id }) => id),
      true,
    );
  };

  const labels = (["category", "organization"] as const).filter((label) => labelsOf(label).length > 0);
  const checkbox = (label: string, of: readonly PersonRow[], onChange: (isSelected: boolean) => void) => (
    <input
      type="checkbox"
      aria-label={label}
      checked={of.length > 0 && of.every(({ id }) => selected.value.has(id))}
      onChange={({ currentTarget: { checked } }) => onChange(checked)}
    />
  );
  const row = (person: PersonRow) => {
    const { id, name, team, machine, time } = person;
    return (
      <tr key={id}>
        <td>{team !== undefined && checkbox(text.select(name), [person], (isSelected) => select([id], isSelected))}</td>
        <Name {...person} />
        <td class="dashboard-well">{team !== undefined && <Username team={team} />}</td>
        {labels.map((label) => (
          <td key={label} class="dashboard-well">
            {team?.[label]}
          </td>
        ))}
        <td>{machine !== undefined && <MachineState machine={machine} />}</td>
        {!isClass.value && <td>{machine?.removed === null && <TeamLocation machine={machine} />}</td>}
        <td class="number">
          {time !== undefined && time.extraMs > 0 && <span class="muted">+{duration(time.extraMs)} </span>}
          {time !== undefined && <ExtraTimeButton of={time} />}{" "}
          {team !== undefined && onEdit !== undefined && (
            <button
              type="button"
              class="button compact"
              aria-label={text.editOf(name)}
              onClick={() => onEdit({ team })}
            >
              {text.edit}
            </button>
          )}{" "}
          {machine !== undefined && <Removal machine={machine} />}
        </td>
      </tr>
    );
  };
  const headings: readonly ComponentChildren[] = [
    checkbox(text.selectAll, people, (isSelected) => void selectAll(isSelected).catch(toastError)),
    text.name,
    text.username,
    ...labels.map((label) => text[label]),
    words.state,
    ...(isClass.value ? [] : [words.place]),
  ];
  return (
    <div class="card people-table">
      <div class="roster-tools">
        <input
          class="input"
          type="search"
          placeholder={text.search}
          aria-label={text.search}
          value={search.value}
          maxLength={200}
          onInput={(event) => searchFor(event.currentTarget.value)}
        />
        {chosen.length > 0 && onEdit !== undefined && (
          <button
            type="button"
            class="button"
            onClick={() => onEdit({ title: text.selected(chosen.length), teams: chosen })}
          >
            {text.selected(chosen.length)}
          </button>
        )}
        <PrintCards only={chosen} />
      </div>
      <Table
        caption={t().frame.people}
        columns={[...headings.map((label) => ({ label })), { label: words.actions, isQuiet: true }]}
      >
        {people.map(row)}
      </Table>
      {matching > people.length && <p class="muted roster-tools">{text.more(matching - people.length)}</p>}
    </div>
  );
}

function Name({ id, name, team, machine }: PersonRow) {
  const text = listTexts();
  const hasPage = life.value !== null && machine?.removed == null;
  return (
    <td class="people-name">
      <strong>{hasPage ? <a href={teamPath(id)}>{name}</a> : name}</strong>{" "}
      {team?.unofficial === true && <span class="verdict tone-quiet">{text.unofficial}</span>}{" "}
      {team?.lookAlike != null && <span class="verdict tone-slow">{text.looksLike(team.lookAlike)}</span>}
      <div class="muted small">{team?.members.join(", ")}</div>
    </td>
  );
}

function Username({ team: { username, guestPassword } }: { readonly team: RosterTeam }) {
  const { selfRegistered, joinedByName } = listTexts();
  return <>{username ?? <span class="muted">{guestPassword === undefined ? selfRegistered : joinedByName}</span>}</>;
}

/** One row for each team or pupil: its login, whether it is connected, and what an organizer can do about it. */
import { computed, useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { MachineView, RosterTeam } from "../../../src/api/operations/index.ts";
import { usePolled } from "../../parts/polled.ts";
import { Table } from "../../parts/table.tsx";
import { duration } from "../../parts/time.tsx";
import { isClass } from "../../state/classroom.ts";
import { life } from "../../state/contest.ts";
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";
import { t } from "../../texts/index.ts";
import { machines } from "../dashboard/state.ts";
import { ExtraTimeButton } from "../jury/extra-time.tsx";
import { teamPath } from "../jury/paths.ts";
import { useReply } from "../jury/reply.ts";
import { PrintCards } from "../roster/cards.tsx";
import { labelsOf, teams } from "../roster/state.ts";
import { listTexts } from "../roster/texts.ts";
import { presence } from "../setup/guest-address.tsx";
import { MachineState, Removal, TeamLocation } from "./team-controls.tsx";

const SHOWN_MAX = 200;

interface Person {
  readonly id: NodeId;
  readonly name: string;
  /** Absent for someone who was banned. */
  readonly team?: RosterTeam;
  readonly machine: MachineView | undefined;
}

/** What to edit: one team, a new one, or several. */
export type Chosen =
  | { readonly team: RosterTeam | null }
  | { readonly title: string; readonly teams: readonly RosterTeam[] };

export const people = computed((): readonly Person[] => {
  const byId = new Map(machines.value?.map((each) => [each.node, each]));
  const listed = (teams.value ?? [])
    .toSorted((a, b) => Number(b.lookAlike !== null) - Number(a.lookAlike !== null))
    .map((team) => ({ id: team.id, name: team.name, team, machine: byId.get(team.id) }));
  for (const { id } of listed) byId.delete(id);
  const others = [...byId.values()].filter(({ role }) => role !== "juror");
  return [...listed, ...others.map((machine) => ({ id: machine.node, name: machine.displayName, machine }))];
});

function searchText({ name, team }: Person): string {
  return [name, team?.username, team?.category, team?.organization, ...(team?.members ?? [])].join("\n");
}

export function PeopleTable({ onEdit }: { readonly onEdit: ((chosen: Chosen) => void) | undefined }) {
  const text = listTexts();
  const words = dashboardTexts().teams;
  const search = useSignal("");
  const selected = useSignal<ReadonlySet<string>>(new Set());
  const online = new Set(usePolled(presence)?.online);
  const times = new Map(useReply("team-times", {}).value?.teams.map((each) => [each.team, each]));
  const wanted = search.value.trim().toLocaleLowerCase();
  const matching = people.value.filter((each) => searchText(each).toLocaleLowerCase().includes(wanted));
  const chosen = matching.flatMap(({ id, team }) => (team !== undefined && selected.value.has(id) ? [team] : []));
  const labels = (["category", "organization"] as const).filter((label) => labelsOf(label).length > 0);
  const checkbox = (label: string, of: readonly Person[]) => (
    <input
      type="checkbox"
      aria-label={label}
      checked={of.length > 0 && of.every(({ id }) => selected.value.has(id))}
      onChange={({ currentTarget: { checked } }) => {
        const next = new Set(selected.value);
        for (const { id } of of) next[checked ? "add" : "delete"](id);
        selected.value = next;
      }}
    />
  );
  const row = (person: Person) => {
    const { id, name, team, machine } = person;
    const time = times.get(id);
    return (
      <tr key={id}>
        <td>{team !== undefined && checkbox(text.select(name), [person])}</td>
        <Name {...person} />
        <td class="dashboard-well">{team !== undefined && <Username team={team} />}</td>
        {labels.map((label) => (
          <td key={label} class="dashboard-well">
            {team?.[label]}
          </td>
        ))}
        <td>
          {machine !== undefined && (
            <MachineState machine={machine.role === "guest" ? { ...machine, connected: online.has(id) } : machine} />
          )}
        </td>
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
    checkbox(text.selectAll, matching),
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
          onInput={(event) => (search.value = event.currentTarget.value)}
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
        {matching.slice(0, SHOWN_MAX).map(row)}
      </Table>
      {matching.length > SHOWN_MAX && <p class="muted roster-tools">{text.more(matching.length - SHOWN_MAX)}</p>}
    </div>
  );
}

function Name({ id, name, team, machine }: Person) {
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

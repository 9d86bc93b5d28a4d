/** `/dashboard/roster`: the teams with their logins, categories and organizations. */
import { type Signal, useSignal } from "@preact/signals";
import type { RosterTeam } from "../../../src/api/operations/index.ts";
import { ROSTER_FILE } from "../../../src/classroom/rules/roster/index.ts";
import { call } from "../../node.ts";
import { Icon } from "../../parts/icon.tsx";
import { Table } from "../../parts/table.tsx";
import { status } from "../../state/contest.ts";
import { ActionButton } from "../action-button.tsx";
import { PrintCards } from "./cards.tsx";
import { ImportButton } from "./import.tsx";
import { type Label, labelsOf, rosterReply, teams } from "./state.ts";
import { TeamDialog, TeamsDialog } from "./team-dialog.tsx";
import { listTexts } from "./texts.ts";

const SHOWN_MAX = 200;

type Editing =
  | { readonly team: RosterTeam | null }
  | { readonly title: string; readonly teams: readonly RosterTeam[] }
  | null;

export function RosterTab() {
  const text = listTexts();
  const files = useSignal<readonly File[]>([]);
  const editing = useSignal<Editing>(null);
  const all = teams.value;
  if (all === null)
    return rosterReply.fault === null ? (
      <div class="empty" aria-busy="true" />
    ) : (
      <p class="message tone-bad">{rosterReply.fault}</p>
    );
  const close = (): void => void (editing.value = null);
  const isFinal = status.value?.final === true;
  return (
    <section
      class="roster"
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        files.value = Array.from(event.dataTransfer?.files ?? []);
      }}
    >
      <div class="dashboard-bar">
        <h2>{all.length === 0 ? text.title : text.teams(all.length)}</h2>
        <PrintCards class="primary" />
        {!isFinal && (
          <>
            <ImportButton
              files={files}
              label={text.importList}
              isPrimary={all.every(({ username }) => username === null)}
              preview={async (upload) => await call("roster-preview", upload)}
              onImport={async (upload) =>
                await call("import-roster", upload).then(async () => await rosterReply.reload())
              }
            />
            <button type="button" class="button" onClick={() => (editing.value = { team: null })}>
              <Icon name="plus" />
              {text.add}
            </button>
          </>
        )}
        {all.some(({ username }) => username !== null) && (
          <ActionButton onAction={download}>
            <Icon name="download" />
            {text.download}
          </ActionButton>
        )}
      </div>
      {all.length === 0 ? (
        <div class="card empty">
          <strong>{text.empty}</strong>
          <p>{text.lead}</p>
        </div>
      ) : (
        <>
          <Teams all={all} editing={editing} />
          <div class="roster-labels">
            <Labels label="category" title={text.categories} editing={editing} />
            <Labels label="organization" title={text.organizations} editing={editing} />
          </div>
        </>
      )}
      {editing.value !== null &&
        ("team" in editing.value ? (
          <TeamDialog {...editing.value} onClose={close} />
        ) : (
          <TeamsDialog {...editing.value} onClose={close} />
        ))}
    </section>
  );
}

async function download(): Promise<void> {
  const { text } = await call("roster-file", {});
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob([text ?? ""], { type: "text/csv" }));
  link.download = ROSTER_FILE;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

function Teams({ all, editing }: { readonly all: readonly RosterTeam[]; readonly editing: Signal<Editing> }) {
  const text = listTexts();
  const search = useSignal("");
  const selected = useSignal<ReadonlySet<string>>(new Set());
  const wanted = search.value.trim().toLocaleLowerCase();
  const matching = all
    .filter(({ name, username, members, category, organization }) =>
      [name, username, category, organization, ...members].join("\n").toLocaleLowerCase().includes(wanted),
    )
    .toSorted((a, b) => Number(b.lookAlike !== null) - Number(a.lookAlike !== null));
  const chosen = matching.filter(({ id }) => selected.value.has(id));
  const checkbox = (label: string, of: readonly RosterTeam[]) => (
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
  return (
    <div class="card">
      <div class="roster-tools">
        <input
          class="input"
          type="search"
          placeholder={text.search}
          aria-label={text.search}
          value={search.value}
          onInput={(event) => (search.value = event.currentTarget.value)}
        />
        {chosen.length > 0 && (
          <>
            <button
              type="button"
              class="button"
              onClick={() => (editing.value = { title: text.selected(chosen.length), teams: chosen })}
            >
              {text.selected(chosen.length)}
            </button>
            <PrintCards only={chosen} />
          </>
        )}
      </div>
      <Table
        caption={text.title}
        columns={[
          checkbox(text.selectAll, matching),
          text.name,
          text.username,
          text.category,
          text.organization,
          <span key="" class="visually-hidden">
            {text.edit}
          </span>,
        ].map((label) => ({ label }))}
      >
        {matching.slice(0, SHOWN_MAX).map((team) => (
          <tr key={team.id}>
            <td>{checkbox(text.select(team.name), [team])}</td>
            <td class="roster-name">
              <strong>{team.name}</strong>{" "}
              {team.unofficial && <span class="verdict tone-quiet">{text.unofficial}</span>}{" "}
              {team.lookAlike !== null && <span class="verdict tone-slow">{text.looksLike(team.lookAlike)}</span>}
              {team.members.length > 0 && <div class="muted small">{team.members.join(", ")}</div>}
            </td>
            <td>
              {team.username ?? (
                <span class="muted">{team.guestPassword === undefined ? text.selfRegistered : text.joinedByName}</span>
              )}
            </td>
            <td>{team.category}</td>
            <td>{team.organization}</td>
            <td class="number">
              <button
                type="button"
                class="button compact"
                aria-label={text.editOf(team.name)}
                onClick={() => (editing.value = { team })}
              >
                {text.edit}
              </button>
            </td>
          </tr>
        ))}
      </Table>
      {matching.length > SHOWN_MAX && <p class="muted roster-tools">{text.more(matching.length - SHOWN_MAX)}</p>}
    </div>
  );
}

interface LabelsProps {
  readonly label: Label;
  readonly title: string;
  readonly editing: Signal<Editing>;
}

function Labels({ label, title, editing }: LabelsProps) {
  const text = listTexts();
  const labels = labelsOf(label);
  return (
    <section class="card padded">
      <h3>{title}</h3>
      {labels.length === 0 && <p class="muted">{text.labelsMore}</p>}
      <ul>
        {labels.map(([name, members]) => (
          <li key={name}>
            <span>{name}</span>
            <span class="muted">{text.teams(members.length)}</span>
            <button
              type="button"
              class="button compact"
              aria-label={text.editOf(name)}
              onClick={() => (editing.value = { title: name, teams: members })}
            >
              {text.edit}
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** The registered teams, the state of their machines, and bans. */
import { useState } from "preact/hooks";
import type { MachineView } from "../../../src/api/operations/index.ts";
import { outageTexts } from "../../texts/en/outages.ts";
import { call } from "../../node.ts";
import { toast } from "../../parts/announce.tsx";
import { Dialog } from "../../parts/dialog.tsx";
import { Table } from "../../parts/table.tsx";
import { milliseconds } from "../../parts/quantity.ts";
import type { Tone } from "../../parts/verdict.tsx";
import { life, status } from "../../state/contest.ts";
import { juryTexts } from "../../texts/en/organizer/jury.ts";
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";
import { t } from "../../texts/index.ts";
import { ActionButton } from "../action-button.tsx";
import { order } from "../commands.ts";
import { teamPath } from "../jury/paths.ts";
import { TrustedJudges } from "./judges.tsx";
import { Organizers } from "./organizers.tsx";
import { machines, machinesReply } from "./state.ts";
import { isClass } from "../../state/classroom.ts";
import { teachingTexts } from "../../texts/en/organizer/teaching.ts";
import { peopleTexts } from "../../texts/en/organizer/people.ts";
import { usePolled } from "../../parts/polled.ts";
import { presence } from "../setup/guest-address.tsx";

/** The same threshold as in `dikast doctor`. */
const CLOCK_OFF_MS = 1_000;

/** Teams with problems come first, and the search finds the rest. */
const SHOWN_MAX = 200;

export function TeamsTab() {
  const words = dashboardTexts().teams;
  const [search, setSearch] = useState("");
  const online = new Set(usePolled(presence)?.online);
  if (machines.value === null) return <div class="empty" aria-busy="true" />;
  const wanted = search.trim().toLowerCase();
  // Pupils in browsers are in the class's own list.
  const listed = machines.value
    .filter(({ role }) => role !== "guest" || !isClass.value)
    .map((each) => (each.role === "guest" ? { ...each, connected: online.has(each.node) } : each));
  const hasMachines = listed.some(({ role }) => role !== "guest");
  const shown = listed
    .filter(({ displayName }) => displayName.toLowerCase().includes(wanted))
    .toSorted((a, b) => rankOf(a) - rankOf(b) || a.displayName.localeCompare(b.displayName));
  const present = listed.filter(({ removed }) => removed === null);
  return (
    <section class="dashboard-teams">
      <div class="dashboard-bar" hidden={isClass.value}>
        <h2>{dashboardTexts().opening.registered(present.length)}</h2>
        <input
          class="input dashboard-search"
          type="search"
          placeholder={t().board.search}
          aria-label={t().board.search}
          value={search}
          onInput={(event) => setSearch(event.currentTarget.value)}
        />
      </div>
      <div class="card" hidden={isClass.value && listed.length === 0}>
        <Table
          caption={isClass.value ? teachingTexts().machines : words.caption}
          columns={[
            { label: isClass.value ? peopleTexts().name : words.team },
            { label: words.machine },
            ...(hasMachines
              ? [
                  { label: words.problems, isNumber: true },
                  { label: words.clock },
                  { label: words.reach },
                  { label: words.group },
                  { label: outageTexts().given, isNumber: true },
                  { label: outageTexts().used, isNumber: true },
                ]
              : []),
            { label: words.actions, isQuiet: true },
          ]}
        >
          {shown.slice(0, SHOWN_MAX).map((machine) => (
            <Row key={machine.node} machine={machine} hasMachines={hasMachines} />
          ))}
        </Table>
        {shown.length > SHOWN_MAX && <p class="muted padded">{dashboardTexts().more(shown.length - SHOWN_MAX)}</p>}
      </div>
      <TrustedJudges />
      <Organizers />
    </section>
  );
}

/** Sorts machines with problems first. */
function rankOf(machine: MachineView): number {
  const { removed, connected, problems, judges, clockOffMs, disk, isShortOfMemory, reach } = machine;
  if (removed !== null) return 4;
  if (machine.role === "guest") return connected ? 3 : 2;
  if (!connected) return 0;
  if (judges === false || Math.abs(clockOffMs ?? 0) > CLOCK_OFF_MS) return 1;
  if (disk === "low" || disk === "nearly-full" || isShortOfMemory === true || reach === "none") return 1;
  return problems === 1 ? 3 : 2;
}

function stateOf(machine: MachineView): readonly [Tone, string] {
  const { removed, disqualified, connected, judges, role, problems, disk, isShortOfMemory } = machine;
  const words = dashboardTexts().teams;
  if (removed !== null) return ["quiet", removed === "" ? words.removed : `${words.removed}: ${removed}`];
  if (disqualified !== null)
    return ["bad", disqualified === "" ? words.disqualified : `${words.disqualified}: ${disqualified}`];
  if (role === "guest") return connected ? ["good", words.guest] : ["quiet", `${words.guest} · ${words.away}`];
  if (!connected) return ["bad", words.away];
  if (disk === "nearly-full") return ["bad", words.diskFull];
  if (judges === false) return ["slow", words.judgesNot];
  if (disk === "low") return ["slow", words.diskLow];
  if (isShortOfMemory === true) return ["slow", words.memoryLow];
  if (problems !== null && problems < 1) return ["pending", words.fetching];
  return ["good", role === "juror" ? words.juror : words.ready];
}

function Row({ machine, hasMachines }: { readonly machine: MachineView; readonly hasMachines: boolean }) {
  const words = dashboardTexts().teams;
  const { displayName, connected, problems, clockOffMs, reach, cluster, isCentralLeader, isClusterLeader } = machine;
  const [tone, state] = stateOf(machine);
  const isOff = clockOffMs !== null && Math.abs(clockOffMs) > CLOCK_OFF_MS;
  return (
    <tr>
      <td>
        <span class="dashboard-team">
          <strong>
            {life.value === null || machine.role === "juror" || machine.removed !== null ? (
              displayName
            ) : (
              <a href={teamPath(machine.node)}>{displayName}</a>
            )}
          </strong>
          {machine.removed === null && machine.role !== "juror" && <TeamLocation machine={machine} />}
        </span>
      </td>
      <td>
        <span class={`verdict tone-${tone}`}>{state}</span>
      </td>
      {hasMachines && (
        <>
          <td class={problems === 1 ? "number dashboard-well" : "number"}>
            {!connected || problems === null ? "" : `${Math.floor(problems * 100)} %`}
          </td>
          <td class={isOff ? "dashboard-bad" : "muted dashboard-well"}>
            {clockOffMs === null || !connected
              ? ""
              : isOff
                ? words.clockOff(milliseconds(Math.abs(clockOffMs)), clockOffMs > 0)
                : words.clockRight}
          </td>
          <td class={reach === "none" ? "dashboard-bad" : "muted dashboard-well"}>
            {reach === null || !connected ? "" : words.reached[reach]}
          </td>
          <td class="dashboard-well">
            {cluster === null ? "" : cluster + 1}
            {isCentralLeader ? ` · ${words.leader}` : isClusterLeader ? ` · ${words.head}` : ""}
          </td>
          <td class="number dashboard-well">{machine.work && milliseconds(machine.work.givenMs)}</td>
          <td class="number dashboard-well">{machine.work && milliseconds(machine.work.usedMs)}</td>
        </>
      )}
      <td class="number">
        <Removal machine={machine} />
      </td>
    </tr>
  );
}

/** The team's location, which is shown on balloons and printouts. */
function TeamLocation({ machine: { node, displayName, place } }: { readonly machine: MachineView }) {
  const words = dashboardTexts().teams;
  const keep = async (text: string): Promise<void> => {
    try {
      await call("place-team", { team: node, place: text });
    } catch (error) {
      toast(error instanceof Error ? error.message : String(error), { tone: "bad" });
    }
  };
  return (
    <input
      class="input dashboard-location"
      maxLength={60}
      placeholder={words.place}
      aria-label={words.placeOf(displayName)}
      // With `value`, each poll would overwrite what is being typed.
      defaultValue={place}
      onChange={(event) => void keep(event.currentTarget.value)}
    />
  );
}

/** A ban before the start is permanent. A disqualification can be reverted. */
export function Removal({ machine }: { readonly machine: MachineView }) {
  const words = dashboardTexts().teams;
  const [isOpen, setOpen] = useState(false);
  const [reason, setReason] = useState("");
  const { node, displayName, disqualified, removed, role } = machine;
  if (removed !== null || status.value?.final === true) return null;
  const isBefore = life.value === null;
  if (!isBefore && role === "juror") return null;
  if (disqualified !== null)
    return (
      <ActionButton
        class="compact"
        onAction={async () =>
          await order({ type: "disqualify", node, out: false, reason: "" }).finally(() => void machinesReply.reload())
        }
      >
        {words.back}
      </ActionButton>
    );
  const remove = async (): Promise<unknown> => {
    const given = isBefore
      ? await call("ban", { node, reason: reason.trim() })
      : await order({ type: "disqualify", node, out: true, reason: reason.trim() });
    setOpen(false);
    await machinesReply.reload();
    return given;
  };
  const verb = isBefore ? words.ban : words.disqualify;
  return (
    <>
      <button type="button" class="button compact" onClick={() => setOpen(true)}>
        {verb}
      </button>
      {isOpen && (
        <Dialog title={`${verb}: ${displayName}`} onClose={() => setOpen(false)}>
          <p>{isBefore ? words.banMore : words.disqualifyMore}</p>
          <label class="field">
            {dashboardTexts().clock.reason}
            <input
              class="input"
              maxLength={200}
              value={reason}
              onInput={(event) => setReason(event.currentTarget.value)}
            />
          </label>
          {!isBefore && <p class="muted small">{juryTexts().logReveals}</p>}
          <div class="dialog-actions">
            <ActionButton class="primary" onAction={remove}>
              {verb}
            </ActionButton>
          </div>
        </Dialog>
      )}
    </>
  );
}

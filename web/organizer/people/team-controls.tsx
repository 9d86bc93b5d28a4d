/** A team's state, location and removal. */
import type { MachineView } from "../../../src/api/operations/index.ts";
import { call } from "../../node.ts";
import type { Tone } from "../../parts/verdict.tsx";
import { life, status } from "../../state/contest.ts";
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";
import { juryTexts } from "../../texts/en/organizer/jury.ts";
import { ActionButton } from "../action-button.tsx";
import { issueCommand } from "../commands.ts";
import { machinesReply } from "../dashboard/state.ts";
import { reloadPeople } from "../roster/state.ts";
import { toastError } from "../../error-text.ts";
import { type Field, FormButton } from "../jury/form-dialog.tsx";

export function MachineState({ machine }: { readonly machine: MachineView }) {
  const [tone, state] = stateOf(machine);
  return <span class={`verdict tone-${tone}`}>{state}</span>;
}

function stateOf(machine: MachineView): readonly [Tone, string] {
  const { removed, disqualified, connected, judges, role, problems, disk, isShortOfMemory } = machine;
  const words = dashboardTexts().teams;
  if (removed !== null) return ["quiet", removed === "" ? words.removed : `${words.removed}: ${removed}`];
  if (disqualified !== null)
    return ["bad", disqualified === "" ? words.disqualified : `${words.disqualified}: ${disqualified}`];
  if (role === "guest") return connected ? ["good", words.guest] : ["quiet", words.away];
  if (!connected) return ["bad", words.away];
  if (disk === "nearly-full") return ["bad", words.diskFull];
  if (judges === false) return ["slow", words.judgesNot];
  if (disk === "low") return ["slow", words.diskLow];
  if (isShortOfMemory === true) return ["slow", words.memoryLow];
  if (problems !== null && problems < 1) return ["pending", words.fetching];
  return ["good", role === "juror" ? words.juror : words.ready];
}

/** The team's location, which is shown on balloons and printouts. */
export function TeamLocation({ machine: { node, displayName, place } }: { readonly machine: MachineView }) {
  const words = dashboardTexts().teams;
  const keep = async (text: string): Promise<unknown> =>
    await call("place-team", { team: node, place: text }).catch(toastError);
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

async function reload(): Promise<void> {
  await Promise.all([machinesReply.reload(), reloadPeople()]);
}

/** A ban before the start is permanent. A disqualification can be reverted. */
export function Removal({ machine }: { readonly machine: MachineView }) {
  const words = dashboardTexts().teams;
  const { node, displayName, disqualified, removed, role } = machine;
  if (removed !== null || status.value?.final === true) return null;
  const isBefore = life.value === null;
  if (!isBefore && role === "juror") return null;
  if (disqualified !== null)
    return (
      <ActionButton
        class="compact"
        onAction={async () =>
          await issueCommand({ type: "disqualify", node, out: false, reason: "" }).finally(() => void reload())
        }
      >
        {words.back}
      </ActionButton>
    );
  const remove = async (field: Field): Promise<unknown> => {
    const given = isBefore
      ? await call("ban", { node, reason: field("reason") })
      : await issueCommand({ type: "disqualify", node, out: true, reason: field("reason") });
    await reload();
    return given;
  };
  const verb = isBefore ? words.ban : words.disqualify;
  return (
    <FormButton class="compact" label={verb} title={`${verb}: ${displayName}`} submit={verb} onSubmit={remove}>
      <p>{isBefore ? words.banMore : words.disqualifyMore}</p>
      <label class="field">
        {dashboardTexts().clock.reason}
        <input class="input" name="reason" maxLength={200} autocomplete="off" />
      </label>
      {!isBefore && <p class="muted small">{juryTexts().reasonIsPrivate}</p>}
    </FormButton>
  );
}

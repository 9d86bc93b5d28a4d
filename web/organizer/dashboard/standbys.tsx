/** Says which machine the contest cannot do without, and offers a standby and the recovery key. */
import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call, type ReplyOf } from "../../node.ts";
import { CopyButton } from "../../parts/copy-button.tsx";
import { Dialog } from "../../parts/dialog.tsx";
import { resource } from "../../resource.ts";
import { status } from "../../state/contest.ts";
import { standbyTexts } from "../../texts/en/organizer/standbys.ts";
import { ActionButton } from "../action-button.tsx";

const standbys = resource("standbys", {});
/** A standby falls silent, or catches up, without an event. */
const POLL_INTERVAL_MS = 5_000;

export function Standbys() {
  useEffect(() => {
    const timer = setInterval(() => document.hidden || void standbys.reload(), POLL_INTERVAL_MS);
    return () => clearInterval(timer);
  }, []);
  const words = standbyTexts();
  if (standbys.value === null || status.value?.final === true) return null;
  const { risk, machines, hasKey, copies, precautions } = standbys.value;
  // The recovery key opens only what another node holds.
  const usable = risk?.cause === "alone" ? precautions.filter((each) => each !== "recovery-key" || copies > 0) : [];
  const warning = risk && words.risk(risk.machine ?? words.thisMachine, words.remedies[risk.cause](risk.other));
  const others = machines.filter(({ isSelf }) => !isSelf);
  return (
    <section class="card padded dashboard-form standbys" aria-label={words.title}>
      <h2>{words.title}</h2>
      <p>{usable.length > 0 ? usable.map((each) => words.precautions[each]).join(" ") : (warning ?? words.safe)}</p>
      {others.length > 0 && (
        <ul class="dashboard-people">
          {others.map(({ node, name, state, role }) => (
            <li key={node}>
              <span class={`verdict tone-${state === "ready" ? "good" : "quiet"}`}>{words.states[state]}</span>
              <strong>{name}</strong>
              {hasKey && role !== "partner" && (
                <ActionButton
                  class="compact"
                  confirm={{ title: words.remove, text: words.removeQuestion(name), yes: words.remove }}
                  onAction={async () => await call("remove-standby", { node })}
                >
                  {words.remove}
                </ActionButton>
              )}
            </li>
          ))}
        </ul>
      )}
      {hasKey && (
        <div class="standby-buttons">
          <AddStandby />
          <RecoveryKey copies={copies} />
        </div>
      )}
    </section>
  );
}

function AddStandby() {
  const words = standbyTexts();
  const invite = useSignal<string | null>(null);
  return (
    <>
      <ActionButton onAction={async () => (invite.value = (await call("standby-invite", {})).invite)}>
        {words.add}
      </ActionButton>
      {invite.value !== null && (
        <Dialog title={words.add} onClose={() => (invite.value = null)}>
          <p>{words.addMore}</p>
          <div class="dashboard-write">
            <input class="input" readOnly aria-label={words.invite} value={invite.value} />
            <CopyButton text={invite.value} label={words.invite} />
          </div>
        </Dialog>
      )}
    </>
  );
}

/** The key is fetched only on request, because the dashboard is often on a projector. */
function RecoveryKey({ copies }: { readonly copies: number }) {
  const words = standbyTexts();
  const shown = useSignal<ReplyOf<"recovery-key"> | null>(null);
  return (
    <>
      <ActionButton onAction={async () => (shown.value = await call("recovery-key", {}))}>{words.key}</ActionButton>
      <ActionButton
        confirm={{ title: words.replace, text: words.replaceMore, yes: words.replace }}
        onAction={async () => (shown.value = await call("replace-recovery-key", {}))}
      >
        {words.replace}
      </ActionButton>
      {shown.value !== null && (
        <Dialog title={words.keyOf(shown.value.name)} onClose={() => (shown.value = null)}>
          <code class="recovery-key">{shown.value.key}</code>
          <p>{words.keyMore}</p>
          <p>{words.keyHow}</p>
          <p class={`message tone-${copies === 0 ? "slow" : "good"}`}>{words.copies(copies)}</p>
          <div class="dialog-actions">
            <CopyButton text={shown.value.key} label={words.key} />
            <button type="button" class="button primary" onClick={() => print()}>
              {words.print}
            </button>
          </div>
        </Dialog>
      )}
    </>
  );
}

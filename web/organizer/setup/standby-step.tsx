/** The step of inviting people that adds a second machine. The dashboard shows the same sentence and button. */
import { useSignal } from "@preact/signals";
import { ifStoppedText } from "../../../protocol/model/if-stopped.ts";
import { secondPathLines } from "../../../protocol/model/second-paths.ts";
import { call, type ReplyOf } from "../../node.ts";
import { Dialog } from "../../parts/dialog.tsx";
import { resource } from "../../resource.ts";
import { status } from "../../state/contest.ts";
import { standbyTexts } from "../../texts/en/organizer/standbys.ts";
import { ActionButton } from "../action-button.tsx";
import { CopyField } from "../parts.tsx";
import { usePolled } from "../../parts/polled.ts";

const standbys = resource("standbys", {});

/** Null until loaded, and once the results are final. */
export function useStandbys(): ReplyOf<"standbys"> | null {
  // A standby falls silent, or catches up, without an event.
  const reply = usePolled(standbys);
  return status.value?.final === true ? null : reply;
}

/** It is kept current while a view calls {@link useStandbys}. */
export function knownSecondPaths(): ReplyOf<"standbys">["secondPaths"] {
  return standbys.value?.secondPaths;
}

export function IfStopped({ reply }: { readonly reply: ReplyOf<"standbys"> }) {
  const words = standbyTexts();
  const { ifStopped, secondPaths, needsStun = false } = reply;
  if (ifStopped === undefined) return null;
  return (
    <div class="if-stopped">
      <p>{ifStoppedText(ifStopped, words.ifStopped)}</p>
      {secondPaths !== undefined && <p>{secondPathLines(secondPaths, words.secondPaths).join(" ")}</p>}
      {(needsStun || reply.stun?.isMissing === false) && <StunChoice />}
    </div>
  );
}

/** For the poster, because a page cannot be reloaded while its host is off. */
export function SpareAddress({ isForOutside }: { readonly isForOutside: boolean }) {
  const address = standbys.value?.spare?.[isForOutside ? "outside" : "nearby"];
  return address === undefined ? null : <p>{standbyTexts().poster(address)}</p>;
}

export function StandbyStep() {
  const words = standbyTexts();
  const reply = useStandbys();
  if (reply === null) return null;
  return (
    <section class="card padded invite-row" aria-label={words.step}>
      <IfStopped reply={reply} />
      {reply.hasKey && <AddStandby label={reply.machines.length < 2 ? words.addSecond : words.addAnother} />}
    </section>
  );
}

/** Offers a public STUN server if the contest has none, and lets the organizer take her choice back. */
function StunChoice() {
  const words = standbyTexts();
  const { chosen = [], isMissing = false, canStop = false } = standbys.value?.stun ?? {};
  if (!isMissing && !canStop) return null;
  return (
    <div class={`message tone-${isMissing ? "slow" : "quiet"}`}>
      <p>
        {isMissing ? words.ifStopped.stunOffer : words.usesStun(chosen.join(", "))} {words.ifStopped.stunLearns}
      </p>
      <ActionButton onAction={async () => await call("choose-stun", { server: isMissing ? "public" : "none" })}>
        {isMissing ? words.useStun : words.stopStun}
      </ActionButton>
    </div>
  );
}

export function AddStandby({ label = standbyTexts().add }: { readonly label?: string }) {
  const words = standbyTexts();
  const invite = useSignal<string | null>(null);
  return (
    <>
      <ActionButton onAction={async () => (invite.value = (await call("standby-invite", {})).invite)}>
        {label}
      </ActionButton>
      {invite.value !== null && (
        <Dialog title={label} onClose={() => (invite.value = null)}>
          <p>{words.stepMore}</p>
          <p>{words.addMore}</p>
          <CopyField text={invite.value} label={words.invite} />
          <StunChoice />
        </Dialog>
      )}
    </>
  );
}

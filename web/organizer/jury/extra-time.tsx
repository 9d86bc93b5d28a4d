/** The buttons and dialogs that give one team extra time, or a whole new window. */
import { useState } from "preact/hooks";
import { call, type ReplyOf } from "../../node.ts";
import { duration } from "../../parts/time.tsx";
import { contestNow, life, status } from "../../state/contest.ts";
import { now } from "../../state/time.ts";
import { juryTexts } from "../../texts/en/organizer/jury.ts";
import { issueCommand } from "../commands.ts";
import { type Field, FormDialog } from "./form-dialog.tsx";
import { gradeTexts } from "../../texts/en/organizer/grades.ts";

const MINUTE_MS = 60_000;
const MINUTES_MAX = 31 * 24 * 60;

type TeamTime = ReplyOf<"team-times">["teams"][number];
type Mode = "total" | "from-now" | "restart";

export function ExtraTimeButton({ of }: { readonly of: TeamTime }) {
  /** Decided when the dialog opens, so that its field does not change its meaning while someone types. */
  const [mode, setMode] = useState<Mode | null>(null);
  if (status.value?.final === true || life.value?.refuses?.extraTime === true) return null;
  const words = juryTexts();
  const open = (): void => {
    const endsAt = of.startedAt === null ? (status.peek()?.endsAt ?? null) : of.endsAt;
    const endWithExtra = endsAt !== null && of.startedAt === null ? endsAt + of.extraMs : endsAt;
    setMode(endWithExtra !== null && endWithExtra <= contestNow() ? "from-now" : "total");
  };
  const close = (): void => setMode(null);
  return (
    <>
      <button type="button" class="button compact" onClick={open}>
        {status.value?.isExam === true && life.value?.over === true && (of.endsAt ?? 0) <= now.value
          ? gradeTexts().laterSitting
          : words.extraTime}
      </button>{" "}
      {status.value?.window !== undefined && of.startedAt !== null && (
        <RestartButton onClick={() => setMode("restart")} />
      )}
      {mode === "restart" && <RestartDialog of={of} onClose={close} />}
      {mode !== null && mode !== "restart" && <ExtraTimeDialog of={of} isTotal={mode === "total"} onClose={close} />}
    </>
  );
}

/** A window closes with the contest, so there is none to restart after its end. */
function RestartButton({ onClick }: { readonly onClick: () => void }) {
  if ((status.value?.endsAt ?? Number.POSITIVE_INFINITY) <= now.value) return null;
  return (
    <button type="button" class="button compact" onClick={onClick}>
      {juryTexts().restart}
    </button>
  );
}

interface DialogProps {
  readonly of: TeamTime;
  readonly onClose: () => void;
}

function ExtraTimeDialog({ of, isTotal, onClose }: DialogProps & { readonly isTotal: boolean }) {
  const words = juryTexts();
  const send = async (field: Field): Promise<"done" | "kept"> => {
    const [extraMs, reason] = [Number(field("minutes")) * MINUTE_MS, field("reason")];
    if (isTotal)
      return extraMs === of.extraMs
        ? "done"
        : await issueCommand({ type: "extra-time", node: of.team, extraMs, reason });
    if (extraMs === 0) throw new Error(words.needsMinutes);
    await call("reopen-time", { team: of.team, fromNowMs: extraMs, reason });
    return "done";
  };
  const isSitting = !isTotal && status.value?.isExam === true;
  const fromNowMore = isSitting ? gradeTexts().laterSittingMore : words.reopenMore;
  return (
    <FormDialog
      title={`${isSitting ? gradeTexts().laterSitting : words.extraTime}: ${of.displayName}`}
      submit={words.save}
      onSubmit={send}
      onClose={onClose}
    >
      <p>{isTotal ? words.extraTimeMore : fromNowMore}</p>
      <Minutes label={isTotal ? words.extraMinutes : words.minutesFromNow} initialMs={isTotal ? of.extraMs : 0} />
      <Reason />
    </FormDialog>
  );
}

function RestartDialog({ of, onClose }: DialogProps) {
  const words = juryTexts();
  const send = async (field: Field): Promise<"done" | "kept"> => {
    const [extraMs, reason] = [Number(field("minutes")) * MINUTE_MS, field("reason")];
    const result = await issueCommand({ type: "restart-window", node: of.team, reason });
    return extraMs === of.extraMs ? result : await issueCommand({ type: "extra-time", node: of.team, extraMs, reason });
  };
  return (
    <FormDialog title={`${words.restart}: ${of.displayName}`} submit={words.restart} onSubmit={send} onClose={onClose}>
      <p>{words.restartMore}</p>
      {/* Extra time that reopened the old window can amount to days, so it is not carried over unasked. */}
      {of.extraMs > 0 && <Minutes label={words.extraAfterRestart(duration(of.extraMs, true))} initialMs={0} />}
      <Reason />
    </FormDialog>
  );
}

function Minutes({ label, initialMs }: { readonly label: string; readonly initialMs: number }) {
  const initial = String(Math.round(initialMs / MINUTE_MS));
  return (
    <label class="field">
      {label}
      <input class="input" type="number" name="minutes" required min={0} max={MINUTES_MAX} defaultValue={initial} />
    </label>
  );
}

function Reason() {
  return (
    <>
      <label class="field">
        {juryTexts().publicReason}
        <input class="input" name="reason" maxLength={200} autocomplete="off" />
      </label>
      <p class="muted small">{juryTexts().reasonIsPrivate}</p>
    </>
  );
}

/** Before the start, moves the start and changes the length. */
import { useState } from "preact/hooks";
import { Dialog } from "../../parts/dialog.tsx";
import { status } from "../../state/contest.ts";
import { roundTexts } from "../../texts/en/organizer/round.ts";
import { ActionButton } from "../action-button.tsx";
import { issueCommand } from "../commands.ts";
import { localOf } from "../local-time.ts";

const MINUTE_MS = 60_000;
const DELAYS = [5, 10, 15, 30];

export function Reschedule() {
  const words = roundTexts().schedule;
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" class="button" onClick={() => setOpen(true)}>
        {words.title}
      </button>
      {isOpen && <ScheduleDialog onClose={() => setOpen(false)} />}
    </>
  );
}

function ScheduleDialog({ onClose }: { readonly onClose: () => void }) {
  const words = roundTexts().schedule;
  const startsAt = status.value?.startsAt ?? null;
  const durationMs = status.value?.durationMs ?? 0;
  // A field that was not touched changes nothing, even if another organizer has changed its value meanwhile.
  const [start, setStart] = useState<string | null>(null);
  const [minutes, setMinutes] = useState<string | null>(null);
  const isValid = start !== "" && (minutes === null || Number(minutes) > 0);
  const postpone = async (to: number): Promise<void> => {
    await issueCommand({ type: "schedule", startsAt: to });
    onClose();
  };
  const save = async (): Promise<void> => {
    const byMs = minutes === null ? 0 : Math.round(Number(minutes) * MINUTE_MS) - durationMs;
    if (start !== null) await issueCommand({ type: "schedule", startsAt: new Date(start).getTime() });
    if (byMs !== 0) await issueCommand({ type: "extend", byMs });
    onClose();
  };
  return (
    <Dialog title={words.title} onClose={onClose}>
      <p>{words.more}</p>
      {startsAt !== null && (
        <div class="setup-buttons">
          {DELAYS.map((delay) => (
            <ActionButton key={delay} onAction={async () => await postpone(startsAt + delay * MINUTE_MS)}>
              {words.later(delay)}
            </ActionButton>
          ))}
        </div>
      )}
      <label class="field">
        {words.start}
        <input
          class="input"
          type="datetime-local"
          value={start ?? (startsAt === null ? "" : localOf(startsAt))}
          onInput={(event) => setStart(event.currentTarget.value)}
        />
      </label>
      <label class="field">
        {words.length}
        <input
          class="input"
          type="number"
          min={1}
          value={minutes ?? `${Math.round(durationMs / MINUTE_MS)}`}
          onInput={(event) => setMinutes(event.currentTarget.value)}
        />
      </label>
      <div class="dialog-actions">
        <ActionButton class="primary" disabled={!isValid || (start ?? minutes) === null} onAction={save}>
          {words.save}
        </ActionButton>
      </div>
    </Dialog>
  );
}

/** Starts a rehearsal and shows its progress. */
import { useState } from "preact/hooks";
import type { Setup } from "../../../src/api/operations/index.ts";
import { call } from "../../node.ts";
import { withToast } from "./state.ts";
import { setupTexts } from "../../texts/en/organizer/setup.ts";

const PARTICIPANTS = [3, 5, 9, 15];
const TONES = { running: "pending", good: "good", bad: "bad", stopped: "quiet" } as const;

export function Rehearsal({ setup: { rehearsal } }: { readonly setup: Setup }) {
  const text = setupTexts().rehearsal;
  const [participants, setParticipants] = useState(PARTICIPANTS[0] ?? 3);
  const isRunning = rehearsal?.state === "running";
  return (
    <section class="setup-section">
      <p class="muted">{text.lead}</p>
      <div class="setup-buttons">
        <button
          type="button"
          class="button"
          onClick={() =>
            void withToast(async () => await call("rehearse", { participants: isRunning ? null : participants }))
          }
        >
          {isRunning ? text.stop : rehearsal === null ? text.start : text.again}
        </button>
        {!isRunning && (
          <label class="setup-inline">
            {text.participants}
            <select
              class="input compact"
              value={participants}
              onChange={(event) => setParticipants(Number(event.currentTarget.value))}
            >
              {PARTICIPANTS.map((count) => (
                <option key={count}>{count}</option>
              ))}
            </select>
          </label>
        )}
      </div>
      {rehearsal !== null && (
        <div class={`message setup-rehearsal tone-${TONES[rehearsal.state]}`} role="status">
          <strong>
            {isRunning && <span class="spinner" />} {text.states[rehearsal.state]}
          </strong>
          {rehearsal.submissions > 0 && <span>{text.progress(rehearsal.asExpected, rehearsal.submissions)}</span>}
          <ol>
            {rehearsal.news.map((line, at) => (
              <li key={`${at} ${line}`}>{line}</li>
            ))}
          </ol>
        </div>
      )}
    </section>
  );
}

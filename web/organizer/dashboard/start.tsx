/** Starts the contest, now or after a delay. */
import { useState } from "preact/hooks";
import { call } from "../../node.ts";
import { life, status } from "../../state/contest.ts";
import { t } from "../../texts/index.ts";
import { ActionButton } from "../action-button.tsx";
import { nodes } from "./state.ts";

const MINUTE_MS = 60_000;
const MINUTES = [1, 5, 10, 15, 30];
/** A verdict needs a majority of a cluster, and the submitter's own vote does not count. */
const MACHINES_MIN = 3;

export function StartContest() {
  const words = t().dashboard.opening;
  const [minutes, setMinutes] = useState(0);
  const there = nodes.value?.filter(({ removed, connected }) => removed === null && connected).length ?? 0;
  // The roster is signed, so the contest will start automatically.
  if (life.value !== null || status.value?.startsAt != null) return null;
  const text = (
    <div class="dashboard-form">
      <p>{words.openMore(there)}</p>
      {there < MACHINES_MIN && <p class="message tone-slow">{words.tooFew(MACHINES_MIN)}</p>}
      <label class="field">
        {words.begins}
        <select
          class="input"
          value={String(minutes)}
          onChange={(event) => setMinutes(Number(event.currentTarget.value))}
        >
          <option value="0">{words.now}</option>
          {MINUTES.map((each) => (
            <option key={each} value={String(each)}>
              {words.in(each)}
            </option>
          ))}
        </select>
      </label>
    </div>
  );
  return (
    <ActionButton
      class="primary"
      disabled={there === 0}
      confirm={{ title: words.open, text, yes: words.open }}
      onAction={async () => await call("open-contest", { inMs: minutes === 0 ? null : minutes * MINUTE_MS })}
    >
      {words.open}
    </ActionButton>
  );
}

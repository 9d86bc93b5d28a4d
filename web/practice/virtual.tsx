/** Starts and ends a virtual participation. */
import { useState } from "preact/hooks";
import { call } from "../node.ts";
import { toast } from "../parts/announce.tsx";
import { Dialog } from "../parts/dialog.tsx";
import { duration } from "../parts/time.tsx";
import { go } from "../router.ts";
import { status } from "../state/contest.ts";
import { t } from "../texts/index.ts";
import { practice } from "./state.ts";
import { words } from "./texts.ts";

function showError(error: unknown): void {
  toast(error instanceof Error ? error.message : String(error), { tone: "bad" });
}

export function VirtualParticipation() {
  const virtual = practice.value?.virtual ?? null;
  return (
    <section class="card padded practice-card">
      <h2>{words().virtual}</h2>
      {status.value?.phase === "running" ? <Running /> : <Start earlierName={virtual?.name ?? null} />}
    </section>
  );
}

function Start({ earlierName }: { readonly earlierName: string | null }) {
  const [typed, setTyped] = useState<string | null>(null);
  const name = typed ?? earlierName ?? "";
  const start = (event: Event): void => {
    event.preventDefault();
    call("start-virtual", { name }).then(() => go("/problems"), showError);
  };
  return (
    <form onSubmit={start}>
      <p>{earlierName === null ? words().virtualMore(duration(status.value?.durationMs ?? 0)) : words().finished}</p>
      <label>
        {words().name}
        <input
          class="input"
          required
          maxLength={60}
          value={name}
          onInput={(event) => setTyped(event.currentTarget.value)}
        />
      </label>
      <button type="submit" class="button primary">
        {earlierName === null ? words().start : words().startAgain}
      </button>
    </form>
  );
}

function Running() {
  const [isAsking, setAsking] = useState(false);
  return (
    <>
      <p>{words().running}</p>
      <button type="button" class="button" onClick={() => setAsking(true)}>
        {words().end}
      </button>
      {isAsking && (
        <Dialog title={words().endQuestion} onClose={() => setAsking(false)}>
          <p>{words().endMore}</p>
          <div class="dialog-actions">
            <button type="button" class="button" onClick={() => setAsking(false)}>
              {t().common.cancel}
            </button>
            <button type="button" class="button primary" onClick={() => void call("end-virtual", {}).catch(showError)}>
              {words().end}
            </button>
          </div>
        </Dialog>
      )}
    </>
  );
}

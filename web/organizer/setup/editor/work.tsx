/** The editor's requests that run programs. They share one upload at the node, so only one is under way at a time. */
import { signal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { messageOf } from "../../../error-text.ts";

/** True while any part of the editor has a request under way. */
export const isWorking = signal(false);

interface Work {
  /** True while this part's own request is under way. */
  readonly isBusy: boolean;
  readonly error: string;
  readonly setError: (error: string) => void;
  /** Does nothing while any other work is under way. */
  readonly start: (task: () => Promise<unknown>) => Promise<void>;
}

export function useWork(): Work {
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState("");
  const start: Work["start"] = async (task) => {
    if (isWorking.peek()) return;
    isWorking.value = true;
    setBusy(true);
    setError("");
    await task().catch((failure: unknown) => setError(messageOf(failure)));
    setBusy(false);
    isWorking.value = false;
  };
  return { isBusy, error, setError, start };
}

interface WorkButtonProps {
  readonly work: Work;
  readonly disabled?: boolean;
  readonly task: () => Promise<unknown>;
  readonly children: ComponentChildren;
}

export function WorkButton({ work: { isBusy, start }, disabled = false, task, children }: WorkButtonProps) {
  return (
    <button
      type="button"
      class="button"
      disabled={!isBusy && (disabled || isWorking.value)}
      aria-busy={isBusy}
      onClick={() => void start(task)}
    >
      {isBusy && <span class="spinner" />}
      {children}
    </button>
  );
}

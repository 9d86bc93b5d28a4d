/** The requests that have failed and are being repeated. */
import { computed, signal } from "@preact/signals";

type Awaited = "script" | "data";

const requests = signal<ReadonlyMap<unknown, Awaited>>(new Map());

/** What the page is waiting for, or null. */
export const waitingFor = computed(() => [...requests.value.values()][0] ?? null);

/** Pass null when the request has ended. */
export function setWaiting(request: unknown, awaited: Awaited | null): void {
  if ((requests.peek().get(request) ?? null) === awaited) return;
  const changed = new Map(requests.peek());
  if (awaited === null) changed.delete(request);
  else changed.set(request, awaited);
  requests.value = changed;
}

/** Waits for something that the page can do without, but only for as long as no request fails. */
export async function unlessDelayed<T>(work: Promise<T>): Promise<T | undefined> {
  let unsubscribe: (() => void) | undefined;
  const delayed = new Promise<undefined>((resolve) => {
    unsubscribe = waitingFor.subscribe((awaited) => void (awaited !== null && resolve(undefined)));
  });
  return await Promise.race([work, delayed]).finally(unsubscribe);
}

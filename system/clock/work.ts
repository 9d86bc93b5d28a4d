/**
 * What a process or a page has still to do. Only tests ask (`settled` in `test/support/settled.ts`), so that they need
 * not guess when to look.
 */
import { setInterval, setTimeout, unreferenced } from "./clock.ts";

/** One process can run several nodes. */
export interface WorkOwner {
  readonly id: string;
  readonly contest: string;
}

export interface WorkReport {
  /** Absent if the work belongs to the process or the page as a whole. */
  readonly owner?: WorkOwner;
  /** Each unfinished piece of work, such as "fetching problem A". */
  readonly busy: readonly string[];
  /** Values that everyone in the owner's contest ends up with, such as the head of the log. */
  readonly shared?: Readonly<Record<string, string | null>>;
}

/** Reports its unfinished work, and begins at once whatever it has put off. With `isRefresh`, it also polls now. */
type WorkSource = (isRefresh: boolean) => WorkReport;

/** The set is global, because a test reaches it from outside a bundle. */
const SOURCES = Symbol.for("dikast.work");

/** Returns a function that removes the source. */
export function trackWork(source: WorkSource): () => void {
  const sources = ((globalThis as { [SOURCES]?: Set<WorkSource> })[SOURCES] ??= new Set());
  sources.add(source);
  return () => void sources.delete(source);
}

/** Reports the work as unfinished until its promise settles. */
export async function working<T>(description: string, work: Promise<T>): Promise<T> {
  const untrack = trackWork(() => ({ busy: [description] }));
  try {
    return await work;
  } finally {
    untrack();
  }
}

/** Checks regularly for a change that no event announces, until the returned function is called. */
export function poll(check: () => void, intervalMs: number): () => void {
  const timer = unreferenced(setInterval(check, intervalMs));
  const untrack = trackWork((isRefresh) => {
    if (isRefresh) check();
    return { busy: [] };
  });
  return () => {
    clearInterval(timer);
    untrack();
  };
}

/** Puts work off to collect more of it. A test that asks runs it at once, so it must be just as correct sooner. */
export function defer({ id, contest }: WorkOwner, description: string, work: () => void, ms: number): void {
  const run = (): void => {
    clearTimeout(timer);
    untrack();
    work();
  };
  const timer = unreferenced(setTimeout(run, ms));
  const untrack = trackWork(() => {
    run();
    return { owner: { id, contest }, busy: [description] };
  });
}

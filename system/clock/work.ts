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

/** A source begins at once whatever it has put off. With `isRefresh`, it also takes the next look of its polls. */
type WorkSource = (isRefresh: boolean) => WorkReport;

/** The set is global, because a test reaches it from outside a bundle. */
const SOURCES = Symbol.for("dikast.work");

/** Returns a function that removes the source. */
export function trackWork(source: WorkSource): () => void {
  const sources = ((globalThis as { [SOURCES]?: Set<WorkSource> })[SOURCES] ??= new Set());
  sources.add(source);
  return () => void sources.delete(source);
}

export async function working<T>(what: string, work: Promise<T>): Promise<T> {
  const untrack = trackWork(() => ({ busy: [what] }));
  try {
    return await work;
  } finally {
    untrack();
  }
}

/** Looks regularly for a change that no event announces, until the returned function is called. */
export function poll(look: () => void, intervalMs: number): () => void {
  const timer = unreferenced(setInterval(look, intervalMs));
  const untrack = trackWork((isRefresh) => {
    if (isRefresh) look();
    return { busy: [] };
  });
  return () => {
    clearInterval(timer);
    untrack();
  };
}

/** Puts work off to collect more of it. The work must be just as correct if it happens sooner. */
export function defer({ id, contest }: WorkOwner, what: string, work: () => void, ms: number): void {
  const run = (): void => {
    clearTimeout(timer);
    untrack();
    work();
  };
  const timer = unreferenced(setTimeout(run, ms));
  const untrack = trackWork(() => {
    run();
    return { owner: { id, contest }, busy: [what] };
  });
}

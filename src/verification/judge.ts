/** What verifying a problem package needs of a sandbox, and a parallel `map` that keeps the sandbox busy. */
import type { Sandbox } from "../../sandbox/index.ts";

/** The part of a sandbox that verifying needs. `jobs` is how many calls it can carry out at once; the default is 1. */
export type Judge = Pick<Sandbox, "profile" | "judge" | "run"> & { readonly jobs?: number };

/** Like `map`, with at most `jobs` calls under way. After an error, no further call starts. */
export async function mapInParallel<T, R>(
  items: readonly T[],
  jobs: number | undefined,
  work: (item: T, index: number) => Promise<R>,
): Promise<R[]> {
  const results: R[] = [];
  // Each entry is an index and its item. They are reversed, so that `pop` takes them in order.
  const rest = [...items.entries()].reverse();
  const worker = async (): Promise<void> => {
    for (let next = rest.pop(); next !== undefined; next = rest.pop())
      results[next[0]] = await work(next[1], next[0]).catch((error: unknown) => {
        rest.length = 0;
        throw error;
      });
  };
  await Promise.all(Array.from({ length: jobs ?? 1 }, worker));
  return results;
}

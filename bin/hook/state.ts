/** What the hook remembers in a repository's .git folder, and how a node finds the repositories that wait for it. */
import * as v from "valibot";
import { stateFile } from "../../system/files/index.ts";

const hash = v.pipe(v.string(), v.regex(/^[0-9a-f]{40,64}$/));

const queued = v.object({
  commit: hash,
  at: v.number(),
  dataDir: v.string(),
  contest: hash,
  /** `problem` is known for a file in a folder from `problems --download`. */
  files: v.array(v.object({ path: v.string(), problem: v.nullable(v.object({ id: v.string(), label: v.string() })) })),
});

const state = v.object({
  /** The contest of the files that are not in a folder from `problems --download`. */
  contest: v.nullish(hash, null),
  /** Hashes of contest, problem and content, so that nothing is submitted twice, even after an amend or a rebase. */
  submitted: v.optional(v.array(hash), () => []),
  queue: v.optional(v.array(queued), () => []),
  /** The commits that 0.4.0 or an earlier release has queued, without their contest. */
  waiting: v.optional(v.array(hash), () => []),
});

/** The programs of one commit that belong to one contest. */
export type Queued = v.InferOutput<typeof queued>;
export type HookState = v.InferOutput<typeof state>;

export const STATE_FILE = stateFile("dikast-hook.json", state);
/** In a contest's folder: the working trees that have commits in their queue for it. */
export const REPOSITORIES_FILE = stateFile("hooks.json", v.array(v.string()));

export function stateIn(gitDirectory: string): HookState {
  return STATE_FILE.read(gitDirectory) ?? v.parse(state, {});
}

export function setWaiting(contestDirectory: string, repository: string, isWaiting: boolean): void {
  const all = REPOSITORIES_FILE.read(contestDirectory) ?? [];
  if (all.includes(repository) !== isWaiting)
    REPOSITORIES_FILE.writeSync(
      contestDirectory,
      isWaiting ? [...all, repository] : all.filter((each) => each !== repository),
    );
}

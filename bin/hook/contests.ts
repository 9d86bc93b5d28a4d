/** Decides at the commit which contest each program is for, whatever happens to be running then or later. */
import path from "node:path";
import { contestsIn, hasLeft, isFinished, type KnownContest } from "../../src/node/config/index.ts";
import { markerIn } from "../support/problem-folder.ts";
import type { Queued } from "./state.ts";

export interface Target {
  readonly root: string;
  /** The id of the only contest that may get submissions, if the hook was installed with `--contest`. */
  readonly only?: string | undefined;
}

export function contestAt({ dataDir, contest }: Pick<Queued, "dataDir" | "contest">): KnownContest | undefined {
  return contestsIn(dataDir).find((each) => each.contest === contest);
}

/** A contest that is stopped counts too. Otherwise its solutions would go to the one that is still running. */
export function obviousContest(root: string): KnownContest | undefined {
  const joined = contestsIn(root).filter(
    ({ role, directory }) => role !== "sage" && role !== "juror" && !hasLeft(directory),
  );
  const unfinished = joined.filter(({ directory }) => !isFinished(directory));
  const [only, other] = unfinished.length > 0 ? unfinished : joined;
  return other === undefined ? only : undefined;
}

type Place = Pick<Queued, "dataDir" | "contest"> & Pick<Queued["files"][number], "problem">;

/** The file's contest, or the reason why it has none. `usual` is the repository's contest. */
export function placeOf(top: string, file: string, { root, only }: Target, usual: string | null): Place | string {
  const folders = file.split("/").slice(0, -1);
  for (let depth = folders.length; depth >= 0; depth -= 1) {
    const folder = path.join(top, ...folders.slice(0, depth));
    const marker = markerIn(folder);
    if (marker === undefined) continue;
    const { contest } = marker;
    if (only !== undefined && contest !== only) return "its folder belongs to another contest than the hook";
    // The data directory may have moved, or the folder may come from a teammate.
    const dataDir = [root, marker.dataDir].find((each) => contestAt({ dataDir: each, contest }) !== undefined);
    if (dataDir === undefined) return "its folder belongs to a contest that you have not joined on this machine";
    return { dataDir, contest, problem: { id: marker.problem, label: path.basename(folder) } };
  }
  const contest = only ?? usual;
  if (contest !== null && contestAt({ dataDir: root, contest }) !== undefined)
    return { dataDir: root, contest, problem: null };
  return "its contest is unknown; choose one with `dikast hook install --contest NAME`";
}

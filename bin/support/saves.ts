/** Notices when an editor saves a file, however it does that. */
import { type FSWatcher, watch } from "node:fs";
import path from "node:path";
import { currentTime, setInterval, setTimeout } from "../../system/clock/index.ts";
import { filesIn, statOf } from "../solution/files.ts";
import { logRoutine, SYSTEM_ERRORS } from "../../system/errors/index.ts";

/** Editors save in several steps: truncate and write, or write a copy and rename it. */
const DEBOUNCE_MS = 40;
/** Network drives and folders shared with a virtual machine send no change events. */
const POLL_INTERVAL_MS = 1_000;

/** The lists are read at every check, so their owner can add a file that the solution has begun to import. */
export interface Watched {
  readonly files: readonly string[];
  /** Folders in which any file counts, including new ones. */
  readonly folders: readonly string[];
}

/** Calls `onSave` with the files that have changed, appeared or gone. Returns a function that stops it. */
export function watchSaves(
  watched: Watched,
  onSave: (changed: readonly string[]) => void,
  { debounceMs = DEBOUNCE_MS, pollMs = POLL_INTERVAL_MS } = {},
): () => void {
  let state = stateOf(watched);
  let checkedAt = currentTime();
  let debounce: NodeJS.Timeout | undefined;
  const check = (): void => {
    debounce = undefined;
    const before = state;
    state = stateOf(watched);
    watchFolders();
    const changed = [...new Set([...before.keys(), ...state.keys()])].filter((file) => {
      // A file that has just joined the list has no earlier state to compare with.
      const wasWatched = (before.has(file) && state.has(file)) || watched.folders.includes(path.dirname(file));
      return wasWatched ? before.get(file) !== state.get(file) : (statOf(file)?.mtimeMs ?? 0) > checkedAt;
    });
    checkedAt = currentTime();
    if (changed.length > 0) onSave(changed);
  };
  // A log file that grows beside the solution must not postpone the check for ever, so the timer is not restarted.
  const checkSoon = (): void => {
    debounce ??= setTimeout(check, debounceMs);
  };
  const poll = setInterval(checkSoon, pollMs);
  // A watch on a file itself is lost when an editor replaces the file.
  const watchers = new Map<string, FSWatcher | undefined>();
  const watchFolders = (): void => {
    for (const folder of [...watched.folders, ...watched.files.map((file) => path.dirname(file))])
      watchers.set(folder, watchers.get(folder) ?? watchFolder(folder, checkSoon));
  };
  watchFolders();
  return () => {
    clearInterval(poll);
    clearTimeout(debounce);
    for (const watcher of watchers.values()) watcher?.close();
  };
}

function stateOf({ files, folders }: Watched): ReadonlyMap<string, string> {
  const inFolders = folders.flatMap((folder) => filesIn(folder).map((name) => path.join(folder, name)));
  return new Map(
    [...files, ...inFolders].map((file) => {
      const found = statOf(file);
      return [file, `${found?.ino}:${found?.size}:${found?.mtimeMs}`];
    }),
  );
}

function watchFolder(folder: string, onChange: () => void): FSWatcher | undefined {
  try {
    return watch(folder, onChange).on("error", () => undefined);
  } catch (error) {
    // Polling still notices the change.
    logRoutine([SYSTEM_ERRORS, "ERR_FEATURE_UNAVAILABLE_ON_PLATFORM"], "watch a folder")(error);
    return undefined;
  }
}

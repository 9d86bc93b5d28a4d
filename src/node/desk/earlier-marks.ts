/**
 * Releases up to 0.11.0 gave each edit of a mark an entry of its own, `edit/MARK/ID`, which a later edit cleared if it
 * had seen it. One that is still there and differs from the mark is a conflict that no one has settled yet.
 */
import { entryOf, type LwwEntry, WHOLE } from "./entry.ts";
import { edited, merged, type Versioned } from "./fields.ts";

/** The marks that have such conflicts, with a history that says so. Every machine makes the same of the same edits. */
export function contestedMarks(
  edits: readonly (readonly [id: string, value: string])[],
  entryWith: (key: string) => LwwEntry | undefined,
): readonly LwwEntry[] {
  const byMark = Map.groupBy(edits, ([id]) => id.slice(0, id.lastIndexOf("/")));
  return [...byMark].flatMap(([key, own]) => {
    const mark = entryWith(key);
    // A mark with a history has been converted or given since.
    if (mark === undefined || mark.history !== undefined) return [];
    const rivals = own.filter(([, value]) => value !== mark.value);
    if (rivals.length === 0) return [];
    const lost = rivals.map(([id, value]) => versionOf(value, id.slice(key.length + 1), 0));
    return [entryOf({ ...mark, at: mark.at + 1 }, lost.reduce(merged, versionOf(mark.value, "", mark.at)))];
  });
}

function versionOf(value: string, writer: string, at: number): Versioned {
  return edited(undefined, { [WHOLE]: value }, { writer, at }, [WHOLE]);
}

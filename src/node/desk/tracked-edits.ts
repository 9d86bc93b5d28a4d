/**
 * The last writer wins in the desk. If two machines give different marks during a partition, their clocks would decide,
 * and one mark would vanish. So each tracked edit also has an entry of its own, which only an edit that has seen it
 * clears. An entry that is still there and differs from the winner is an edit that no one chose to replace.
 */
import { randomBytes } from "node:crypto";
import type { LwwMap } from "./lww-map.ts";

/** Followed by the edited key, a slash and a random id. */
export const EDIT_PREFIX = "edit/";
const CLEARED = "";

interface Edit {
  readonly entry: string;
  readonly key: string;
  readonly value: string;
}

function editsIn(desk: LwwMap): readonly Edit[] {
  return desk
    .entries()
    .filter(({ key, value }) => key.startsWith(EDIT_PREFIX) && value !== CLEARED)
    .map(({ key, value }) => ({
      entry: key,
      key: key.slice(EDIT_PREFIX.length, key.lastIndexOf("/")),
      value: JSON.parse(value) as string,
    }));
}

/** Writing a key also settles the conflicts about it that this machine knows. @throws RangeError as `LwwMap.write` */
export async function writeTracked(desk: LwwMap, values: ReadonlyMap<string, string>): Promise<void> {
  const id = randomBytes(6).toString("base64url");
  const entries = new Map(values);
  for (const { entry, key } of editsIn(desk)) if (values.has(key)) entries.set(entry, CLEARED);
  for (const [key, value] of values) entries.set(`${EDIT_PREFIX}${key}/${id}`, JSON.stringify(value));
  await desk.writeAll(entries, "");
}

/** For each key that was edited on two machines at once, the values that lost. */
export function conflictsIn(desk: LwwMap): ReadonlyMap<string, readonly string[]> {
  const lost = editsIn(desk).filter(({ key, value }) => desk.get(key)?.value !== value);
  const byKey = [...Map.groupBy(lost, ({ key }) => key)];
  return new Map(byKey.map(([key, edits]) => [key, [...new Set(edits.map(({ value }) => value))].sort()]));
}

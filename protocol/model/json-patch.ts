/** The difference between two JSON values. A row that has only moved costs its old position, and is not sent again. */

/**
 * - `[value]` replaces a value, and `[]` removes a field.
 * - An object has a patch for each field that changed.
 * - `["list", items]` builds a list from the old one.
 */
export type Patch =
  | readonly []
  | readonly [value: unknown]
  | readonly ["list", readonly ListItem[]]
  | { readonly [field: string]: Patch };

/** A new item, a run of old items, or an old item with its changes. */
type ListItem = readonly [value: unknown] | readonly [from: number, countOrPatch: number | Patch];
type Fields = Readonly<Record<string, unknown>>;

/** The first of these that an item has identifies it. Other items are matched by position. */
const ID_FIELDS = ["id", "submission", "team", "peer"];

function isObject(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function fieldOf(fields: Fields, name: string): unknown {
  return Object.hasOwn(fields, name) ? fields[name] : undefined;
}

/** Undefined if the values are equal. */
export function patchBetween(before: unknown, after: unknown): Patch | undefined {
  if (before === after) return undefined;
  if (after === undefined) return [];
  if (Array.isArray(before) && Array.isArray(after)) return listPatch(before, after);
  if (!isObject(before) || !isObject(after)) return [after];
  const changes: [string, Patch][] = [];
  for (const name of Object.keys({ ...before, ...after })) {
    const patch = patchBetween(fieldOf(before, name), fieldOf(after, name));
    if (patch !== undefined) changes.push([name, patch]);
  }
  return changes.length === 0 ? undefined : Object.fromEntries(changes);
}

function idOf(item: unknown, position: number): unknown {
  if (!isObject(item)) return position;
  const field = ID_FIELDS.find((name) => typeof item[name] === "string");
  return field === undefined ? position : item[field];
}

function listPatch(before: readonly unknown[], after: readonly unknown[]): Patch | undefined {
  const positions = new Map(before.map((item, position) => [idOf(item, position), position]));
  const items: ListItem[] = [];
  let run: [from: number, count: number] | undefined;
  let isSame = before.length === after.length;
  for (const [position, item] of after.entries()) {
    const id = idOf(item, position);
    // Several items may have one id.
    const hasStayed = position < before.length && idOf(before[position], position) === id;
    const from = hasStayed ? position : positions.get(id);
    const patch = from === undefined ? undefined : patchBetween(before[from], item);
    isSame &&= from === position && patch === undefined;
    if (from === undefined) items.push([item]);
    else if (patch !== undefined) items.push([from, patch]);
    else if (run !== undefined && run === items.at(-1) && run[0] + run[1] === from) run[1] += 1;
    else items.push((run = [from, 1]));
  }
  return isSame ? undefined : ["list", items];
}

/** Leaves `before` as it is. The result shares the parts that did not change. */
export function applyPatch(before: unknown, patch: Patch): unknown {
  if (Array.isArray(patch)) {
    const [value, items] = patch as readonly unknown[];
    return items === undefined ? value : patchedList(before as readonly unknown[], items as readonly ListItem[]);
  }
  const fields = new Map(Object.entries(before as Fields));
  for (const [name, change] of Object.entries(patch)) {
    const value = applyPatch(fields.get(name), change as Patch);
    if (value === undefined) fields.delete(name);
    else fields.set(name, value);
  }
  return Object.fromEntries(fields);
}

function patchedList(before: readonly unknown[], items: readonly ListItem[]): readonly unknown[] {
  return items.flatMap((item) => {
    if (item.length === 1) return item;
    const [from, change] = item;
    return typeof change === "number" ? before.slice(from, from + change) : [applyPatch(before[from], change)];
  });
}

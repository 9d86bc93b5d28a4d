/**
 * Every contestant has the manifest before the start, and the title of a published problem leads to its solutions. So
 * the manifest says "Problem A", and holds the title encrypted under the key of the problem's statement.
 */
import { fromHex, toHex } from "./bytes.ts";
import type { ProblemEntry } from "./messages/manifest.ts";
import { decryptDeterministic, deriveKey, encryptDeterministic, statementKeyOf } from "./secrecy.ts";

/** Titles are padded to a multiple of this many bytes, so that their length says nothing. */
const PADDING_BYTES = 64;

export function neutralTitle(label: string): string {
  return `Problem ${label}`;
}

export function sealTitle(title: string, statementKey: Uint8Array): string {
  const { length } = new TextEncoder().encode(title);
  const padded = new TextEncoder().encode(title + " ".repeat(PADDING_BYTES - (length % PADDING_BYTES)));
  return toHex(encryptDeterministic(deriveKey(statementKey, "title"), padded));
}

/** Undefined if the title is not hidden, or the key is another problem's. */
export function openTitle({ sealedTitle }: ProblemEntry, statementKey: Uint8Array): string | undefined {
  const plain = sealedTitle && decryptDeterministic(deriveKey(statementKey, "title"), fromHex(sealedTitle));
  return plain ? new TextDecoder().decode(plain).trimEnd() : undefined;
}

/** The keys that someone has, by short name. */
export interface TitleKeys {
  readonly statementKey?: (problem: string) => Uint8Array | undefined;
  readonly rootKey?: (problem: string) => Uint8Array | undefined;
}

/** The hidden titles that these keys open, by label. */
export function openTitles(problems: readonly ProblemEntry[], keys: TitleKeys): Map<string, string> {
  const titles = new Map<string, string>();
  for (const entry of problems) {
    const root = keys.rootKey?.(entry.id);
    const key = root === undefined ? keys.statementKey?.(entry.id) : statementKeyOf(root, entry);
    const title = key && openTitle(entry, key);
    if (title !== undefined) titles.set(entry.label, title);
  }
  return titles;
}

/**
 * Gives every problem in plain data its title. `titles` is by label, and `signed` has the titles that swapped problems
 * had before. Parts without a problem are not copied.
 */
export function withTitles<T>(
  value: T,
  titles: ReadonlyMap<string, string>,
  signed: readonly Pick<ProblemEntry, "label" | "name">[] = [],
): T {
  if (titles.size === 0 || typeof value !== "object" || value === null) return value;
  if (!Array.isArray(value) && Object.getPrototypeOf(value) !== Object.prototype) return value;
  const { label, name } = value as { readonly label?: unknown; readonly name?: unknown };
  const isProblem =
    typeof label === "string" && name === (signed.find((each) => each.label === label)?.name ?? neutralTitle(label));
  if (isProblem) return { ...value, name: titles.get(label) ?? name };
  let copy: object | undefined;
  // Every scoreboard that a guest reads passes through here.
  for (const key of Object.keys(value)) {
    const part: unknown = Reflect.get(value, key);
    if (typeof part !== "object") continue;
    const titled: unknown = withTitles(part, titles, signed);
    if (titled !== part) Reflect.set((copy ??= Array.isArray(value) ? [...value] : { ...value }), key, titled);
  }
  return (copy ?? value) as T;
}

/** False if {@link withTitles} would leave the value as it is, whatever the titles. */
export function mayNameProblems(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  if (Array.isArray(value)) return value.some(mayNameProblems);
  if (Object.getPrototypeOf(value) !== Object.prototype) return false;
  return "label" in value || Object.values(value).some(mayNameProblems);
}

/** Keys of a contest's sealed bundles, in a file that only its owner reads. */
import { randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import { SEALING_KEY_BYTES } from "../../../sage/sealing/index.ts";
import { ifMissing, writeAtomic } from "../../../system/files/index.ts";
import { fromHex, toHex } from "../../../protocol/model/bytes.ts";
import { BundleError } from "../../../problems/packages/bundle/index.ts";

/** By a problem's short name. */
export type ProblemKeys = ReadonlyMap<string, Uint8Array>;

/** Undefined if there is no such file. @throws BundleError if it is damaged. */
export async function loadKeys(file: string): Promise<ProblemKeys | undefined> {
  const text = await readFile(file, "utf8").catch(ifMissing(undefined));
  if (text === undefined) return undefined;
  try {
    const { version, keys } = JSON.parse(text) as { version: unknown; keys: Record<string, unknown> };
    if (version !== 1) throw new TypeError("another version");
    return new Map(Object.entries(keys).map(([problem, key]) => [problem, keyOf(key)] as const));
  } catch (error) {
    throw new BundleError(
      "DIKAST_BUNDLE_KEYS_DAMAGED",
      `"${file}" is not a dikast key file; move it away to create new keys`,
      {
        cause: error,
      },
    );
  }
}

/** Returns the known keys, plus new ones for the problems that have none. */
export function completedKeys(problems: readonly string[], known: ProblemKeys | undefined): ProblemKeys {
  return new Map(
    problems.map((problem) => [problem, known?.get(problem) ?? new Uint8Array(randomBytes(SEALING_KEY_BYTES))]),
  );
}

/** Writes the file atomically, readable only by its owner. */
export async function saveKeys(file: string, keys: ProblemKeys): Promise<void> {
  const sorted = [...keys].sort(([a], [b]) => (a < b ? -1 : 1));
  const text = JSON.stringify(
    { version: 1, keys: Object.fromEntries(sorted.map(([id, key]) => [id, toHex(key)])) },
    null,
    2,
  );
  await writeAtomic(file, `${text}\n`, { mode: 0o600 });
}

function keyOf(value: unknown): Uint8Array {
  const key = typeof value === "string" ? fromHex(value) : new Uint8Array();
  if (key.length !== SEALING_KEY_BYTES) throw new TypeError("a key has 32 bytes");
  return key;
}

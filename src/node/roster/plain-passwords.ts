/** Replaces the imported passwords that dikast 0.11.0 and earlier stored with their verifiers. */
import { writeIn } from "../../../system/files/index.ts";
import type { LwwMap } from "../desk/index.ts";
import { LAST_IMPORT_FILE } from "./files.ts";
import { prepareVerifiers, withVerifiers } from "./verifiers.ts";

const WITH_LOGIN = /^(?:team|reset|person)\//;

interface Stored {
  readonly username?: string;
  readonly password?: string;
  readonly login?: Stored | null;
}

/** Returns whether the desk had any. The store's files keep the old values until it is purged. */
export async function replacePlainPasswords(desk: LwwMap, dataDirectory: string): Promise<boolean> {
  const entries = desk
    .entries()
    .filter(({ key, value }) => WITH_LOGIN.test(key) && value.includes('"isGenerated":false'))
    .map((entry) => ({ entry, stored: JSON.parse(entry.value) as Stored }));
  await prepareVerifiers(entries.map(({ stored }) => ({ username: "", password: "", ...(stored.login ?? stored) })));
  const replaced = entries.flatMap(({ entry, stored }) => {
    const value = withVerifiers(stored);
    // It beats only the entry that it replaces, and not a later edit that this machine has yet to hear of.
    return value === stored ? [] : [{ ...entry, value: JSON.stringify(value), at: entry.at + 1 }];
  });
  if (replaced.length === 0) return false;
  const changes = LAST_IMPORT_FILE.read(dataDirectory);
  if (changes !== undefined)
    await writeIn(dataDirectory, async () => await LAST_IMPORT_FILE.write(dataDirectory, withVerifiers(changes)));
  await desk.merge(replaced);
  return true;
}

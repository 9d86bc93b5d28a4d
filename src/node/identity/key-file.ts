/** The node's secret key: a file of 64 hex digits in the data directory, readable by its owner only. */
import { randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import path from "node:path";
import * as v from "valibot";
import { ifError } from "../../../system/errors/index.ts";
import { stateFile, writeAtomic } from "../../../system/files/index.ts";
import { fromHex, toHex } from "../../../protocol/model/index.ts";
import { restrictToOwner } from "../../../system/platform/index.ts";
import { fastSigner } from "./fast-crypto.ts";

export const KEY_FILE = "key";

/** The key file has no room for a checksum, so a data directory with contests keeps this copy, which has one. */
const SPARE_KEY_FILE = stateFile("key.spare", v.object({ key: v.string() }), { hasSpare: false });
/** A key that agrees with the spare copy in more digits is that key with damage. Any other was put there on purpose. */
const CHANCE_DIGITS_MAX = 24;

export class KeyError extends Error {
  override readonly name = "KeyError";
  readonly code = "DIKAST_KEY";
}

/** Reads the key, or creates one if there is none. @throws KeyError if the file is not a key. */
export async function loadOrCreateKey(directory: string): Promise<Uint8Array> {
  return (await loadKey(directory)) ?? (await createKey(directory));
}

/** Uses the spare copy if the file is damaged or missing. */
export async function loadKey(directory: string): Promise<Uint8Array | undefined> {
  const spare = SPARE_KEY_FILE.read(directory)?.key;
  if (spare === undefined) return await readKey(directory);
  const key = await readKey(directory).catch(ifError(["KeyError"]));
  const isOther =
    key !== undefined &&
    toHex(key)
      .split("")
      .filter((digit, at) => digit === spare[at]).length <= CHANCE_DIGITS_MAX;
  return isOther ? key : fromHex(spare);
}

export async function keepSpareKey(directory: string): Promise<void> {
  const key = await loadKey(directory);
  if (key !== undefined && SPARE_KEY_FILE.read(directory)?.key !== toHex(key))
    await SPARE_KEY_FILE.write(directory, { key: toHex(key) });
}

async function readKey(directory: string): Promise<Uint8Array | undefined> {
  const file = path.join(directory, KEY_FILE);
  let text: string;
  try {
    await restrictToOwner(file);
    text = await readFile(file, "utf8");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw new KeyError(`cannot read the key ${file}`, { cause: error });
  }
  const digits = text.trim();
  // A full disk can leave an empty file at the first start.
  if (digits === "") return undefined;
  if (!/^[0-9a-f]{64}$/.test(digits)) throw new KeyError(`${file} is not a key (64 hex digits are expected)`);
  const key = fromHex(digits);
  try {
    fastSigner(key);
  } catch (error) {
    throw new KeyError(`${file} holds a number that is not a secp256k1 key`, { cause: error });
  }
  return key;
}

async function createKey(directory: string): Promise<Uint8Array> {
  const key = new Uint8Array(randomBytes(32));
  await writeAtomic(path.join(directory, KEY_FILE), `${toHex(key)}\n`, { mode: 0o600, isNew: true });
  return key;
}

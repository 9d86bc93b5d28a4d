/** The file with an enrollment secret. */
import { randomBytes } from "node:crypto";
import { readFile, stat, writeFile } from "node:fs/promises";
import { statOf } from "../../../system/files/index.ts";
import { decodeText } from "../../../protocol/model/text.ts";
import { SettingsError } from "../config/index.ts";

/** A machine that poses as the sage gets a proof, and can test guesses against it offline. */
const CHARACTERS_MIN = 32;
const FILE_BYTES_MAX = 4096;

function unusable(file: string, reason: string): SettingsError {
  return new SettingsError(`the secret file ${file} ${reason}`);
}

/** @throws SettingsError */
export async function readSecret(file: string): Promise<string> {
  const unreadable = ({ code }: NodeJS.ErrnoException): never => {
    throw unusable(file, code === "ENOENT" ? "does not exist" : `cannot be read (${code})`);
  };
  const found = await stat(file).catch(unreadable);
  if (!found.isFile()) throw unusable(file, "is not a file");
  if (found.size > FILE_BYTES_MAX) throw unusable(file, `has more than ${FILE_BYTES_MAX} bytes`);
  const read = decodeText(await readFile(file).catch(unreadable));
  if (read.type === "refused") throw unusable(file, read.reason);
  const secret = read.text.trim();
  if (secret.length < CHARACTERS_MIN)
    throw unusable(file, `needs at least ${CHARACTERS_MIN} random characters, as from \`openssl rand -hex 32\``);
  return secret;
}

/** Returns whether it created the file. @throws SettingsError */
export async function createSecretIfMissing(file: string): Promise<boolean> {
  if ((await statOf(file)) !== undefined) return false;
  try {
    await writeFile(file, `${randomBytes(32).toString("hex")}\n`, { flag: "wx", mode: 0o600, flush: true });
  } catch (error) {
    throw unusable(file, `does not exist and cannot be created (${(error as NodeJS.ErrnoException).code})`);
  }
  return true;
}

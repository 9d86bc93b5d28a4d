/** Derives keys from passwords on other threads, because each takes milliseconds and the main one answers guests. */
import { pbkdf2 } from "node:crypto";
import { promisify } from "node:util";
import Mutex from "p-mutex";
import { VAULT_ITERATIONS } from "../../../protocol/model/login.ts";
import { processWide } from "../../../system/platform/index.ts";

/** Node has four such threads, and a receipt waits for the store's write on one of them. */
const oneAtATime = processWide(() => new Mutex());

/** A caller with many passwords waits for each, so that a sign-in never queues behind all of them. */
export async function stretch(password: string, salt: string, bytes: number): Promise<Buffer> {
  return await oneAtATime().withLock(
    async () => await promisify(pbkdf2)(password, salt, VAULT_ITERATIONS, bytes, "sha256"),
  );
}

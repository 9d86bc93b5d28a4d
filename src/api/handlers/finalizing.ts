/** The machine refuses to finalize while verdicts are being confirmed. Callers of the API get a wait instead. */
import { setTimeout as sleep } from "node:timers/promises";
import { isConfirming } from "../../../sessions/index.ts";
import { ApiError } from "../client/errors.ts";
import { startedContest } from "./machine.ts";
import type { ServiceNode } from "./node-info.ts";

const POLL_MS = 200;
/** A node that switches to another branch forgets that someone is waiting, so the command is repeated this often. */
const POLLS_MAX = 50;

/** @throws what `send` throws; the signal's reason, in which case nothing was finalized */
export async function afterConfirmations<Reply>(
  { node, signal }: { readonly node: ServiceNode; readonly signal: AbortSignal },
  send: () => Promise<Reply>,
): Promise<Reply> {
  for (;;) {
    try {
      return await send();
    } catch (error) {
      if (!(error instanceof ApiError) || error.code !== "DIKAST_CONFIRMING") throw error;
    }
    for (let polls = 0; polls < POLLS_MAX; polls += 1) {
      await sleep(POLL_MS);
      signal.throwIfAborted();
      if (!isConfirming(node.state, startedContest(node.state))) break;
    }
  }
}

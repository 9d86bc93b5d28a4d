/** The first start of an additional sage, which has only its key and the invite, and requests the rest. */
import { setTimeout as delay } from "node:timers/promises";
import type { ContestId, NodeId } from "../../model/index.ts";
import { directSteps, race } from "../network/dialer.ts";
import { createHost } from "../network/host.ts";
import { libp2pPrivateKey } from "../network/private-key.ts";
import { askForCredentials, type Credentials } from "./exchange.ts";

export interface NewcomerOptions {
  readonly secretKey: Uint8Array;
  readonly contest: ContestId;
  readonly sages: readonly { readonly id: NodeId; readonly addresses: readonly string[] }[];
  readonly signal: AbortSignal;
}

/** `unreachable`: no sage could be dialled; `unknown`: one answered, and the manifest does not name this node. */
export type NewcomerError = "unreachable" | "unknown";

const DIAL_TIMEOUT_MS = 5_000;
const PAUSE_MS = 500;

/** Asks each sage in turn until one answers or the signal fires. The node itself must not run yet. */
export async function askAsNewcomer(options: NewcomerOptions): Promise<Credentials | NewcomerError> {
  const { secretKey, contest, sages, signal } = options;
  const host = await createHost({
    privateKey: libp2pPrivateKey(secretKey),
    listen: [],
    topic: `/dikast/1/${contest}`,
  });
  await host.start();
  try {
    for (;;) {
      for (const { id, addresses } of sages) {
        const connection = await race(host, directSteps(host, id, addresses), DIAL_TIMEOUT_MS);
        if (connection === undefined) continue;
        const found = await askForCredentials(host, contest, id);
        // If a sage has nothing for this node now, it never will, because the manifest is already signed.
        return found ?? "unknown";
      }
      if (signal.aborted) return "unreachable";
      await delay(PAUSE_MS);
    }
  } finally {
    await Promise.resolve(host.stop()).catch(() => undefined);
  }
}

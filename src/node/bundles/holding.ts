/** Asks how much of some bundles a peer has, without fetching them. */
import type { Stream } from "@libp2p/interface";
import { timeoutSignal } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS } from "../../../system/errors/index.ts";
import { codec, type Hash, type NodeId } from "../../../protocol/model/index.ts";
import { framesOf } from "../network/frames.ts";
import type { Libp2pHost } from "../network/host.ts";
import { BUNDLE_READ_TIMEOUT_MS } from "../network/limits.ts";
import { bestConnection } from "../network/paths.ts";
import { answer, ANSWER_BYTES_MAX, BUNDLE_PROTOCOL, question } from "./wire.ts";

const PEERS_SAMPLED = 3;

/** Chunks of each bundle, in the order of `bundles`; undefined when the peer does not answer. */
export async function askForHolding(
  host: Libp2pHost,
  peer: NodeId,
  bundles: readonly Hash[],
): Promise<readonly number[] | undefined> {
  const connection = bestConnection(host, peer);
  if (connection === undefined) return undefined;
  let stream: Stream | undefined;
  try {
    const signal = timeoutSignal(BUNDLE_READ_TIMEOUT_MS);
    stream = await connection.newStream(BUNDLE_PROTOCOL, { signal, runOnLimitedConnection: true });
    const frames = framesOf(stream, { maxDataLength: ANSWER_BYTES_MAX });
    const counts: number[] = [];
    for (const bundle of bundles) {
      await frames.write(codec.encode(question, { bundle, index: false, wanted: [], insist: false }), { signal });
      const told = codec.decode(answer, (await frames.read({ signal })).subarray(), ANSWER_BYTES_MAX);
      if (told === undefined) return undefined;
      counts.push(ones(told.have));
    }
    return counts;
  } catch (error) {
    logRoutine(NETWORK_ERRORS, "ask a peer which bundles it has")(error);
    return undefined;
  } finally {
    stream?.abort(new Error("done"));
  }
}

/** Whether one of the first few peers has some of the bundle. */
export async function isHeldAmong(host: Libp2pHost, peers: readonly NodeId[], bundle: Hash): Promise<boolean> {
  for (const peer of peers.slice(0, PEERS_SAMPLED)) {
    const [chunks = 0] = (await askForHolding(host, peer, [bundle])) ?? [];
    if (chunks > 0) return true;
  }
  return false;
}

function ones(bits: Uint8Array): number {
  let count = 0;
  for (const byte of bits) for (let rest = byte; rest !== 0; rest &= rest - 1) count += 1;
  return count;
}

/**
 * The root of invariant 3: a node that acknowledges or proposes a block has the sources of its receipts on disk, so a
 * committed receipt's source survives whatever its block survives (protocol.md §5).
 */
import {
  STORED,
  ACK_KIND,
  append,
  block,
  codec,
  type Hash,
  MESSAGE_BYTES_MAX,
  type SignedMessage,
} from "../../protocol/model/index.ts";
import type { Host } from "../world/host.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "3-sources-held";
const BODY_KEY_PREFIX = STORED.body;

export const sourcesHeld: CheckerMaker = ({ isHonest }) => {
  const logged = new Set<Hash>();
  /** The receipts in an append's blocks, by its body. */
  const named = new WeakMap<Uint8Array, readonly Hash[]>();
  /** Outgoing acknowledgements, with the receipts that they cover. */
  const acknowledged = new WeakMap<SignedMessage, readonly Hash[]>();
  const receiptsIn = (message: SignedMessage): readonly Hash[] => {
    let known = named.get(message.body);
    if (known === undefined) named.set(message.body, (known = receiptsOf(message)));
    return known;
  };
  const check = (host: Host, receipts: readonly Hash[]): void => {
    // Receipts that an earlier block already had are not promised again.
    const missing = receipts.find((id) => !host.disk.has(BODY_KEY_PREFIX + id) && !logged.has(id));
    if (missing !== undefined) {
      throw new Violation(NAME, `node ${host.index} holds a receipt without its source ${missing.slice(0, 6)}`);
    }
  };
  return {
    name: NAME,
    survivesForks: true,
    kinds: ["append", ACK_KIND],
    committed({ block: { entries } }) {
      for (const entry of entries) if (entry.type === "receipt") logged.add(entry.submission);
    },
    stepped(host, event, effects) {
      if (event.type !== "message-received" || event.message.kind !== "append" || !isHonest(host.index)) return;
      for (const effect of effects) {
        if (effect.type !== "send" || effect.message.kind !== ACK_KIND) continue;
        acknowledged.set(effect.message, receiptsIn(event.message));
      }
    },
    sent(host, message) {
      if (message.kind === "append" && isHonest(host.index)) check(host, receiptsIn(message));
      else if (message.kind === ACK_KIND) check(host, acknowledged.get(message) ?? []);
    },
  };
};

function receiptsOf(message: SignedMessage): readonly Hash[] {
  const blocks = codec.decode(append, message.body, MESSAGE_BYTES_MAX)?.blocks ?? [];
  return blocks
    .flatMap(({ body }) => codec.decode(block, body, MESSAGE_BYTES_MAX)?.entries ?? [])
    .flatMap((entry) => (entry.type === "receipt" && entry.dropped === undefined ? [entry.submission] : []));
}

/**
 * Invariant 2 at its root: an honest leader calls a block committed only with the acknowledgements of a majority of
 * the council before the block, and of the council after it.
 */
import { parseBlock } from "../../protocol/ledger/linked-block.ts";
import { decodeBody, type Hash, type NodeId, type SignedMessage } from "../../protocol/model/index.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "2-quorums";

export const quorums: CheckerMaker = ({ isHonest }) => {
  /** The council after each block, by its hash. */
  const councils = new Map<Hash, readonly NodeId[]>();
  const seen = new WeakSet<Uint8Array>();
  /** Returns the councils whose majorities the block needs, as far as they are known. */
  const read = (message: SignedMessage): readonly (readonly NodeId[])[] => {
    const parsed = parseBlock(message);
    if (parsed === undefined) return [];
    let before = councils.get(parsed.block.previous);
    let after = before;
    for (const entry of parsed.block.entries) {
      if (entry.type === "term" || entry.type === "council") after = entry.council;
      else if (entry.type === "recovery") before = entry.recovery.statement.council;
    }
    if (after !== undefined) councils.set(parsed.hash, after);
    return [before, after].filter((council) => council !== undefined);
  };
  return {
    name: NAME,
    kinds: ["committed"],
    survivesForks: true,
    sent(host, { kind, signer, body }) {
      if (kind !== "committed" || signer !== host.id || !isHonest(host.index) || seen.has(body)) return;
      seen.add(body);
      const { blocks = [], acks = [] } = decodeBody("committed", body) ?? {};
      for (const council of blocks.map(read).at(-1) ?? []) {
        const count = acks.filter(({ member }) => council.includes(member)).length;
        if (2 * count <= council.length)
          throw new Violation(NAME, `node ${host.index} commits with ${count} of a council of ${council.length}`);
      }
    },
  };
};

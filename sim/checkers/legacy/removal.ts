/**
 * Invariant 20: removal ends authority. Every node learns of it, and a command that the machine signs after the removal
 * was committed, on whichever branch, takes effect only if the organizer confirms it.
 */
import type { Hash } from "../../../protocol/model/index.ts";
import { clockSpreadMs } from "../../contest/scenario.ts";
import { type CheckerMaker, Violation } from "../checker.ts";
import { commandsIn, isConfirmation, removesMachine } from "../logged-facts.ts";

const NAME = "20-removal";

export const removalEndsAuthority: CheckerMaker = ({ contest }) => {
  const { scenario, world, keys } = contest;
  if (scenario.removal === undefined) return { name: NAME, kinds: [] };
  const removed = keys.signer(scenario.removal.removed).id;
  const confirmed = new Set<Hash>();
  let removedAt = Number.POSITIVE_INFINITY;

  function* broken(): Generator<string, undefined> {
    for (const host of world.hosts) {
      const administration = host.status === "up" ? contest.stateOf(host)?.live?.ledger.administration : undefined;
      if (administration === undefined) continue;
      if (administration.seats.isHolder(removed)) yield `node ${host.index} still obeys the removed machine`;
      for (const { id, by, at, action } of administration.orders) {
        const isUnauthorized = by === removed && at > removedAt + clockSpreadMs(scenario);
        if (isUnauthorized && !confirmed.has(id)) yield `the removed machine's ${action.type} is in force unconfirmed`;
      }
    }
    return undefined;
  }

  return {
    name: NAME,
    kinds: [],
    survivesForks: true,
    committed({ block }) {
      for (const entry of block.entries) {
        if (removesMachine(entry)) removedAt = Math.min(removedAt, block.at);
        if (isConfirmation(entry)) for (const { id } of commandsIn(entry, block.at)) confirmed.add(id);
      }
    },
    awaited: () => broken().next().value,
    settled() {
      for (const what of broken()) throw new Violation(NAME, what);
    },
  };
};

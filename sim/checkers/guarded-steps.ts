/**
 * Part of invariant 15: unless a person overrules the guard, an organizer's machine takes an irreversible step only
 * with every block that the organizer's other machines have had for more than a few seconds.
 */
import type { ParticipantState } from "../../sessions/index.ts";
import { openOrder } from "../../src/ledger/administration/orders.ts";
import { hashIn } from "../../src/ledger/forks.ts";
import type { Action, Hash } from "../../src/model/index.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "15-guarded-steps";

export const guardedSteps: CheckerMaker = ({ contest, isHonest }) => {
  const { scenario, world, nodeOf, organizer } = contest;
  if (scenario.sages < 2) return { name: NAME, kinds: [] };
  const seen = new Set<Hash>();
  let haveFinalTestsBegun = false;
  return {
    name: NAME,
    survivesForks: true,
    stepped(host) {
      const state = contest.stateOf(host);
      if (state?.joining.seats?.wasSage(host.id) !== true) return;
      for (const { id, action } of newCommands(state, seen)) {
        seen.add(id);
        const isStep =
          action.type === "final-tests" ? !haveFinalTestsBegun : ["finalize", "unfreeze"].includes(action.type);
        haveFinalTestsBegun ||= action.type === "final-tests";
        if (!isStep || !isHonest(host.index) || organizer.overruledAt.has(host.index)) continue;
        for (const holder of state.joining.seats.holders()) {
          const other = world.hosts[nodeOf.get(holder) ?? -1];
          if (other?.status === "up" && isHonest(other.index) && lacksBlocksOf(state, contest.stateOf(other)))
            throw new Violation(NAME, `node ${host.index} signs ${action.type} without node ${other.index}'s blocks`);
        }
      }
    },
  };
};

/** A machine that is the whole council logs its command in the step in which it signs it. */
function* newCommands(
  { self, requests, live }: ParticipantState,
  seen: ReadonlySet<Hash>,
): Generator<{ id: Hash; action: Action }> {
  for (const [id, { message }] of requests) {
    const action = seen.has(id) || message.signer !== self ? undefined : openOrder(message)?.action;
    if (action !== undefined) yield { id, action };
  }
  const last = live?.ledger.administration.orders.at(-1);
  if (last?.by === self && !seen.has(last.id) && last.at === live?.ledger.blockAt) yield last;
}

function lacksBlocksOf({ live }: ParticipantState, other: ParticipantState | undefined): boolean {
  if (live === null || other?.live == null) return false;
  const { ledger, chain } = other.live;
  const index = ledger.history.times.findLastIndex((at) => at < other.now - 3 * other.timing.deadMs);
  return (
    hashIn(ledger.history, index, chain.committed.head) !==
    hashIn(live.ledger.history, index, live.chain.committed.head)
  );
}

/**
 * Part of invariant 15: unless a person overrules the guard, an organizer's machine takes an irreversible step only
 * with every block that the organizer's other machines have had for more than a few seconds. Nor may it miss an
 * extension that most members have or a removed machine has signed, or finalize without a cut-off council's receipts.
 */
import type { ParticipantState } from "../../../sessions/index.ts";
import { majorityOf } from "../../../protocol/ledger/certificates/quorum.ts";
import { hashIn } from "../../../protocol/ledger/forks.ts";
import type { Action, Hash, NodeId } from "../../../protocol/model/index.ts";
import { type CheckerMaker, Violation } from "../checker.ts";
import { hasStoppedAfterEnd, newCommands } from "../guarded-steps.ts";

const NAME = "15-guarded-steps";

export const guardedFinalization: CheckerMaker = ({ contest, isHonest }) => {
  const { scenario, world, nodeOf, organizer } = contest;
  if (scenario.sages < 2 && scenario.agenda === undefined) return { name: NAME, kinds: [] };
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
        const isStep = action.type === "final-tests" ? !haveFinalTestsBegun : isFinalStep(state, action);
        haveFinalTestsBegun ||= action.type === "final-tests";
        if (!isStep || !isHonest(host.index) || organizer.overruledAt.has(host.index)) continue;
        for (const holder of state.joining.seats.holders()) {
          if (hasStoppedAfterEnd(state, holder)) continue;
          const other = world.hosts[nodeOf.get(holder) ?? -1];
          if (other?.status === "up" && isHonest(other.index) && lacksBlocksOf(state, contest.stateOf(other)))
            throw new Violation(NAME, `node ${host.index} signs ${action.type} without node ${other.index}'s blocks`);
        }
        const members = world.hosts
          .filter(({ index, status }) => index >= scenario.sages && status === "up" && isHonest(index))
          .flatMap((member) => contest.stateOf(member) ?? []);
        const missed = missedBy(state, action, members);
        if (missed !== undefined)
          throw new Violation(NAME, `node ${host.index} signs ${action.type} without ${missed}`);
      }
    },
  };
};

/** Final results prevail over any extension, so unfreezing them cannot be premature. */
function isFinalStep({ live }: ParticipantState, { type }: Action): boolean {
  return type === "finalize" || (type === "unfreeze" && live?.ledger.administration.finalized === null);
}

function lacksBlocksOf({ live }: ParticipantState, other: ParticipantState | undefined): boolean {
  if (live === null || other?.live == null) return false;
  const { ledger, chain } = other.live;
  const index = ledger.history.times.findLastIndex((at) => isOld(other, at));
  return (
    hashIn(ledger.history, index, chain.committed.head) !==
    hashIn(live.ledger.history, index, live.chain.committed.head)
  );
}

function isOld({ now, timing }: ParticipantState, at: number): boolean {
  return at < now - 3 * timing.deadMs;
}

/** What the running members have logged, and the signer of a step must not lack. */
function missedBy(signer: ParticipantState, action: Action, members: readonly ParticipantState[]): string | undefined {
  const { live, joining } = signer;
  if (live?.ledger.administration.finalized !== null) return undefined;
  const { requests } = live.ledger.administration;
  const membersWithExtensionBy = (isAuthor: (node: NodeId) => boolean): number =>
    members.filter((member) =>
      member.live?.ledger.administration.orders.some(
        (order) =>
          order.action.type === "extend" &&
          order.action.byMs > 0 &&
          isAuthor(order.by) &&
          isOld(member, order.at) &&
          !requests.has(order.id),
      ),
    ).length;
  // Its author runs from an old copy of its data. Most members are enough to confirm such a copy.
  if (2 * membersWithExtensionBy((node) => joining.seats?.isHolder(node) === true) > live.ledger.maps.members.size)
    return "an extension that most members have";
  if (membersWithExtensionBy((node) => joining.seats?.wasRemoved(node) === true) > 0)
    return "a removed machine's extension";
  if (action.type !== "finalize") return undefined;
  const ahead = new Set(members.filter((member) => hasOtherReceipts(member, live)).map((member) => member.self));
  const hasCouncil = members.some((member) => {
    const council = member.live?.ledger.council ?? [];
    return ahead.has(member.self) && council.filter((node) => ahead.has(node)).length >= majorityOf(council.length);
  });
  return hasCouncil ? "a council's receipts" : undefined;
}

/** Whether the member is on another branch, with submissions that would count. */
function hasOtherReceipts(member: ParticipantState, own: NonNullable<ParticipantState["live"]>): boolean {
  if (member.live === null) return false;
  const { ledger, chain } = member.live;
  const { index, hash } = own.chain.committed.head;
  // A signer that is merely behind signs a scoreboard that the fold refuses.
  if (hashIn(ledger.history, index, chain.committed.head) === hash) return false;
  return [...ledger.submissions.values()].some(
    ({ id, practice, loggedAt }) => !practice && isOld(member, loggedAt) && !own.ledger.submissions.has(id),
  );
}

/**
 * Invariant 15: "A machine that may have missed something asks before it starts the final tests, unfreezes or publishes
 * the keys" (promises.md). What it has missed follows from what the organizer was told is done, on any machine, even
 * one that has been switched off since.
 */
import type { ParticipantState } from "../../sessions/index.ts";
import { isOverForAll } from "../../protocol/contest/index.ts";
import { openOrder } from "../../protocol/ledger/administration/orders.ts";
import type { Action, Hash, NodeId } from "../../protocol/model/index.ts";
import { forgets, isBinding } from "../results/authority.ts";
import type { TrueDecision } from "../results/history.ts";
import { TOLERANCE_MS } from "../results/promises.ts";
import type { Host } from "../world/host.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "15-guarded-steps";
/** A step "does harm if the contest is still running somewhere" (protocol.md §10), which these can bring about. */
const GIVING_TIME = ["extend", "pause", "extra-time", "restart-window"] as const;

export const guardedSteps: CheckerMaker = ({ contest, isHonest, history, excuses }) => {
  const { scenario, world } = contest;
  if (scenario.agenda === undefined) return { name: NAME, kinds: [] };
  const seen = new Set<Hash>();

  /** A machine that is gone or has forgotten can no longer answer, so the members are the only witnesses. */
  const hasLeftNoSign = (signer: ParticipantState, { node, id, doneMs }: TrueDecision): boolean => {
    if (hasStoppedAfterEnd(signer, (world.hosts[node] as Host).id)) return true;
    if (!forgets(history, node, doneMs, history.nowMs)) return false;
    const members = world.hosts.slice(scenario.sages).flatMap((host) => contest.stateOf(host) ?? []);
    return 2 * members.filter((member) => hasDecision(member, id)).length <= members.length;
  };

  const check = (host: Host, signer: ParticipantState, { type }: Action): void => {
    // The final tests of the other problems only complete a step that was taken elsewhere.
    const hasBegun = type === "final-tests" && (signer.live?.ledger.secrecy.finalRuns.size ?? 0) > 0;
    const isForced = ({ node, command, isForced: force }: TrueDecision): boolean =>
      force && command.type === type && (node === host.index || hasBegun);
    for (const decision of history.signed(...GIVING_TIME)) {
      const isKept = isBinding(history, decision) || forgets(history, decision.node, decision.doneMs);
      if (!isKept || decision.doneMs > history.nowMs - TOLERANCE_MS || hasDecision(signer, decision.id)) continue;
      if (excuses("overruled", history.decisions.some(isForced))) return;
      if (excuses("no-sign", hasLeftNoSign(signer, decision))) continue;
      const missed = `the ${decision.command.type} that node ${decision.node} gave at ${decision.givenMs} ms`;
      throw new Violation(NAME, `node ${host.index} signs ${type} without ${missed}`);
    }
  };

  return {
    name: NAME,
    survivesForks: true,
    stepped(host) {
      const state = isHonest(host.index) ? contest.stateOf(host) : undefined;
      if (state?.joining.seats?.wasSage(host.id) !== true) return;
      for (const { id, action } of newCommands(state, seen)) {
        seen.add(id);
        if (givesSecretAway(state, action)) check(host, state, action);
      }
    },
  };
};

/** A finalization that is marked `cleared` releases the keys and the frozen verdicts, so it is the step for both. */
function givesSecretAway({ live }: ParticipantState, action: Action): boolean {
  if (action.type === "finalize") return action.cleared === true;
  if (action.type === "final-tests") return live?.ledger.secrecy.finalRuns.size === 0 || isOnlyRun(live);
  const isReleased = live?.ledger.administration.finalized?.cleared === true;
  return (action.type === "unfreeze" || action.type === "publish-keys") && !isReleased;
}

/** A machine that is the whole council has logged its command already. */
function isOnlyRun(live: ParticipantState["live"]): boolean {
  return (
    live?.ledger.secrecy.finalRuns.size === 1 && live.ledger.administration.orders.at(-1)?.at === live.ledger.blockAt
  );
}

function hasDecision({ live, requests }: ParticipantState, id: Hash | undefined): boolean {
  return id !== undefined && (live?.ledger.facts.result.decisions.has(id) === true || requests.has(id));
}

/** Such a machine has said that it has nothing to add. The signer cannot know if it has been started again since. */
export function hasStoppedAfterEnd({ guard, live }: ParticipantState, node: NodeId): boolean {
  if (live === null) return false;
  const { attendance, history, administration } = live.ledger;
  const times = [guard.signOffs.get(node)?.at, history.times[attendance.departed.get(node) ?? -1]];
  return times.some((at) => at !== undefined && isOverForAll(administration.timeline, at));
}

/** A machine that is the whole council logs its command in the step in which it signs it. */
export function* newCommands(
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

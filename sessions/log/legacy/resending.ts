/**
 * Before protocol 4 the log cannot take a command at its original time. The sage sends the dropped commands again, and
 * makes up for those whose meaning depended on their time.
 */
import { elapsedMs } from "../../../protocol/contest/index.ts";
import { openOrder, validateAdminCommand } from "../../../protocol/ledger/administration/orders.ts";
import type { SignedFact } from "../../../protocol/model/messages/merge.ts";
import { type Hash, requestIdOf, type SignedMessage, type Statement } from "../../../protocol/model/index.ts";
import type { AdministrationFailure } from "../../administration/commands.ts";
import { signAdminCommand, submitRequest } from "../../administration/requests.ts";
import type { Live, Machine } from "../../state.ts";
import { deliverFacts } from "../../unlogged/delivery.ts";
import { keepFact } from "../../unlogged/set.ts";
import type { UnloggedFact } from "../../unlogged/state.ts";

/** A command that ends the contest now must still be valid when it is logged. */
const END_SLACK_MS = 10_000;

/** @param isOwn whether this node was on the branch. Only then does it sign anything new, so that happens once. */
export function resendCommands(m: Machine, live: Live, facts: readonly SignedFact[], isOwn: boolean): void {
  const { timeline } = live.ledger.administration;
  let { durationMs } = timeline;
  const actions = facts.map(({ message }) => openOrder(message)?.action);
  for (const [place, { message, at }] of facts.entries()) {
    const action = actions[place];
    const isSigner = isOwn && message.signer === m.self;
    const resume = facts.find((_, later) => later > place && actions[later]?.type === "resume");
    const leftMs = durationMs - elapsedMs(timeline, m.now + END_SLACK_MS);
    let byMs: number | undefined;
    if (action?.type === "pause" && resume !== undefined) byMs = resume.at - at;
    else if (action?.type === "extend" && action.byMs < -leftMs) byMs = Math.min(0, -leftMs);
    durationMs += byMs ?? (action?.type === "extend" ? action.byMs : 0);
    if (isSigner && byMs !== undefined && byMs !== 0) submitRequest(m, signAdminCommand(m, { type: "extend", byMs }));
    const endsOldPause = action?.type === "resume" && actions.slice(0, place).some((each) => each?.type === "pause");
    if (byMs === undefined && !endsOldPause && !m.requests.has(requestIdOf(message))) resend(m, message);
  }
}

/** A command that a fork dropped waits at most this long for the submissions before it to be judged again. */
const HELD_MAX_MS = 300_000;

function resend(m: Machine, message: SignedMessage): void {
  keepFact(m, message, { isAutomatic: false, heldUntil: m.now + HELD_MAX_MS });
  deliverFacts(m);
}

/** Whether a command that a fork dropped would overtake something that came before it. */
export function isPremature(m: Machine, live: Live, { message, heldUntil = 0 }: UnloggedFact): boolean {
  const action = m.now < heldUntil ? openOrder(message)?.action : undefined;
  if (action === undefined) return false;
  // These make the log refuse submissions, so the dropped ones go first.
  const refuses =
    action.type === "disqualify" ||
    action.type === "pause" ||
    (action.type === "teams" && action.teams.some(({ login }) => login !== undefined));
  const isUnlogged = (id: Hash): boolean => !live.ledger.submissions.has(id);
  if (refuses && [...live.attested.keys()].some(isUnlogged)) return true;
  return AWAITED.has(validateAdminCommand(live.ledger, action, m.now));
}

const AWAITED: ReadonlySet<AdministrationFailure | undefined> = new Set([
  "unknown-submission",
  "not-judged",
  "unknown-question",
  "unknown-rejudging",
  "still-judging",
  "not-over",
  "unjudged",
  "not-final",
]);

/** A result that this node signed on a branch that it has left. */
export function keepDroppedResult({ forks }: Live, name: string, statement: Statement): void {
  forks.results.set(name, statement);
}

/**
 * Two answers of the organizer that change no scoreboard, but that every machine must know for grades and claims. They
 * are logged as the announcement and the message that tell the teams, so the fold needs no entry for them.
 */
import { isOverFor, type Timeline } from "../../contest/index.ts";
import { type Action, type Hash, hashOfText, type NodeId } from "../../model/index.ts";
import type { Ledger } from "../state.ts";

/** Stored logs are read by this text, so it must never change. It comes just before the commands that add the time. */
export const TIME_GIVEN_BACK = "The time that was lost in an outage is given back.";

/** The log's format is frozen and has no field for this, so the announcement is recognized by its text. */
function announcesTimeGivenBack(action: Action): boolean {
  return action.type === "notice" && action.text === TIME_GIVEN_BACK;
}

/** The id of the message which tells a team that the time of this submission was not accepted. */
export function declineMessageId(submission: Hash): Hash {
  return hashOfText(`declined-time/${submission}`);
}

interface Announced {
  readonly count: number;
  readonly messages: ReadonlySet<Hash>;
  /** When time was given back, and how much the teams had until then. */
  readonly givenBack: readonly { readonly at: number; readonly before: Pick<Timeline, "durationMs" | "extraMs"> }[];
}

const cache = new WeakMap<Ledger["administration"]["orders"], Announced>();

function announcedIn({ administration: { orders }, basis }: Ledger): Announced {
  const cached = cache.get(orders);
  if (cached?.count === orders.length) return cached;
  const messages = new Set<Hash>();
  const givenBack: Announced["givenBack"][number][] = [];
  let { durationMs } = basis.manifest;
  const extraMs: Record<NodeId, number> = {};
  for (const { action, at } of orders) {
    if (action.type === "message") messages.add(action.message);
    else if (action.type === "extend") durationMs = action.durationMs ?? durationMs + action.byMs;
    else if (action.type === "extra-time") extraMs[action.node] = action.extraMs;
    else if (announcesTimeGivenBack(action)) givenBack.push({ at, before: { durationMs, extraMs: { ...extraMs } } });
  }
  const announced = { count: orders.length, messages, givenBack };
  cache.set(orders, announced);
  return announced;
}

export function isClaimDeclined(ledger: Ledger, submission: Hash): boolean {
  const { messages } = announcedIn(ledger);
  return messages.size > 0 && messages.has(declineMessageId(submission));
}

/**
 * Whether this time lies between a team's end and the moment when lost time was given back. Suppose that a lesson ends
 * on Monday, and gets its lost minute on Tuesday. The end moves by a day, but Monday night's work must stay late.
 */
export function isBeforeReopening(ledger: Ledger, team: NodeId, at: number): boolean {
  const next = announcedIn(ledger).givenBack.find((grant) => at < grant.at);
  return next !== undefined && isOverFor({ ...ledger.administration.timeline, ...next.before }, team, at);
}

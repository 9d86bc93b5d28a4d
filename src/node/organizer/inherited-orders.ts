/**
 * A contest that is changed before its start is replaced by a new one, the heir. A signature holds for one contest
 * only, so this signs the organizer's announcements and her decisions about judges again.
 *
 * An `Order` is a signed command of the organizer, and its `action` says what it does. As a decision, it has a counter
 * and names its signer's previous decision. The old contest has no log yet, so its node keeps announcements in the
 * `lobby`, and decisions about judges among the `requests` that wait for the log.
 */
import {
  type Action,
  type ContestId,
  decodeBody,
  encodeBody,
  encodeMessage,
  type Hash,
  type NodeId,
  type Order,
  ORDER_KIND,
  requestIdOf,
  type SignedMessage,
  type Signer,
  signMessage,
  STORED,
  type StoredRecord,
} from "../../../protocol/model/index.ts";
import { LETTER_CHARACTERS_MAX } from "../../../protocol/model/messages/orders.ts";
import type { ParticipantState } from "../../../sessions/index.ts";

export interface OrderHeir {
  readonly contest: ContestId;
  readonly signer: Signer;
  /** Whether this id still means the same problem. */
  readonly keepsProblem: (id: string) => boolean;
  /** For a standby, which adds only the decisions that the organizer's machine had not heard of. */
  readonly isMissing?: (signer: NodeId, counter: number) => boolean;
}

/** The counter of each machine's last decision that this node has. */
export function lastDecisionsIn(old: ParticipantState): Readonly<Record<string, number>> {
  const decisions = decisionsAmong([...old.lobby.facts.values(), ...old.requests.values()]);
  return Object.fromEntries(
    decisions.toSorted((a, b) => a.counter - b.counter).map(({ signer, counter }) => [signer, counter]),
  );
}

/** The records for the new contest's store. The commands keep their times. */
export function inheritedOrders(old: ParticipantState, heir: OrderHeir): readonly StoredRecord[] {
  const keyReplacements = old.joining.seats?.keyReplacements ?? 0;
  const announcements = decisionsAmong(old.lobby.facts.values()).flatMap((decision) =>
    asAnnouncements(decision.action, heir).map((action) => ({ ...decision, action, prefix: STORED.lobby })),
  );
  const judges = decisionsAmong(old.requests.values()).flatMap((decision) =>
    asJudgeDecision(decision.action, keyReplacements).map((action) => ({ ...decision, action, prefix: STORED.letter })),
  );

  // Each decision names its signer's previous one, so the chain is built again.
  const records: StoredRecord[] = [];
  let previous: Hash | null = null;
  let counter = 0;
  for (const original of [...announcements, ...judges].toSorted((a, b) => a.counter - b.counter)) {
    if (heir.isMissing?.(original.signer, original.counter) === false) continue;
    counter = Math.max(counter + 1, original.counter);
    const decision = { counter, previous, replaces: [] };
    const body = encodeBody(ORDER_KIND, { nonce: original.nonce, at: original.at, action: original.action, decision });
    const message = signMessage(heir.signer, heir.contest, ORDER_KIND, body);
    previous = requestIdOf(message);
    records.push({ key: original.prefix + previous, value: encodeMessage(message) });
  }
  return records;
}

interface StoredDecision extends Pick<Order, "nonce" | "at" | "action"> {
  readonly signer: NodeId;
  readonly counter: number;
}

function decisionsAmong(facts: Iterable<{ readonly message: SignedMessage }>): readonly StoredDecision[] {
  return [...facts].flatMap(({ message }) => {
    const order = message.kind === ORDER_KIND ? decodeBody(ORDER_KIND, message.body) : undefined;
    return order?.decision === undefined ? [] : { ...order, signer: message.signer, counter: order.decision.counter };
  });
}

/**
 * The announcements that replace this action, if any. A question bears its author's signature for the old contest, so
 * an answer to everyone becomes an announcement.
 */
function asAnnouncements(action: Action, { keepsProblem }: OrderHeir): readonly Action[] {
  if (action.type === "notice")
    return [{ ...action, problem: action.problem !== null && keepsProblem(action.problem) ? action.problem : null }];
  if (action.type !== "answer" || !action.toAll || action.content.type !== "open") return [];

  // The question and its answer become one announcement, or two if they are too long for one.
  const parts = [action.asked ?? "", action.content.text].filter((text) => text.trim() !== "");
  const joined = parts.join("\n\n");
  const texts = joined !== "" && joined.length <= LETTER_CHARACTERS_MAX ? [joined] : parts;
  return texts.map((text) => ({ type: "notice", problem: null, text }));
}

/**
 * The action for the new contest, if it is a decision about a judge that still counts. `invite` is how often the
 * recovery key had been replaced when the judge was invited, and each replacement revokes the earlier invites with
 * their approvals. The new contest counts from 0.
 */
function asJudgeDecision(action: Action, keyReplacements: number): readonly Action[] {
  if (action.type !== "judge") return [];
  if (action.invite === undefined) return [action];
  return action.invite === keyReplacements ? [{ ...action, invite: 0 }] : [];
}

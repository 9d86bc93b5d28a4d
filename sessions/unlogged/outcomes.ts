/**
 * A queued command takes effect, or its author is told. The terminal and the page wait only for seconds, so a later
 * failure is stored, and shown with the contest's state.
 */
import { openOrder } from "../../protocol/ledger/administration/orders.ts";
import { type Action, codec, type Hash, type Order, STORED } from "../../protocol/model/index.ts";
import { INSTANT_MAX } from "../../protocol/model/messages/manifest.ts";
import type { AdministrationReply, AdministrationView } from "../administration/commands.ts";
import { type Failed, faulty } from "../administration/faults.ts";
import type { DisputeFailed } from "../disputes/faults.ts";
import { notify, store } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { dropFact } from "./set.ts";
import type { FailedCommand, QueuedCommand } from "./state.ts";
import { isGuarded } from "../../protocol/model/doubts.ts";

/** No client stops waiting sooner than this. */
const ATTENDED_MS = 3000;
/** A failure is shown for this long, unless the same kind of command succeeds. */
const SHOWN_MS = 24 * 3_600_000;
/** As many as can be queued at once. */
const FAILURES_MAX = 64;
const REASON_CHARACTERS_MAX = 1000;
/** No person gives these, and the sage repeats them for as long as they are needed. */
const AUTOMATIC: ReadonlySet<Action["type"]> = new Set(["missing-sources", "open-verdicts", "switch-sandbox"]);

const storedFailures = codec.list(
  codec.struct({
    id: codec.hash,
    command: codec.text(60),
    at: codec.integer(0, INSTANT_MAX),
    failedAt: codec.integer(0, INSTANT_MAX),
    reason: codec.text(REASON_CHARACTERS_MAX),
  }),
  FAILURES_MAX,
);

/** Takes a request out of the set, and gives the outcome to those who wait for it. */
export function concludeWith(m: Machine, id: Hash, outcome: AdministrationReply | Failed | DisputeFailed): void {
  const fact = m.requests.get(id);
  if (fact === undefined) return;
  const waiting = dropFact(m, id);
  for (const request of waiting) m.effects.push({ type: "reply", request, body: outcome, final: true });
  const order = openOrder(fact.message);
  if (order === undefined) return;
  const isAttended = waiting.length > 0 && m.now - order.at < ATTENDED_MS;
  if (outcome.type !== "failed") forgetFailures(m, order);
  else if (!isAttended && fact.isAutomatic !== true) rememberFailure(m, id, order, outcome.reason);
}

/** The log has dealt with this fact, but this node did not see it happen, for example because it was restarting. */
export function concludeLogged(m: Machine, { ledger }: Live, id: Hash): void {
  const { orders, deferred } = ledger.administration;
  if (m.requests.get(id)?.message.kind !== "order") return void dropFact(m, id);
  const order = [...orders, ...deferred.map((each) => each.order)].find((each) => each.id === id);
  if (order === undefined) concludeWith(m, id, faulty(ledger, "overtaken", m.now));
  else concludeWith(m, id, { type: "ordered", id, at: order.at, action: order.action.type });
}

function rememberFailure(m: Machine, id: Hash, { action, at }: Order, reason: string): void {
  if (AUTOMATIC.has(action.type)) return;
  const failure = {
    id,
    command: action.type,
    at,
    failedAt: m.now,
    reason: reason.slice(0, REASON_CHARACTERS_MAX).toWellFormed(),
  };
  storeFailures(m, [...m.requests.failedCommands, failure].slice(-FAILURES_MAX));
  notify(m, { type: "queued-command-failed", ...failure });
}

/** Only a command that was signed after the failure shows that the organizer has dealt with it. */
function forgetFailures(m: Machine, { action, at }: Order): void {
  const { failedCommands } = m.requests;
  const open = failedCommands.filter(({ command, failedAt }) => command !== action.type || at <= failedAt);
  if (open.length < failedCommands.length) storeFailures(m, open);
}

function storeFailures(m: Machine, failures: readonly FailedCommand[]): void {
  m.requests.failedCommands = failures;
  store(m, { key: STORED.failedCommands, value: codec.encode(storedFailures, failures) });
}

export function restoreFailures(m: Machine, value: Uint8Array | undefined): void {
  const failures = value && codec.decode(storedFailures, value, value.length);
  m.requests.failedCommands = (failures ?? []) as readonly FailedCommand[];
}

function hasTakenEffect({ administration: { orders } }: Live["ledger"], { id, command, at }: FailedCommand): boolean {
  // A command that failed on this side of a fork may have arrived with the merge.
  if (orders.some((each) => each.id === id)) return true;
  // Another of the organizer's machines has taken the same step since.
  return isGuarded(command) && orders.some((each) => each.action.type === command && each.at >= at);
}

export function commandOutcomesOf(
  m: Machine,
  { ledger }: Live,
): Pick<AdministrationView, "queuedCommands" | "failedCommands"> {
  const queuedCommands = [...m.requests].flatMap(([id, { message, isAutomatic }]): QueuedCommand[] => {
    const order = isAutomatic === true ? undefined : openOrder(message);
    if (order === undefined || m.now - order.at < ATTENDED_MS) return [];
    return [{ id, command: order.action.type, at: order.at }];
  });
  const failedCommands = m.requests.failedCommands.filter(
    (failure) => m.now - failure.failedAt < SHOWN_MS && !hasTakenEffect(ledger, failure),
  );
  return { ...(queuedCommands.length > 0 && { queuedCommands }), ...(failedCommands.length > 0 && { failedCommands }) };
}

/** An organizer's machine collects what it has seen, and signs it in batches. Judging never waits for that. */
import type { Hash } from "../../protocol/model/index.ts";
import {
  COUNCIL_TAG_LENGTH,
  type Outage,
  STAMP_ITEMS_MAX,
  STAMP_KIND,
  type StampItem,
} from "../../protocol/model/messages/facts.ts";
import { lastFacts } from "../../protocol/result/authority.ts";
import { stampIn } from "../../protocol/result/reading.ts";
import { signed } from "../effects.ts";
import type { Live, Machine } from "../state.ts";
import { sweepWithin } from "../submissions/rush.ts";
import { keepFact, unloggedOf } from "../unlogged/set.ts";
import { lastSettledAnswer } from "./answers.ts";
import { STAMP_TIMER } from "./state.ts";

/** Each item has its own time, so waiting costs nothing, and a verdict does not queue behind its own stamp. */
const BATCH_MS = 500;

/** @param isDecisive the scoreboard is wrong until the log has this item */
export function addItem(m: Machine, item: StampItem, isDecisive: boolean): void {
  const { stamping } = m;
  stamping.unsigned.set(item.fact, item);
  if (isDecisive) stamping.decisive.add(item.fact);
  sweepWithin(m, stamping, STAMP_TIMER, isDecisive ? 0 : BATCH_MS);
}

export function signItems(m: Machine, live: Live): void {
  const { stamping } = m;
  stamping.timerAt = Number.POSITIVE_INFINITY;
  const items = [...stamping.unsigned.values()];
  stamping.unsigned.clear();
  for (let first = 0; first < items.length; first += STAMP_ITEMS_MAX)
    signStamp(m, live, items.slice(first, first + STAMP_ITEMS_MAX));
}

export function signStamp(m: Machine, live: Live, items: readonly StampItem[], outage?: Outage): void {
  const { stamping } = m;
  const previous = stamping.last === undefined ? lastOwnStamp(m, live) : stamping.last;
  const last = outage === undefined && stamping.unsigned.size === 0 ? lastSettledAnswer(m, live) : undefined;
  const inTouch = last && {
    inTouchAt: last.at,
    answer: { council: last.council.slice(0, COUNCIL_TAG_LENGTH), index: last.index },
  };
  const said = { ...(outage && { outage }), ...inTouch };
  stamping.last = keepFact(m, signed(m, STAMP_KIND, { previous, at: m.now, items, ...said }));
  if (last !== undefined) stamping.contact.saidInTouchAt = last.at;
  noteUnlogged(m, items);
}

const timeOf = ({ at, councilAt = at }: StampItem): number => councilAt;

function noteUnlogged({ stamping: { unlogged } }: Machine, items: readonly StampItem[]): void {
  for (const item of items) if (timeOf(item) <= timeOf(unlogged.get(item.fact) ?? item)) unlogged.set(item.fact, item);
}

function lastOwnStamp(m: Machine, { ledger }: Live): Hash | null {
  const unlogged = unloggedOf(m, "stamp", m.self).flatMap(({ message }) => stampIn(message) ?? []);
  const last = lastFacts(ledger.facts.result.authority, unlogged);
  return last.find(({ type, by }) => type === "stamp" && by === m.self)?.id ?? null;
}

/** Call this when a stamp has left the unlogged facts, or has joined them without being signed just now. */
export function recountUnlogged(m: Machine): void {
  const { stamping } = m;
  stamping.unlogged.clear();
  for (const { message } of unloggedOf(m, "stamp")) noteUnlogged(m, stampIn(message)?.items ?? []);
  for (const fact of stamping.decisive)
    if (!stamping.unlogged.has(fact) && !stamping.unsigned.has(fact)) stamping.decisive.delete(fact);
}

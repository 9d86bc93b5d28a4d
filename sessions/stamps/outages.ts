/** The periods in which this machine was out of touch with the council. No time depends on them. */
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { Outage } from "../../protocol/model/messages/facts.ts";
import { stampIn } from "../../protocol/result/reading.ts";
import type { Machine } from "../state.ts";
import { unloggedOf } from "../unlogged/set.ts";

/** A receipt is dated when the leader gets the submission, which is a little before anyone else can know of it. */
export const IN_FLIGHT_MS = 2000;

/** The outages that this machine has signed, and the current one. */
export function noticedOutages(m: Machine, { facts }: Ledger): readonly Outage[] {
  const stamps = [
    ...facts.result.outages.values(),
    ...unloggedOf(m, "stamp", m.self).flatMap(({ message }) => stampIn(message) ?? []),
  ];
  const noticed = stamps.flatMap(({ by, outage }) => (by === m.self && outage !== undefined ? [outage] : []));
  const current = m.stamping.contact.outage;
  if (current !== null) noticed.push({ from: current.from, until: current.until ?? m.now });
  return noticed;
}

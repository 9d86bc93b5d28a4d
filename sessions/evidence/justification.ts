/**
 * After a lie, council members may have dropped a block that they acknowledged. Their votes say so, and count only with
 * evidence against the leader or another council member (protocol.md §5, "Forks"). This module keeps that evidence,
 * also after the log has excluded the liar.
 */
import { endOf } from "../../protocol/ledger/chain.ts";
import { isInOffice, justifies, rulesAt } from "../../protocol/ledger/linked-block.ts";
import {
  decodeBody,
  encodeBody,
  type Evidence,
  type LeaderCertificate,
  type LogEntry,
  type NodeId,
  STORED,
} from "../../protocol/model/index.ts";
import { store } from "../effects.ts";
import type { Live, Machine } from "../state.ts";

/** The evidence that this node holds, if it is still of use at the end of its log. */
export function justificationOf({ justification, chain }: Live): Evidence | undefined {
  return justification !== null && isInOffice(endOf(chain), justification.accused) ? justification : undefined;
}

/** The evidence need not have been checked. */
export function keepJustification(m: Machine, live: Live, found: Evidence): void {
  const end = endOf(live.chain);
  if (justificationOf(live) !== undefined || !justifies(rulesAt(live.rules, end), end, found)) return;
  live.justification = found;
  store(m, { key: STORED.justification, value: encodeBody("evidence", found) });
}

export function restoreJustification(live: Live, key: string, value: Uint8Array): void {
  if (key === STORED.justification) live.justification = decodeBody("evidence", value) ?? null;
}

/** Whether a candidate may count this voter's `dropped` vote. */
export function countsDropped(live: Live, voter: NodeId): boolean {
  const justification = justificationOf(live);
  return justification !== undefined && justification.accused !== voter;
}

/** What the first block of this term must contain besides the certificate. */
export function justificationFor({ justification }: Live, { votes }: LeaderCertificate): readonly LogEntry[] {
  const isNeeded = justification !== null && votes.some(({ dropped }) => dropped === true);
  return isNeeded ? [{ type: "evidence", ...justification }] : [];
}

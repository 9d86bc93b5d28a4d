/**
 * What releases up to 0.8.0 need for their retries. They measure no wait, so the leader tells them when it has a queue.
 * They then retry with only ids, and wait for it to ask for what it lacks.
 */
import { type BodyOf, type Hash, type NodeId, termOfCertificate } from "../../protocol/model/index.ts";
import { RUSH_LASTS_MS } from "../batching/load.ts";
import { publish, send, signed } from "../effects.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Leading, Live, Machine } from "../state.ts";
import { PENDING_MAX } from "./admissible.ts";

/** They hear of a queue before they take a late receipt for a lost one. */
const QUEUE_MS = 500;
const ANNOUNCE_EVERY_MS = RUSH_LASTS_MS / 3;

interface Ids {
  readonly submissions: readonly Hash[];
}

export function onReminder(m: Machine, live: Live, { submissions }: Ids, signer: NodeId, from: NodeId): Validity {
  if (signer !== from) return ignore("not-mine");
  const { leading, ledger } = live;
  // The sender has missed an election or a receipt.
  if (leading === null || submissions.some((id) => ledger.submissions.has(id)))
    send(m, signer, "bearings", { central: live.leader, cluster: null, head: live.chain.committed.head });
  if (leading === null) return ACCEPT;
  const room = Math.max(0, PENDING_MAX - ledger.pending.size - leading.queue.length);
  const unknown = submissions.filter((id) => !ledger.submissions.has(id) && !leading.queued.has(id));
  const withoutSource = submissions.filter((id) => ledger.pending.has(id) && !live.bodies.has(id));
  const missing = [...withoutSource, ...unknown.slice(0, room)];
  if (missing.length > 0) send(m, signer, "resend", { submissions: missing });
  return ACCEPT;
}

export function announceQueue(m: Machine, { term, spreading, queue }: Leading): void {
  const oldestAt = queue.find((proposal) => proposal.type === "receipt")?.at ?? m.now;
  const hasQueue = Math.max(m.line.backlogMs, m.now - oldestAt) >= QUEUE_MS && (m.line.isFull || spreading.size > 0);
  if (!hasQueue || Math.abs(m.now - m.outbox.queueAnnouncedAt) < ANNOUNCE_EVERY_MS) return;
  m.outbox.queueAnnouncedAt = m.now;
  publish(m, signed(m, "congested", { term, at: m.now }));
}

/** This release only passes the announcement on. */
export function onCongested(m: Machine, { leader }: Live, { term, at }: BodyOf<"congested">, signer: NodeId): Validity {
  if (leader?.leader !== signer || termOfCertificate(leader) !== term) return ignore("not-leading");
  if (Math.abs(m.now - at) >= RUSH_LASTS_MS) return ignore("stale");
  if (Math.abs(m.now - m.outbox.queueAnnouncedAt) < ANNOUNCE_EVERY_MS / 2) return ignore("known");
  m.outbox.queueAnnouncedAt = m.now;
  return ACCEPT;
}

/**
 * The low-priority lane (load.md): rejudgings, replayed dead letters and practice submissions are assigned a
 * few at a time. Their sources come from this node's store, from the council that acknowledged their receipts, or from
 * the sages.
 */
import {
  decodeMessage,
  type Hash,
  type NodeId,
  type StoredRecord,
  SUBMISSION_BYTES_MAX,
  SUBMISSIONS_ASKED_MAX,
  later,
  type SignedMessage,
} from "../../protocol/model/index.ts";
import { addToBatch, completeBatch } from "../batching/lists.ts";
import { addLoad } from "../batching/load.ts";
import { isLarge } from "../sending/classifying.ts";
import { setTimer } from "../effects.ts";
import { enqueue } from "../council/leading.ts";
import { hearNow, pumpHearings } from "../disputes/hearing.ts";
import { BODY_KEY_PREFIX, keepBodies, sendBodies, sendMessages } from "../council/bodies.ts";
import { fetchBody, OWN_BODY_PREFIX } from "./sources.ts";
import { sendAssignment } from "../evaluation/dispatch.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import type { Leading, Live, Machine } from "../state.ts";
import { stopAwaitingBody } from "../council/state.ts";
import { isOverFor } from "../../protocol/contest/index.ts";

export const BACKGROUND_TIMER = "background";
/** Background tasks per cluster: enough to keep its members busy while a block is in flight. */
const IN_WORK_PER_CLUSTER = 3;
const SOURCE_ATTEMPTS = 4;
export const ASKED_BODY_PREFIX = "body/for/";
const LAST = "last";

/** Called when a block is committed or a source arrives. */
export function pumpBackground(m: Machine, live: Live): void {
  const { leading, ledger } = live;
  const { waiting, inWork } = ledger.administration;
  if (leading?.status !== "active") return;
  pumpHearings(m, live);
  fetchMissing(m, live, leading);
  const isIdle = waiting.size === 0 && inWork.size === 0 && ledger.disputes.open.size === 0;
  if (isIdle && leading.missingBodies.size === 0) return;
  const window = Math.max(1, ledger.scheduler.clusters.filter((cluster) => cluster.led).length) * IN_WORK_PER_CLUSTER;
  let room = window - inWork.size;
  for (const submission of waiting.values()) {
    if (room <= 0) break;
    if (waitsForEnd(m, live, submission)) continue;
    // A source that is lost for good must not hold up all other rejudging and practice.
    if ((leading.bodiesAsked.get(submission.id)?.attempt ?? 0) < SOURCE_ATTEMPTS) room -= 1;
    prepare(m, live, submission);
  }
  // A new leader may lack the sources of tasks that are already assigned.
  for (const id of inWork) {
    const submission = ledger.pending.get(id);
    if (submission !== undefined && !live.bodies.has(id)) fetchBody(m, live, submission);
  }
  setTimer(m, BACKGROUND_TIMER, m.timing.suspectMs);
}

/** Fetches sources that none of this leader's voters had. An earlier council or the sages may have them. */
function fetchMissing(m: Machine, live: Live, leading: Leading): void {
  for (const id of leading.missingBodies) {
    const submission = live.ledger.pending.get(id);
    if (submission === undefined || live.bodies.has(id)) stopAwaitingBody(leading, id);
    else fetchBody(m, live, submission);
  }
}

/** A verdict on an attempt beyond the limit would be a free look at the tests. */
function waitsForEnd({ now }: Machine, { ledger }: Live, { heldOut, submitter }: LedgerSubmission): boolean {
  return heldOut === "too-many" && !isOverFor(ledger.administration.timeline, submitter, now);
}

function prepare(m: Machine, live: Live, submission: LedgerSubmission): void {
  const { leading } = live;
  if (leading === null || waitsForEnd(m, live, submission)) return;
  if (!live.bodies.has(submission.id)) {
    fetchBody(m, live, submission);
    return;
  }
  const queuedAt = leading.backgroundQueued.get(submission.id);
  // If it still waits after the whole queue was logged, no cluster could take it.
  const isUnderWay = leading.queue.length > 0 || leading.inFlight !== null;
  if (queuedAt !== undefined && (isUnderWay || m.now - queuedAt < m.timing.suspectMs)) return;
  assignInBackground(m, live, leading, submission.id);
}

export function assignInBackground(m: Machine, live: Live, leading: Leading, id: Hash): void {
  leading.backgroundQueued.set(id, m.now);
  enqueue(m, live, { type: "assign", id });
}

/** A source has arrived, so the tasks that waited for it continue. */
export function onBackgroundBody(m: Machine, live: Live, id: Hash): void {
  const hearing = live.ledger.disputes.open.get(id);
  const submission = live.ledger.pending.get(id) ?? hearing?.submission;
  if (submission === undefined || live.leading?.status !== "active") return;
  live.leading.bodiesAsked.delete(id);
  if (hearing !== undefined) hearNow(m, live, hearing);
  if (live.ledger.administration.waiting.has(id)) prepare(m, live, submission);
  else if (submission.phase === "assigned") sendAssignment(m, live, submission);
  else if (submission.phase === "accepted") enqueue(m, live, { type: "assign", id });
}

/** Answers an authorized request for sources that are no longer in memory by reading them from the store. */
export function answerBodies(m: Machine, live: Live, to: NodeId, ids: readonly Hash[]): void {
  sendBodies(m, live, to, ids);
  const stored = ids.slice(0, SUBMISSIONS_ASKED_MAX).filter((id) => !live.bodies.has(id));
  for (const [index, id] of stored.entries()) {
    const key = BODY_KEY_PREFIX + id;
    m.effects.push({
      type: "read",
      read: `${ASKED_BODY_PREFIX}${to}/${index === stored.length - 1 ? LAST : index}`,
      from: key,
      to: `${key}~`,
      countMax: 1,
      bytesMax: SUBMISSION_BYTES_MAX,
    });
  }
}

function bodyIn([record]: readonly StoredRecord[]): SignedMessage | undefined {
  return record && decodeMessage(record.value, SUBMISSION_BYTES_MAX + 1024);
}

/** The leader has looked for a source in its own store. If it is not there, the next node is asked at once. */
export function onOwnBodyRead(m: Machine, live: Live, read: string, records: readonly StoredRecord[]): void {
  const id = read.slice(OWN_BODY_PREFIX.length) as Hash;
  const message = bodyIn(records);
  if (message !== undefined) {
    keepBodies(m, live, [message]);
    return;
  }
  const submission = live.ledger.pending.get(id) ?? live.ledger.disputes.open.get(id)?.submission;
  const asked = live.leading?.bodiesAsked.get(id);
  if (asked !== undefined) live.leading?.bodiesAsked.set(id, { ...asked, at: later(asked.at, -m.timing.suspectMs) });
  if (submission !== undefined) fetchBody(m, live, submission);
}

/** Each source is read alone, and in a rush every standby asks for most of them. So they are sent with the last one. */
export function onAskedBodyRead(m: Machine, _live: Live, read: string, records: readonly StoredRecord[]): void {
  const [to, place] = read.slice(ASKED_BODY_PREFIX.length).split("/") as [NodeId, string];
  const message = bodyIn(records);
  addLoad(m);
  if (message !== undefined && isLarge(message)) sendMessages(m, to, [message]);
  else if (message !== undefined) addToBatch(m, to, "submissions", message);
  if (place === LAST) completeBatch(m, to, "submissions");
}

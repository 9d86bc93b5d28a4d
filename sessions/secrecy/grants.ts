/**
 * A solver has no source key. It gets a grant for each source that the log assigns to it (`protocol/model/grants.ts`).
 * A node that has the submission in its outbox sends the grant unasked, if it can derive it: the submitter's own node,
 * or a trusted judge that hosts a guest. A solver that still lacks it asks the submitter and the trusted judges.
 * At any other host, a guest encrypts its grants itself.
 */
import {
  type BodyOf,
  codec,
  type Hash,
  type NodeId,
  sourceBytesOf,
  type Submission,
} from "../../protocol/model/index.ts";
import { unlessMalformed } from "../../protocol/model/decoding.ts";
import { channelByGrant } from "../../protocol/model/grants.ts";
import { hasMatchingHeader, idOfHeader, SOURCE_BYTES_MAX } from "../../protocol/model/messages/evaluation.ts";
import {
  type Grant,
  grants,
  GRANTS_ASKED_MAX,
  GRANTS_SENT_MAX,
  type GuestGrant,
} from "../../protocol/model/messages/secrecy.ts";
import { channelKeyOf, keyIndexOf, sourceKeysOf } from "../../protocol/model/secrecy.ts";
import { contestantOf, nodeOf } from "../../protocol/ledger/clusters/mandates.ts";
import { assignedSolvers, grantOf } from "../../protocol/ledger/secrecy/grants.ts";
import { isTrustedJudge } from "../../protocol/ledger/secrecy/judges.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import { send } from "../effects.ts";
import { ACCEPT, ignore, reject, type Validity } from "../routing.ts";
import type { EvaluationJob, Live, Machine } from "../state.ts";
import { PENDING_MAX } from "../submissions/admissible.ts";
import { decodeParcel, parcelFor, trustedToAsk } from "./delivery.ts";
import { agreementOf, channelFor, entryOf } from "./keyring.ts";
import type { CheckedGrant } from "./state.ts";

/** A grant can arrive before the block that assigns its task. If a flood pushes one out, the solver asks for it. */
const OFFERS_MAX = 8192;
/** In place of a contestant, in the name of an offer. */
const TRUSTED_JUDGE = "judge";

/** Undefined if this node cannot derive it. */
function ownGrantOf(m: Machine, logged: LedgerSubmission, body: Submission): Grant | undefined {
  return grantOf(logged, body, (keyIndex) => granterChannel(m, logged, keyIndex));
}

function granterChannel(m: Machine, logged: LedgerSubmission, keyIndex: number): Uint8Array | undefined {
  const { problem, submitter } = logged;
  const { teamProof, teamAgreement } = m.joining;
  const named = sourceKeysOf(entryOf(m, problem))[keyIndex];
  const isTeamsNode = teamProof?.team === submitter && teamProof.login?.key === logged.login;
  if (isTeamsNode && teamAgreement !== undefined && named !== undefined)
    return channelKeyOf(teamAgreement(named.id), m.contest, problem, submitter);
  return channelFor(m, { ...logged, keyIndex });
}

function sendGrants(m: Machine, to: NodeId, all: readonly Grant[]): void {
  for (let from = 0; from < all.length; from += GRANTS_SENT_MAX)
    send(m, to, "grants", parcelFor(m, to, codec.encode(grants, all.slice(from, from + GRANTS_SENT_MAX))));
}

/** Called with the submissions that a block has assigned. Each solver gets one message for all of them. */
export function offerGrants(m: Machine, { ledger }: Live, assigned: readonly LedgerSubmission[]): void {
  const due = new Map<NodeId, Grant[]>();
  for (const logged of assigned) {
    const body = m.outbox.get(logged.id)?.submission;
    const solvers = body === undefined ? [] : assignedSolvers(ledger, logged);
    const grant = body !== undefined && solvers.length > 0 ? ownGrantOf(m, logged, body) : undefined;
    if (grant !== undefined) for (const solver of solvers) listIn(due, solver).push(grant);
  }
  for (const [solver, all] of due) sendGrants(m, solver, all);
}

/** This host cannot read them. It sends each of the solvers that its own log names one at most. */
export function passGrants(m: Machine, guest: NodeId, submission: Hash, given: readonly GuestGrant[]): void {
  const ledger = m.live?.ledger;
  const logged = ledger?.submissions.get(submission);
  if (ledger === undefined || logged?.submitter !== guest) return;
  for (const solver of assignedSolvers(ledger, logged)) {
    const parcel = given.find(({ to }) => to === solver)?.parcel;
    if (parcel !== undefined) send(m, solver, "grants", parcel);
  }
}

/**
 * The request has the submissions, because a busy sage collects them later. A grant follows from the nonce, so a solver
 * that could name any nonce would get the grants of the team's other sources. The signed header rules that out.
 */
export function onGrantRequest(m: Machine, live: Live, asked: BodyOf<"grant-request">, signer: NodeId): Validity {
  const { ledger } = live;
  const due = asked.submissions.flatMap((body) => {
    const logged = body.header && ledger.submissions.get(idOfHeader(body.header));
    if (logged === undefined || !assignedSolvers(ledger, logged).includes(signer)) return [];
    return (hasMatchingHeader(body, logged.submitter) && ownGrantOf(m, logged, body)) || [];
  });
  sendGrants(m, signer, due);
  return due.length === 0 ? ignore("not-entitled") : ACCEPT;
}

/** `turn` counts the earlier requests for these jobs. */
export function requestGrants(m: Machine, { ledger }: Live, jobs: readonly EvaluationJob[], turn: number): void {
  const wanted = new Map<NodeId, Submission[]>();
  const trusted = trustedToAsk(m, ledger, turn);
  for (const { submission, submitter } of jobs) {
    // The submitter's node has just sent its grant, if it is running.
    const own = turn > 0 && ledger.maps.members.has(nodeOf(ledger, submitter)) ? [nodeOf(ledger, submitter)] : [];
    for (const holder of new Set([...trusted, ...own])) listIn(wanted, holder).push(submission);
  }
  for (const [holder, all] of wanted)
    for (const submissions of inMessages(all)) send(m, holder, "grant-request", { submissions });
}

/** A large source travels alone. */
function inMessages(all: readonly Submission[]): readonly (readonly Submission[])[] {
  const messages: Submission[][] = [];
  let bytes = 0;
  for (const body of all) {
    const last = messages.at(-1);
    bytes += sourceBytesOf(body);
    if (last !== undefined && last.length < GRANTS_ASKED_MAX && bytes <= SOURCE_BYTES_MAX) last.push(body);
    else {
      messages.push([body]);
      bytes = sourceBytesOf(body);
    }
  }
  return messages;
}

/**
 * A report key cannot be checked, so only the team, its one-time key and the trusted judges are believed. A solver that
 * has the grant can use that key too, which at worst makes a report unreadable that it has seen anyway.
 */
export function onGrants(m: Machine, { ledger }: Live, parcel: BodyOf<"grants">, signer: NodeId): Validity {
  if (ledger.secrecy.solves.size === 0) return ignore("no-solvers");
  const sender = parcel.from ?? signer;
  // Unlike a signer's id, `from` need not be a point of the curve.
  const offered = unlessMalformed(() => decodeParcel(m, sender, parcel, grants));
  if (offered === undefined) return reject("malformed");
  const giver = isTrustedJudge(ledger, sender) ? TRUSTED_JUDGE : contestantOf(ledger, sender);
  for (const grant of offered) keepNewest(m.secrets.offers, `${grant.submission}/${giver}`, grant, OFFERS_MAX);
  return ACCEPT;
}

/** Checks what has been offered for this source. Undefined until there is a right grant. */
export function grantFor(m: Machine, id: Hash, submitter: NodeId, body: Submission): CheckedGrant | undefined {
  const { offers, grants: checked } = m.secrets;
  const named = sourceKeysOf(entryOf(m, body.problem))[keyIndexOf(body) ?? 0];
  for (const giver of [TRUSTED_JUDGE, submitter, body.oneTimeKey]) {
    const offer = offers.get(`${id}/${giver}`);
    offers.delete(`${id}/${giver}`);
    if (offer === undefined || named === undefined || checked.has(id)) continue;
    const owner = { contest: m.contest, problem: body.problem, submitter };
    const channel = channelByGrant(agreementOf(m), owner, offer.secret, named.id, body);
    if (channel !== undefined) keepNewest(checked, id, { channel, reportKey: offer.reportKey }, PENDING_MAX);
  }
  return checked.get(id);
}

function listIn<T>(lists: Map<NodeId, T[]>, node: NodeId): T[] {
  const list = lists.get(node) ?? [];
  lists.set(node, list);
  return list;
}

function keepNewest<Key, Value>(map: Map<Key, Value>, key: Key, value: Value, sizeMax: number): void {
  map.set(key, value);
  const [oldest] = map.keys();
  if (map.size > sizeMax && oldest !== undefined) map.delete(oldest);
}

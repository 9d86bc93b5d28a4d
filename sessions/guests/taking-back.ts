/** A sage whose log went back takes what guests' browsers return with a receipt (`receipts.ts`). */
import { missingFacts } from "../../src/ledger/merge/facts.ts";
import {
  ADMISSION_KIND,
  codec,
  decodeBody,
  encodeMessage,
  type SignedMessage,
  STORED,
  SUBMISSION_KIND,
  submissionIdOf,
  verifyMessage,
} from "../../src/model/index.ts";
import {
  GUEST_RECEIPT_BYTES_MAX,
  GUEST_RECEIPT_KIND,
  type GuestReceipt,
  guestReceipt,
} from "../../src/model/messages/guest-receipt.ts";
import { START_KIND } from "../../src/model/messages/jury.ts";
import { collect, lacksSource } from "../administration/collecting.ts";
import { submitRequest } from "../administration/requests.ts";
import type { ParticipantCommand, ParticipantReply } from "../commands.ts";
import { onBodies } from "../council/bodies.ts";
import { setTimer, signed, store } from "../effects.ts";
import { nextMergePart, signMerge } from "../log/merging.ts";
import type { Live, Machine } from "../state.ts";
import { lacks, takesReceipts } from "./receipts.ts";

export const RETURNED_TIMER = "returned";
/** A whole class reconnects at once, and what it returns within this time shares one merge. */
const GATHER_MS = 1000;
/** The facts that wait for a merge. They are not stored, because the browsers repeat whatever the log still lacks. */
const RETURNED_MAX = 4000;

type Returned = Extract<ParticipantCommand, { readonly type: "return-receipt" }>;

export function takeBack(m: Machine, command: Returned): ParticipantReply {
  const {
    live,
    guests: { returned },
  } = m;
  const receipt = live !== null && takesReceipts(m, live) ? openReceipt(m, live, command) : undefined;
  if (live === null || receipt === undefined) return { type: "taken-back", isTaken: false };
  if (returned.size >= RETURNED_MAX)
    return { type: "failed", code: "host-busy", reason: "this host is overloaded; try again in a moment" };
  const { ledger, basis } = live;
  const { guest, displayName, startedAt, submission } = receipt;
  // With a backup from before the start, the contest has started a second time.
  const inContest = (at: number): number => Math.max(at, basis.startsAt);
  if (returned.size === 0) setTimer(m, RETURNED_TIMER, GATHER_MS);
  if (!ledger.maps.guests.has(guest) && !returned.has(guest)) {
    const at = inContest(submission?.at ?? receipt.at);
    const capabilities = { languages: [], judgeProfile: basis.manifest.judgeProfile, slots: 0 };
    const message = signed(m, ADMISSION_KIND, {
      node: guest,
      at,
      displayName,
      role: "guest",
      capabilities,
      region: "",
    });
    returned.set(guest, { type: "signed", at, message });
  }
  if (startedAt !== null && command.start !== undefined)
    returned.set(`${guest}/start`, { type: "signed", at: inContest(startedAt), message: command.start });
  if (submission !== null && command.submission !== undefined && lacks(ledger, submission.submission, submission.at)) {
    store(m, { key: STORED.body + submission.submission, value: encodeMessage(command.submission) });
    returned.set(submission.submission, { ...submission, at: inContest(submission.at), council: [m.self] });
  }
  return { type: "taken-back", isTaken: true };
}

/** A node may have given the log back without its sources. A rejudging may be waiting for this one. */
export function takeSourceBack(m: Machine, message: SignedMessage): void {
  const { live } = m;
  if (live === null || message.kind !== SUBMISSION_KIND) return;
  const id = submissionIdOf(message);
  if (!lacksSource(m, live, id)) return;
  collect(m, live, [message]);
  if (!lacksSource(m, live, id)) onBodies(m, live, [message]);
}

/** Undefined unless a sage signed it for this guest, and the guest signed the messages that it describes. */
function openReceipt(
  m: Machine,
  { ledger }: Live,
  { guest, receipt, submission, start }: Returned,
): GuestReceipt | undefined {
  const isOfSage = receipt.kind === GUEST_RECEIPT_KIND && ledger.administration.seats.wasSage(receipt.signer);
  const body = isOfSage ? codec.decode(guestReceipt, receipt.body, GUEST_RECEIPT_BYTES_MAX) : undefined;
  if (body?.guest !== guest || body.submission?.submission !== (submission && submissionIdOf(submission)))
    return undefined;
  if ((start === undefined ? null : decodeBody(START_KIND, start.body)?.at) !== body.startedAt) return undefined;
  const isSigned = (message: SignedMessage): boolean => verifyMessage(m.config.verifier, m.contest, message);
  const isOfGuest = (message: SignedMessage | undefined, kind: string): boolean =>
    message === undefined || (message.kind === kind && message.signer === guest && isSigned(message));
  return isSigned(receipt) && isOfGuest(submission, SUBMISSION_KIND) && isOfGuest(start, START_KIND) ? body : undefined;
}

export function mergeReturned(m: Machine, live: Live): void {
  const { ledger, catchUp, chain } = live;
  const { returned } = m.guests;
  // Other nodes may still have the log, and an earlier merge may have the same facts.
  const isBehind = m.repair !== null || catchUp.target > chain.committed.head.index;
  if (isBehind || nextMergePart(m) !== undefined) return setTimer(m, RETURNED_TIMER, GATHER_MS);
  const facts = [...returned.values()].filter((fact) =>
    fact.type === "receipt" ? lacks(ledger, fact.submission, fact.at) : missingFacts(ledger, [fact]).length > 0,
  );
  returned.clear();
  if (facts.length === 0) return;
  const earliest = Math.min(...facts.map(({ at }) => at));
  const fork = ledger.history.times.findLastIndex((at) => at <= earliest) + 1;
  for (const part of signMerge(m, fork, facts, null)) submitRequest(m, part);
}

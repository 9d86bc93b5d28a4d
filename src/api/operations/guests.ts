/**
 * The operations that only guests use (guests.md, "Guests"). Guests may also call every row of `table.ts` that allows
 * them.
 *
 * - `allow` says who may call a row: any visitor, or only a guest with a session. `when` is what the node's state must
 *   be. `window-open` means that the caller's own time has started.
 * - `sealed` is base64, encrypted for a single reader: the host or the guest (`sealPayload`).
 * - A channel is a WebRTC connection to another machine, which is called a carrier.
 * - A copy is a submission that the browser keeps with its receipt, in case the log loses it.
 *
 * `progress` is the type of the updates that may precede a reply, and `isLarge` lets a request carry source code.
 */
import * as v from "valibot";
import type { Hash, Instant, NodeId, Problem } from "../../../protocol/model/index.ts";
import { ACCOUNT_REQUEST_BYTES_MAX } from "../../../protocol/model/account.ts";
import { DRAFT_CHARACTERS_MAX, DRAFTS_AT_ONCE } from "../../../protocol/model/guest-draft.ts";
import { LOGIN_BYTES_MAX } from "../../../protocol/model/login.ts";
import { CARRIED_PERIODS_MAX, CHANNEL_FAULTS } from "../../../protocol/model/second-paths.ts";
import { CHANNEL_MESSAGE_BYTES_MAX } from "../../../protocol/model/messages/channels.ts";
import type { LogReply } from "../handlers/guests.ts";
import type { MachineReply, Sent } from "../handlers/machine.ts";
import type { GuestHost, LoginRefusal, OwnGrade, TestRunProgress, TestRunResult } from "../views/index.ts";
import { type Contracts, typed, type TypesOf } from "./operation.ts";
import { base64, hash, integer, nodeId, ofSubmission, problem, text } from "./schemas.ts";
import type { IssuedVoucher } from "../../../sessions/index.ts";
import { COPIES_MAX } from "../../../protocol/model/messages/guests.ts";
import { GUEST_GRANTS_MAX } from "../../../protocol/model/messages/secrecy.ts";
import type { VerdictProofReply } from "../handlers/verdict-proof.ts";

export type { GuestHost, OwnGrade };

/** What both the invitation and each poll say about the host that answers, and about the others. */
interface Hosts {
  readonly host: GuestHost;
  readonly others: readonly GuestHost[];
  /** The contest's time, because a browser's clock can be hours off. */
  readonly at: Instant;
  /** Why no one can register now. Null while registration is open. */
  readonly closed: string | null;
  /** The number of machines that take channels. It is left out if there are none. */
  readonly carriers?: number;
}

interface Invitation extends Hosts {
  readonly type: "invitation";
  readonly contest: Hash;
  /** The manifest as its organizer signed it, and the signed transfers of authority. */
  readonly manifest: string;
  readonly authorities: readonly string[];
  /** Behind a load balancer, the machines that can keep a session at this address. */
  readonly homes?: readonly NodeId[];
  readonly hasLogins: boolean;
  readonly needsToken: boolean;
  /** The divisions from which a newcomer chooses. */
  readonly divisions?: readonly string[];
  /** Whether the organizers can send links by mail. It is left out if the host cannot tell. */
  readonly hasMail?: boolean;
  /** A newcomer registers by a mailed link. */
  readonly confirmsAddresses?: true;
  /** True at an organizer's host. */
  readonly keepsDrafts?: boolean;
  /** The contest belongs to a class. Only an organizer's host knows that. */
  readonly hasClass?: true;
  /** That class is a club. */
  readonly hasClub?: true;
  /** The results are final, and a newcomer can join to practise. */
  readonly isPractice?: true;
  /** The contests that this one has replaced before their start, oldest first. Only the organizer's host knows them. */
  readonly replaces?: readonly string[];
}

/** What a browser needs to run a problem's samples as the judges would. */
interface RunKit {
  readonly problem: Problem;
  readonly profile: string;
  readonly checksAreOff: boolean;
  readonly files: readonly { readonly name: string; readonly content: string }[];
}

const sealedRequest = v.object({ sealed: base64 });
export const loginAttempt = v.object({ locator: v.nullable(hash), box: v.pipe(base64, v.maxLength(LOGIN_BYTES_MAX)) });

export const GUEST_OPERATIONS = {
  /** Describes the contest and how to enter it. `manifest` is left empty if `known` is this contest's id. */
  invitation: { request: v.object({ known: v.optional(text(64)) }), reply: typed<Invitation>(), allow: ["visitor"] },
  /**
   * Lists the hosts that a guest can fail over to. `clock` is the time on the browser's own clock. After an outage, a
   * browser counts as back once it asks without `hasUndelivered`. `heardAt` is the `at` of the host's previous reply.
   * A page that is being closed asks once more, with `isLeaving`. A pupil's page also does so when it is hidden, and
   * says with `hasEdits` whether it has a program that is not submitted. `spares` is the number of its open channels.
   * Without any, `channelFault` says why, and `hasSpareAddress` that the reply's `spareAddress` has answered it.
   * `carried` has the periods in which the page has worked through contestants' nodes.
   */
  hosts: {
    request: v.object({
      clock: v.optional(integer(0)),
      hasUndelivered: v.optional(v.boolean(), false),
      heardAt: v.optional(integer(0), 0),
      hasEdits: v.optional(v.boolean()),
      isLeaving: v.optional(v.boolean(), false),
      spares: v.optional(integer(0)),
      channelFault: v.optional(v.picklist(CHANNEL_FAULTS)),
      hasSpareAddress: v.optional(v.boolean()),
      carried: v.optional(
        v.pipe(v.array(v.object({ from: integer(0), until: integer(0) })), v.maxLength(CARRIED_PERIODS_MAX)),
      ),
    }),
    /** `transfers` is the length of the invitation's `authorities` now. `waitMs` is the least time between polls. */
    reply: typed<{ type: "hosts"; transfers?: number; waitMs?: number; spareAddress?: string } & Hosts>(),
    allow: ["guest"],
    when: "online",
  },
  /** The machines that this guest may open a channel to, best first, and the STUN servers that can answer it. */
  carriers: {
    reply: typed<{ type: "carriers"; carriers: readonly NodeId[]; stun: readonly string[] }>(),
    allow: ["guest"],
    when: "online",
  },
  /** Passes a signed `channel-offer` on to the node that it names. `answer` is null if that node takes no channel. */
  "open-channel": {
    request: v.object({ offer: v.pipe(base64, v.maxLength(CHANNEL_MESSAGE_BYTES_MAX)) }),
    reply: typed<{ type: "channel"; answer: string | null }>(),
    allow: ["guest"],
    when: "online",
  },
  /**
   * Trades a signed `guest-entry` for a session, which the server keeps to itself. After `DIKAST_GUEST_UNKNOWN` the
   * browser enters again. `name` is null until a sage has admitted the key. A session with `isReset` is of no use.
   * `device` is the browser's random id, for a contest that limits its logins.
   */
  enter: {
    request: v.object({ entry: base64, device: v.optional(text(64), "") }),
    reply: typed<{
      type: "entered";
      session: string;
      isReset: boolean;
      name: string | null;
      refusal?: LoginRefusal;
      /** Her registration in the contest that this one has replaced, which she repeats. */
      inherited?: { name: string; isUnofficial: boolean };
    }>(),
    allow: ["visitor"],
    when: "online",
  },
  /**
   * Trades a login of the roster for the team's encrypted keys (`protocol/model/login.ts`). The request is sealed
   * JSON.
   */
  login: {
    request: sealedRequest,
    reply: typed<{ type: "unlocked"; from: "organizer" | "vault"; box: string }>(),
    allow: ["visitor"],
    when: "online",
  },
  /** Asks for a link by mail, or uses one. Only the organizers can open the box (`protocol/model/account.ts`). */
  account: {
    request: v.object({ box: v.pipe(base64, v.maxLength(ACCOUNT_REQUEST_BYTES_MAX)) }),
    reply: typed<{ type: "account"; box: string }>(),
    allow: ["visitor"],
    when: "online",
  },
  /** Holds the secret with which a page that moves here has encrypted its key and drafts. */
  "leave-secret": {
    request: v.object({ secret: text(64) }),
    reply: typed<{ type: "ticket"; ticket: string }>(),
    allow: ["guest"],
  },
  /** Gives that secret to the first `taker`, which is a page's random id. It is null for any other, or once expired. */
  "take-secret": {
    request: v.object({ ticket: text(64), taker: text(64) }),
    reply: typed<{ type: "secret"; secret: string | null }>(),
    allow: ["visitor"],
  },
  /** Relays a signed `register` to a sage. Fails with `DIKAST_REJECTED_NAME_TAKEN` and the like. */
  register: {
    request: sealedRequest,
    reply: typed<{ type: "registered"; name: string }>(),
    allow: ["guest"],
    when: "online",
  },
  /**
   * Relays a signed start, submission, question or dispute. Once it is on disk, the host retries until it is logged.
   * Presenting the same message twice, or at two hosts, is harmless.
   */
  present: {
    // The call is encrypted for this host already, and a second key exchange would cost it more than the signature.
    request: v.object({ message: base64 }),
    reply: typed<MachineReply<"submitted" | "started" | "asked" | "disputed" | "sent">>(),
    progress: typed<Sent>(),
    allow: ["guest"],
    when: "online",
    isLarge: true,
  },
  /**
   * Relays a submission, question or dispute that any guest has signed and left in this browser. `receipt` is given if
   * the log had it once. The reply says nothing about the result.
   */
  deliver: {
    request: v.object({ sealed: base64, receipt: v.nullable(base64) }),
    reply: typed<{ type: "delivered"; isLogged: boolean }>(),
    allow: ["guest"],
    when: "online",
    isLarge: true,
  },
  /** The caller's points with marks and late work, by contest, as sealed JSON. */
  "sealed-grades": { reply: typed<{ type: "sealed"; sealed: string }>(), allow: ["guest"] },
  /** The caller's drafts, as they were saved (`protocol/model/guest-draft.ts`). */
  "own-drafts": {
    reply: typed<{ type: "own-drafts"; drafts: readonly string[]; earlierSecrets?: readonly string[] }>(),
    allow: ["guest"],
  },
  /** Stores one guest's signed drafts at an organizer's host. The caller need not be their author. */
  "save-drafts": {
    request: v.object({
      drafts: v.pipe(v.array(v.pipe(v.string(), v.maxLength(DRAFT_CHARACTERS_MAX))), v.maxLength(DRAFTS_AT_ONCE)),
    }),
    allow: ["guest"],
    when: "online",
    isLarge: true,
  },
  /** Says which of a browser's copies the log lacks, and signs receipts for the others if this node is a sage. */
  "compare-copies": {
    request: v.object({
      copies: v.pipe(
        v.array(v.object({ submission: v.nullable(hash), at: v.nullable(integer(0)) })),
        v.maxLength(COPIES_MAX),
      ),
    }),
    reply: typed<{
      type: "copies";
      name: string | null;
      missing: readonly (Hash | null)[];
      receipts: readonly IssuedVoucher<string>[];
      /** These are in the log, but the host lacks their source. */
      sources: readonly Hash[];
    }>(),
    allow: ["guest"],
    when: "online",
  },
  /** Returns a receipt that the log lacks, with the sealed messages that it describes. */
  "give-back": {
    request: v.object({ receipt: base64, submission: v.nullable(base64), start: v.nullable(base64) }),
    reply: typed<MachineReply<"taken-back">>(),
    allow: ["guest"],
    when: "online",
    isLarge: true,
  },
  /** Sends the key of the caller's source to the solvers that judge it. Each copy is encrypted for one of them. */
  "pass-grants": {
    request: v.object({
      submission: hash,
      grants: v.pipe(v.array(v.object({ to: nodeId, parcel: base64 })), v.maxLength(GUEST_GRANTS_MAX)),
    }),
    allow: ["guest"],
    when: "online",
    isLarge: true,
  },
  /** `try`, with its request as sealed JSON. */
  "sealed-try": {
    request: sealedRequest,
    reply: typed<TestRunResult>(),
    progress: typed<TestRunProgress>(),
    allow: ["guest"],
    when: "window-open",
    isLarge: true,
  },
  /** What the browser needs to run a problem's samples on its own. Null if that is left to the host. */
  "run-kit": {
    request: v.object({ problem }),
    reply: typed<{ type: "run-kit"; kit: RunKit | null }>(),
    allow: ["guest"],
    when: "window-open",
  },
  /** `source`, with its reply as sealed JSON. */
  "sealed-source": { request: ofSubmission, reply: typed<{ type: "sealed"; sealed: string }>(), allow: ["guest"] },
  /** Proves one of the guest's own verdicts, in a size that hardly depends on the log's. */
  "verdict-proof": { request: ofSubmission, reply: typed<VerdictProofReply>(), allow: ["guest"], when: "window-open" },
  /** The committed log from a block index onward, for the browser to verify. */
  log: { request: v.object({ from: integer(0) }), reply: typed<LogReply>(), allow: ["guest"], when: "window-open" },
} satisfies Contracts;

export type GuestOperations = TypesOf<typeof GUEST_OPERATIONS>;
export type GuestRequestOf<Name extends keyof GuestOperations> = GuestOperations[Name]["request"];
export type GuestReplyOf<Name extends keyof GuestOperations> = GuestOperations[Name]["reply"];

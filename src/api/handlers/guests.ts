/** What a host does for its guests: it opens their messages, relays registrations, and serves the log. */
import { timeoutSignal } from "../../../system/clock/index.ts";
import { DIKAST_ERRORS, logRoutine } from "../../../system/errors/index.ts";
import { hostsOf } from "../../../sessions/index.ts";
import { isOver } from "../../../protocol/contest/index.ts";
import { encodeCertificate } from "../../../protocol/ledger/certificates/member-list.ts";
import { displayNameOf } from "../../../protocol/ledger/clusters/history.ts";
import { decodeMessage, type NodeId, openPayload, type SignedMessage, STORED } from "../../../protocol/model/index.ts";
import { ApiError, malformed, refused } from "../client/errors.ts";
import type { GuestHost } from "../views/index.ts";
import { askMachine } from "./machine.ts";
import { isForMembersOnly } from "./membership.ts";
import type { ServiceNode } from "./node-info.ts";
import { logKey } from "./proof.ts";
import { Devices } from "./devices.ts";

/** Decrypts a payload that a guest encrypted for this host. @throws ApiError */
export function unseal(node: ServiceNode, sealed: Uint8Array): Uint8Array {
  const { letterBox } = node.state.config;
  const plain = letterBox && openPayload(letterBox, sealed);
  if (plain === undefined)
    throw new ApiError("DIKAST_GUEST_UNKNOWN", "this request was encrypted for another host; reload the page");
  return plain;
}

/** Decodes a message and checks that it names the guest as its signer. @throws ApiError */
export function signedBy(guest: NodeId, encoded: Uint8Array): SignedMessage {
  const message = decodeMessage(encoded);
  if (message === undefined) throw malformed("the payload is not a signed message");
  if (message.signer !== guest) throw new ApiError("DIKAST_NOT_YOURS", "another guest signed this message");
  return message;
}

/** A sage answers within milliseconds, so an attempt that takes longer was lost. */
const ATTEMPT_MS = 1_500;
const ATTEMPTS_MAX = 12;

/** Returns the name that the sage admitted. @throws ApiError with the sage's reason; the signal's reason */
export async function register(node: ServiceNode, message: SignedMessage, signal: AbortSignal): Promise<string> {
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
    const timeout = timeoutSignal(ATTEMPT_MS);
    try {
      const caller = { node, signal: AbortSignal.any([signal, timeout]) };
      const reply = await askMachine<"guest-registered" | "guest-rejected">(caller, {
        type: "register-guest",
        message,
      });
      if (reply.type === "guest-registered") return reply.name;
      throw refused({ type: "failed", code: `rejected-${reply.code}`, reason: reply.reason });
    } catch (error) {
      signal.throwIfAborted();
      if (!timeout.aborted) throw error;
    }
  }
  if (node.state.guests.admissions.has(message.signer))
    throw new ApiError("DIKAST_GUEST_PENDING", "you are registered; the contest's log will confirm it in a moment");
  throw new ApiError("DIKAST_NO_SAGE", "the organizer's machine is not responding; try again in a moment");
}

/**
 * Until the start, a host knows a guest only once she has registered there, even if its sage has admitted her. She may
 * come from a contest that was replaced, from a machine that was lost or, behind a load balancer, from another one.
 */
export async function inheritedRegistration(
  caller: { readonly node: ServiceNode; readonly signal: AbortSignal },
  guest: NodeId,
  isBalanced = false,
): Promise<{ readonly name: string; readonly isUnofficial: boolean } | undefined> {
  const { organized, organizing, state } = caller.node;
  const joinedElsewhere = organized?.authorities !== undefined && organizing.roster.selfMadeLoginOf(guest) !== null;
  const mayHaveMoved = isBalanced || joinedElsewhere || organized?.predecessors !== undefined;
  if (!mayHaveMoved || state.live !== null || state.guests.admissions.has(guest)) return undefined;
  // A standby is a sage only a moment after it has got its seat.
  const reply = await askMachine<"registrations">(caller, { type: "registrations", nodes: [guest] }).catch(
    logRoutine(DIKAST_ERRORS, "look up a registration"),
  );
  const found = reply?.registrations.find(({ removed }) => !removed);
  return found && { name: found.displayName, isUnofficial: found.unofficial === true };
}

/** Why no guest can register now, or null if registration is open. */
export function closedReason(node: ServiceNode): string | null {
  const { manifest, live } = node.state;
  if (manifest === null) return "this host has not received the contest yet";
  if (live === null) return null;
  if (isOver(live.ledger.administration.timeline, node.state.now))
    return isOpenForPractice(node) ? null : "the contest is over";
  return manifest.registration.late ? null : "the contest has started and registration is closed";
}

/** Once the results are final, a newcomer has no place in them, and can only read the problems and practise. */
export function isOpenForPractice({ state: { manifest, live, now } }: ServiceNode): boolean {
  if (manifest === null || live?.ledger.administration.finalized == null) return false;
  const { late, exam, policy, closesAt } = manifest.registration;
  return late && exam !== true && policy !== "allow-list" && (closesAt === null || now < closesAt);
}

export function hostOf({ state: { live } }: ServiceNode, node: NodeId, addresses: readonly string[]): GuestHost {
  return {
    node,
    name: (live && displayNameOf(live.ledger.maps, node)) ?? live?.ledger.secrecy.judges.get(node)?.name ?? "",
    addresses,
  };
}

export function otherHosts(node: ServiceNode): readonly GuestHost[] {
  const only = new Devices(node).areLimited ? node.organizing.organizers() : undefined;
  return hostsOf(node.state)
    .filter((host) => only?.includes(host.node) ?? true)
    .map((host) => hostOf(node, host.node, host.pages));
}

/** Browsers may come over from a removed machine, but are never sent to it, because a thief may be running it. */
export function offeredHosts(node: ServiceNode): readonly GuestHost[] {
  return otherHosts(node).filter((host) => node.state.joining.seats?.wasRemoved(host.node) !== true);
}

/** A contestant's node has her name, which a visitor who has not joined must not learn. */
export function hostForVisitors(node: ServiceNode, host: GuestHost): GuestHost {
  return isForMembersOnly(node) ? { ...host, name: "" } : host;
}

/** The size of one reply. */
const LOG_BYTES_MAX = 1024 * 1024;

export interface LogReply {
  readonly type: "log";
  /** The member list's certificate in base64. Only the reply that starts at block 0 has it. */
  readonly roster: string | null;
  /** Groups of blocks as they were committed, in base64. */
  readonly groups: readonly string[];
  /** True if there are more blocks. */
  readonly isCut: boolean;
}

export async function logFrom(node: ServiceNode, from: number): Promise<LogReply> {
  const { rosterCertificate } = node.state;
  const range = { from: logKey(from), to: `${STORED.log}~`, bytesMax: LOG_BYTES_MAX };
  const records = await node.archived.store.read(range);
  const last = records.at(-1)?.key.slice(STORED.log.length) ?? "";
  return {
    type: "log",
    roster: rosterCertificate === null || from !== 0 ? null : toBase64(encodeCertificate(rosterCertificate)),
    groups: records.map(({ value }) => toBase64(value)),
    isCut: last !== "" && Number(last) < (node.state.live?.chain.committed.head.index ?? -1),
  };
}

export function toBase64(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString("base64");
}

/**
 * A connection belongs to one contest. The dialer names it in its first proposal of multistream-select, which is the
 * name of the encryption, so a listener can choose the contest before any key is used.
 */
import { hash } from "node:crypto";
import { type ContestId, type NodeId, PROTOCOL } from "../../../protocol/model/index.ts";

const PREFIX = "/dikast/noise/";
const HEADER = Buffer.from("\x13/multistream/1.0.0\n");
const NAME_DIGITS = 32;

/** The name travels in the clear. It is a hash, because the id is all that a stranger needs to join an open contest. */
export function connectionNameOf(contest: ContestId): string {
  return PREFIX + hash("sha256", `dikast connection ${contest}`).slice(0, NAME_DIGITS);
}

/** The contest's gossip topic. Every peer is told it, so it is a hash too. Each version of the protocol has its own. */
export function topicOf(contest: ContestId): string {
  return `/dikast/${PROTOCOL}/${hash("sha256", `dikast topic ${contest}`).slice(0, NAME_DIGITS)}`;
}

/** The name of a connection to whichever contest has replaced this one. */
export function successorNameOf(contest: ContestId): string {
  return PREFIX + hash("sha256", `dikast successor ${contest}`).slice(0, NAME_DIGITS);
}

/** The name of a connection from a machine that has only the contest's recovery key. */
export function recoveryNameOf(recoveryKey: NodeId): string {
  return PREFIX + hash("sha256", `dikast recovery ${recoveryKey}`).slice(0, NAME_DIGITS);
}

export type Opening =
  | { readonly type: "incomplete" }
  | { readonly type: "invalid" }
  | { readonly type: "unnamed" }
  | { readonly type: "named"; readonly name: string };

/** Reads the first bytes of a connection. The answer is known after 148 bytes at the latest. */
export function readOpening(bytes: Buffer): Opening {
  const header = bytes.subarray(0, HEADER.length);
  if (!header.equals(HEADER.subarray(0, header.length))) return { type: "invalid" };
  const length = bytes[HEADER.length];
  if (length === undefined) return { type: "incomplete" };
  // Longer lengths take a second byte, and no proposal of ours is that long.
  if (length >= 0x80) return { type: "invalid" };
  const start = HEADER.length + 1;
  if (bytes.length < start + length) return { type: "incomplete" };
  const proposal = bytes.toString("latin1", start, start + length - 1);
  return proposal.startsWith(PREFIX) ? { type: "named", name: proposal } : { type: "unnamed" };
}

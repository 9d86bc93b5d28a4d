/**
 * Turns a link into an invite. The web server is not trusted: the link names the contest, whose id is the hash of its
 * manifest, and the manifest names the sages. A false address leads nowhere, because a sage proves its key.
 */
import * as v from "valibot";
import { timeoutSignal } from "../../../system/clock/index.ts";
import { reasonOf } from "../../../system/http-client/index.ts";
import { nodesPath } from "../../../protocol/model/contest-path.ts";
import {
  contestIdOf,
  decodeMessage,
  openManifest,
  parseNodeId,
  inviteProtocolOf,
  Seats,
  type SignedMessage,
} from "../../../protocol/model/index.ts";
import type { Invite, Link } from "../config/index.ts";
import { fastVerifier } from "../identity/index.ts";
import { ADDRESS_CHARACTERS_MAX, endpointOf, websocketAddress, withoutPeer } from "../network/index.ts";
import { askWebServer } from "./asking.ts";

const TIMEOUT_MS = 20_000;
/** A node keeps eight addresses of a peer, and the link's own must be among them. */
const ADDRESSES_MAX = 6;

export class LinkError extends Error {
  override readonly name = "LinkError";
  readonly code: "DIKAST_BAD_INVITE" | "DIKAST_UNREACHABLE";

  constructor(code: LinkError["code"], message: string) {
    super(message);
    this.code = code;
  }
}

export const hostCard = v.object({
  type: v.literal("host-card"),
  contest: v.string(),
  node: v.string(),
  /** The multiaddrs of the host's node. */
  addresses: v.array(v.pipe(v.string(), v.maxLength(300), v.regex(/^[\w./:%-]+$/))),
  /** The address that a proxy gave for the client. */
  forwardedFor: v.nullable(v.string()),
  /** Whether someone on another network has used the host's link. */
  hasArrival: v.boolean(),
});

/** What `POST /guest/host-card` tells a node that joins, or that tests the link. */
export type HostCard = v.InferOutput<typeof hostCard>;

const signedContest = v.object({ manifest: v.string(), authorities: v.array(v.string()) });

/** @throws LinkError */
export async function inviteFromLink({ address, contest: named, token }: Link): Promise<Invite> {
  if (named === null)
    throw new LinkError(
      "DIKAST_BAD_INVITE",
      "this address works only in a browser, because it does not name the contest in full; ask the organizer for the link on the Invite page",
    );
  const [signed, host] = await Promise.all([
    ask(address, named, "invitation", signedContest),
    ask(address, named, "host-card", hostCard),
  ]);
  const message = messageIn(signed.manifest);
  const contest = message && contestIdOf(message);
  const hostId = parseNodeId(host.node);
  if (message === undefined || contest === undefined || !String(contest).startsWith(named) || hostId === undefined)
    throw new LinkError("DIKAST_BAD_INVITE", `${address} serves another contest than the one that this link names`);
  const manifest = openManifest(fastVerifier, contest, message);
  if (manifest === undefined)
    throw new LinkError("DIKAST_BAD_INVITE", "this dikast cannot read the contest; install the organizer's version");
  const seats = new Seats(manifest);
  for (const each of signed.authorities.flatMap((text) => messageIn(text) ?? []))
    seats.apply(each, fastVerifier, contest);
  const throughLink = websocketAddress(address + nodesPath(contest)) ?? "";
  const sages = seats.holders().map((id) => {
    const known = [...(id === hostId ? host.addresses : []), ...seats.addressesOf(id)].map(withoutPeer);
    const direct = [...new Set(known.filter((each) => endpointOf(each) !== undefined))].slice(0, ADDRESSES_MAX);
    const last = id === hostId ? throughLink : `${throughLink}/p2p/${hostId}/p2p-circuit`;
    return { id, addresses: [...new Set([last, ...direct])].filter((each) => each.length <= ADDRESS_CHARACTERS_MAX) };
  });
  // An invite has room for only so many addresses, and the host's are the ones that are known to work.
  sages.sort((a, b) => Number(b.id === hostId) - Number(a.id === hostId));
  return { contest, sages, token, protocol: inviteProtocolOf(message) };
}

function messageIn(base64: string): SignedMessage | undefined {
  return decodeMessage(new Uint8Array(Buffer.from(base64, "base64")));
}

async function ask<T>(address: string, named: string, operation: string, shape: v.GenericSchema<T>): Promise<T> {
  const url = `${address}/c/${named}/guest/${operation}`;
  const { status, body, code } = await askWebServer(url, timeoutSignal(TIMEOUT_MS)).catch((error: unknown) => {
    const advice = "check the link, and that the organizer's machine is running";
    throw new LinkError("DIKAST_UNREACHABLE", `cannot reach ${address} (${reasonOf(error)}); ${advice}`);
  });
  if (v.is(shape, body)) return body;
  const cause = code === "DIKAST_STARTING" ? "this contest is not online there" : `it answers with status ${status}`;
  throw new LinkError(
    "DIKAST_UNREACHABLE",
    `cannot join at ${address}: ${cause}; ask the organizer for the current link`,
  );
}

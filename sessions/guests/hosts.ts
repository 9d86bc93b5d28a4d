/**
 * Nodes that serve guests tell each other where (protocol.md §2 "Guests"): a browser goes on at another one when its own has gone. What is
 * said to a guest goes to all of them, so that each has it.
 */
import {
  type Hosting,
  type NodeId,
  type SignedMessage,
  verifyMessage,
  ADMISSION_KIND,
  decodeBody,
} from "../../src/model/index.ts";
import { publish, setTimer, signed } from "../effects.ts";
import { isSage } from "../joining/joining.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Machine } from "../state.ts";

export const HOSTING_TIMER = "hosting";
/** Each host says again that it is there. */
const REPORT_INTERVAL_MS = 15_000;
const STRANGER_MS = 1_000;
/** One that has not said so for as long is gone. */
const SILENT_MS_MAX = 4 * REPORT_INTERVAL_MS;
/** A contest needs a few; each hears what every guest is told. */
const HOSTS_MAX = 32;

/** `pages`: none when it stops. */
export function serveGuests(m: Machine, pages: readonly string[]): void {
  const { guests } = m;
  if (pages.length === 0 && guests.pages.length === 0) return;
  guests.pages = pages;
  announceHosting(m);
}

export function onHostingTimer(m: Machine): void {
  if (m.guests.pages.length > 0) announceHosting(m);
}

function announceHosting(m: Machine): void {
  const { pages } = m.guests;
  publish(m, signed(m, "hosting", { at: m.now, pages: [...pages], admission: m.joining.admission }));
  // Others take a node for a stranger until it can show a sage's word.
  const isKnown = m.joining.admission !== null || m.live !== null || isSage(m, m.self);
  if (pages.length > 0) setTimer(m, HOSTING_TIMER, isKnown ? REPORT_INTERVAL_MS : STRANGER_MS);
}

export function onHosting(m: Machine, { at, pages, admission: word }: Hosting, signer: NodeId): Validity {
  const { hosts } = m.guests;
  const known = hosts.get(signer);
  if (signer === m.self || (known !== undefined && known.at >= at)) return ignore("known");
  if (m.manifest === null) return ignore("no-manifest-yet");
  if (!belongs(m, signer, word)) return ignore("stranger");
  if (pages.length === 0) {
    hosts.delete(signer);
    return ACCEPT;
  }
  forgetSilent(m);
  if (known === undefined && hosts.size >= HOSTS_MAX) return ignore("too-many");
  hosts.set(signer, { pages, at, heardAt: m.now });
  // A new one hears at once where the others are.
  if (known === undefined && m.guests.pages.length > 0) announceHosting(m);
  return ACCEPT;
}

/** The roster's word, a sage's own, or what a sage signed for it. */
function belongs(m: Machine, node: NodeId, word: SignedMessage | null): boolean {
  if (isSage(m, node)) return true;
  if (m.live !== null) return m.live.ledger.maps.members.has(node);
  if (word === null || word.kind !== ADMISSION_KIND || !isSage(m, word.signer)) return false;
  const value = decodeBody(ADMISSION_KIND, word.body);
  return value?.node === node && value.role !== "guest" && verifyMessage(m.config.verifier, m.contest, word);
}

function forgetSilent({ guests, now }: Machine): void {
  for (const [node, { heardAt }] of guests.hosts) if (now - heardAt > SILENT_MS_MAX) guests.hosts.delete(node);
}

/** Others that serve guests now. */
export function hostsOf(m: Machine): readonly { readonly node: NodeId; readonly pages: readonly string[] }[] {
  forgetSilent(m);
  return [...m.guests.hosts].map(([node, { pages }]) => ({ node, pages }));
}

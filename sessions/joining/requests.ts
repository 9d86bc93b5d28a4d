/** Asking another node for the manifest, the seats, the member list and the keys, and answering such requests. */
import { AUTHORITIES_KIND, nextInteger, type NodeId } from "../../protocol/model/index.ts";
import { missingIn, nonceOf } from "../../protocol/model/messages/contest-request.ts";
import { withholdsStatements } from "../../protocol/model/messages/manifest.ts";
import { forward, send, setTimer } from "../effects.ts";
import type { Live, Machine } from "../state.ts";

export const KEYS_TIMER = "join/keys";
/** Gossip has reached nearly everyone by then. */
const KEYS_DUE_MS = 1000;
const KEYS_POLL_MS = 3000;

export function requestContest(m: Machine, peer: NodeId): void {
  const parts = {
    manifest: m.manifestMessage,
    authorities: m.joining.seats?.chain ?? [],
    hasMemberList: m.live !== null,
  };
  send(m, peer, "contest-request", { nonce: nonceOf(parts, m.config.secretBytes(16)) });
}

/** Asks a connected node that is not a sage, if there is one. */
export function requestFromPeer(m: Machine): void {
  const peers = [...m.peers].filter(([id, { connected }]) => connected && m.joining.seats?.isHolder(id) !== true);
  const [peer] = peers[nextInteger(m.random, Math.max(1, peers.length))] ?? [];
  if (peer !== undefined) requestContest(m, peer);
}

export function answerContestRequest(m: Machine, peer: NodeId, nonce: Uint8Array): void {
  if (m.manifest === null || m.manifestMessage === null) return;
  const chain = m.joining.seats?.chain ?? [];
  const missing = missingIn(nonce, m.manifestMessage, chain);
  if (missing.manifest) forward(m, peer, m.manifestMessage);
  if (missing.authorities && chain.length > 0) send(m, peer, AUTHORITIES_KIND, { messages: chain });
  if (missing.memberList && m.rosterCertificate !== null) send(m, peer, "roster", m.rosterCertificate);
  if (m.problemKeys !== null && !withholdsStatements(m.manifest)) forward(m, peer, m.problemKeys);
}

function lacksKeys(m: Machine, { basis: { manifest } }: Live): boolean {
  if (m.problemKeys !== null || withholdsStatements(manifest)) return false;
  return manifest.problems.some(({ sealedBundle }) => sealedBundle !== null);
}

/**
 * Suppose that Ann has the member list, and her Wi-Fi drops for the few seconds in which the keys are gossiped. They
 * are not in the log, so she has to ask for them.
 */
export function awaitKeys(m: Machine, live: Live): void {
  if (!lacksKeys(m, live)) return;
  const untilStartMs = Math.min(m.timing.retryMaxMs, Math.max(0, live.basis.startsAt - m.now));
  setTimer(m, KEYS_TIMER, untilStartMs + KEYS_DUE_MS);
}

export function onKeysTimer(m: Machine, live: Live): void {
  if (m.now < live.basis.startsAt || !lacksKeys(m, live)) return awaitKeys(m, live);
  for (const sage of m.joining.seats?.holders() ?? []) if (sage !== m.self) requestContest(m, sage);
  requestFromPeer(m);
  setTimer(m, KEYS_TIMER, KEYS_POLL_MS);
}

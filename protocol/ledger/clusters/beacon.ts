/** The public randomness of each session (protocol.md §3): `R(s) = H(R(s-1) ‖ reveals)`, `H(R(s-1))` without any. */
import { concat, fromHex, type Hash, hashOf, type Reveal } from "../../model/index.ts";

/** R(-1): fixed once the member list of epoch 0 is, so that no id can be ground to fit. */
export function beaconBefore(contest: Hash, memberList: Hash): Hash {
  return hashOf(concat(fromHex(contest), fromHex(memberList)));
}

/** `reveals` sorted by sage. */
export function nextBeacon(previous: Hash, reveals: readonly Reveal[]): Hash {
  return hashOf(concat(fromHex(previous), ...reveals.map((shown) => fromHex(shown.preimage))));
}

/**
 * The last valid reveal of each chain, by its tip. The next one is checked against it with one hash. Going back to the
 * tip each time would take ten million hashes for the log of a month.
 */
const lastReveals = new Map<Hash, Pick<Reveal, "session" | "preimage">>();
const CHAINS_MAX = 1000;

/** Whether `preimage`, revealed for `session`, leads back to the committed tip in session + 1 hashes. */
export function revealFits(tip: Hash, session: number, preimage: Hash): boolean {
  const last = lastReveals.get(tip);
  const known = last !== undefined && last.session <= session ? last : { session: -1, preimage: tip };
  let value = preimage;
  for (let step = known.session; step < session; step += 1) value = hashOf(fromHex(value));
  if (value !== known.preimage) return false;
  if (lastReveals.size >= CHAINS_MAX) lastReveals.clear();
  lastReveals.set(tip, { session, preimage });
  return true;
}

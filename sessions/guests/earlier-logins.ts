/**
 * After a reset, a team's secrets are encrypted for its new login. Suppose that Ann's login is reset in May and again
 * in June. She still has the team's first key, but not the key of May. An organizer's machine can read what was
 * encrypted for that one, and encrypts it again whenever she asks for it.
 */
import { readerOfTeam } from "../../protocol/ledger/administration/authority.ts";
import { readerOf } from "../../protocol/ledger/secrecy/source-keys.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import type { Hash, NodeId } from "../../protocol/model/index.ts";
import { isAddressedTo } from "../../protocol/model/sealed-box.ts";
import { decryptDeterministic, encryptDeterministic } from "../../protocol/model/secrecy.ts";
import { channelFor } from "../secrecy/keyring.ts";
import type { Machine } from "../state.ts";

/** An answer, a message or a reason, for the team's current login if it was for an earlier one. */
export function letterForCurrentLogin(
  { live, config: { letterBox } }: Machine,
  team: NodeId,
  box: Uint8Array,
): Uint8Array {
  if (live === null || letterBox === undefined) return box;
  const current = readerOfTeam(live.ledger, team);
  if (current === team || isAddressedTo(box, current)) return box;
  // Only a reader's own letters may be encrypted for it.
  const entries = live.ledger.facts.shownEntries.get(team) ?? [];
  const wasHers = entries.some(({ entry }) => entry?.login !== undefined && isAddressedTo(box, entry.login));
  const plain = wasHers ? letterBox.open(box) : undefined;
  return plain === undefined ? box : letterBox.seal([current], plain);
}

/** The same for a report, a frozen verdict or a ruling. `keyOf` derives its key from the submission's channel. */
export function resultForCurrentLogin(
  m: Machine,
  logged: LedgerSubmission,
  keyOf: (channel: Uint8Array, submission: Hash) => Uint8Array,
  box: Uint8Array,
): Uint8Array {
  if (m.live === null) return box;
  const { ledger } = m.live;
  const [then, login] = [readerOf(ledger, logged), readerOfTeam(ledger, logged.submitter)];
  if (then === logged.submitter || then === login) return box;
  const [earlier, current] = [channelFor(m, logged), channelFor(m, { ...logged, login })];
  const plain = earlier && decryptDeterministic(keyOf(earlier, logged.id), box);
  return plain === undefined || current === undefined ? box : encryptDeterministic(keyOf(current, logged.id), plain);
}

/**
 * Whether this machine has missed the finalization of another contest that it shares with one of the organizer's. After
 * a takeover, that contest would be running again. Both machines open it, so that its log catches up as usual.
 */
import { type ContestId, type Hash, toHex } from "../../../protocol/model/index.ts";
import { deriveKey } from "../../../protocol/model/secrecy.ts";
import { ROUNDS_ASKED_MAX } from "../sages/index.ts";

/** The other contests that this data directory organizes. */
export interface OtherRounds {
  /** The most recently used come first. */
  readonly list: () => readonly { readonly contest: ContestId; readonly isFinal: boolean }[];
  readonly open: (contest: ContestId) => void;
}

/** Only a machine with the recovery key can make one, so a partner's sage can neither learn of a round nor open it. */
function tagOf(secret: Uint8Array, contest: ContestId): Hash {
  return toHex(deriveKey(secret, "other-round", contest)) as Hash;
}

/** `askWhichAreFinal` asks the other machine, and resolves with undefined if that does not answer. */
export async function lacksFinalization(
  rounds: OtherRounds,
  secret: Uint8Array,
  askWhichAreFinal: (tags: readonly Hash[]) => Promise<readonly Hash[] | undefined>,
): Promise<boolean> {
  const unfinished = rounds.list().filter(({ isFinal }) => !isFinal);
  const asked = unfinished.slice(0, ROUNDS_ASKED_MAX).map(({ contest }) => ({ contest, tag: tagOf(secret, contest) }));
  if (asked.length === 0) return false;
  const final = await askWhichAreFinal(asked.map(({ tag }) => tag));
  if (final === undefined) return true;
  const missed = asked.filter(({ tag }) => final.includes(tag));
  for (const { contest } of missed) rounds.open(contest);
  return missed.length > 0;
}

/** Opens those of these rounds that are final here, and returns their tags. */
export function offerFinalRounds(rounds: OtherRounds, secret: Uint8Array, tags: readonly Hash[]): readonly Hash[] {
  const final = rounds.list().filter(({ contest, isFinal }) => isFinal && tags.includes(tagOf(secret, contest)));
  for (const { contest } of final) rounds.open(contest);
  return [...new Set(final.map(({ contest }) => tagOf(secret, contest)))];
}

/**
 * A browser remembers every transfer of a seat that it has seen. A former holder that hosts guests could otherwise
 * leave out the one that ended its authority, and vouch for verdicts of its own making.
 */
import { fromBase64, toBase64 } from "../../protocol/model/base64.ts";
import { AUTHORITIES_MAX } from "../../protocol/model/messages/authority.ts";
import { decodeMessage, encodeMessage } from "../../protocol/model/signing.ts";
import { type Contest, seatsOf } from "./host.ts";
import { type GuestMemory, nameIn } from "./memory.ts";

/** Stores the valid ones of a host's transfers, and returns the contest with all that this browser knows. */
export function withKnownTransfers(memory: GuestMemory, contest: Contest, offered: readonly string[]): Contest {
  const name = nameIn(contest.id, "transfers");
  const known = (memory.parsed(name) ?? []) as readonly string[];
  const messages = [...known, ...offered.slice(0, AUTHORITIES_MAX)].flatMap(
    (each) => decodeMessage(fromBase64(each)) ?? [],
  );
  const { chain } = seatsOf(contest.manifest, messages, contest.id);
  if (chain.length > known.length)
    memory.write(name, JSON.stringify(chain.map((each) => toBase64(encodeMessage(each)))));
  return { ...contest, authorities: chain };
}

/**
 * Most of a short submission is its header, which the block has too. The leader sends the council only the rest, and
 * each member puts the signed submission together again and checks it like any other.
 */
import type { ParsedBlock } from "../../protocol/ledger/linked-block.ts";
import {
  type BodyOf,
  decodeBody,
  encodeBodyForSelf,
  type EntryOf,
  equalBytes,
  type SignedMessage,
  SUBMISSION_KIND,
  submissionIdOf,
} from "../../protocol/model/index.ts";
import { openHeader } from "../../protocol/model/messages/evaluation.ts";
import type { ShortBody } from "../../protocol/model/messages/log.ts";

/** A longer submission stays whole, so that a judge on the council is not sent its bytes twice (sending.md). */
const SHORTENED_BYTES_MAX = 2048;

type Receipt = EntryOf<"receipt">;

function receiptsOf(blocks: readonly ParsedBlock[]): readonly Receipt[] {
  return blocks.flatMap(({ block }) => block.entries.filter((entry) => entry.type === "receipt"));
}

/** The fields of an `append` that carry these submissions, whose receipts are in its blocks. */
export function shortenBodies(
  blocks: readonly ParsedBlock[],
  messages: readonly SignedMessage[],
): Pick<BodyOf<"append">, "bodies" | "shortBodies"> {
  const places = new Map(receiptsOf(blocks).map(({ submission }, place) => [submission, place]));
  const bodies: SignedMessage[] = [];
  const shortBodies: ShortBody[] = [];
  for (const message of messages) {
    const receipt = places.get(submissionIdOf(message));
    const body = message.body.length <= SHORTENED_BYTES_MAX ? decodeBody(SUBMISSION_KIND, message.body) : undefined;
    if (receipt === undefined || body?.header === undefined) bodies.push(message);
    else {
      const { problem: _problem, language: _language, at: _at, header, ...program } = body;
      const { signature } = message;
      shortBodies.push({ ...program, receipt, ...(!equalBytes(signature, header.signature) && { signature }) });
    }
  }
  return { bodies, ...(shortBodies.length > 0 && { shortBodies }) };
}

/** Leaves out those without a fitting receipt. The member then asks for them, as for any that it lacks. */
export function completeBodies(
  blocks: readonly ParsedBlock[],
  shortBodies: readonly ShortBody[] = [],
): readonly SignedMessage[] {
  const receipts = receiptsOf(blocks);
  return shortBodies.flatMap(({ receipt, signature, ...program }) => {
    const header = receipts[receipt]?.header;
    const opened = header && openHeader(header);
    if (header === undefined || opened === undefined) return [];
    const { problem, language, at } = opened;
    const body = encodeBodyForSelf(SUBMISSION_KIND, { ...program, problem, language, at, header });
    return { kind: SUBMISSION_KIND, signer: header.signer, body, signature: signature ?? header.signature };
  });
}

/** What two nodes exchange on `/dikast/message/8` (docs/internals/sending.md). A packet is a list of frames. */
import { fromHex, toHex } from "../../protocol/model/bytes.ts";
import {
  boolean,
  bytes,
  decode,
  encode,
  integer,
  list,
  literal,
  nullable,
  type Shape,
  type ShapeOf,
  struct,
  union,
} from "../../protocol/model/codec.ts";
import { hashOf } from "../../protocol/model/hashing.ts";
import { MESSAGE_BYTES_MAX, signedMessage } from "../../protocol/model/signing.ts";

export const PIECE_BYTES_MAX = 60 * 1024;
export const PARTS_MAX = 1024;
export const PACKET_FRAMES_MAX = 256;
/** A packet is closed at `PIECE_BYTES_MAX`, and its last frame can be as large again. */
export const PACKET_BYTES_MAX = 192 * 1024;

/** The beginning of a hash, in hex. A collision could only spoil a message, whose signature would then fail. */
export type Name = string;
const NAME_BYTES = 20;
const NUMBER_DIGITS = 8;

export function nameOf(content: Uint8Array): Name {
  return hashOf(content).slice(0, 2 * NAME_BYTES);
}

/**
 * Names the first `length` bytes of a part that is sent as `of` bytes. It has the form of a part's name, so that a
 * `have` frame can carry either.
 */
export function nameOfPrefix(part: Name, of: number, length: number): Name {
  const numbers = [of, length].map((value) => value.toString(16).padStart(NUMBER_DIGITS, "0")).join("");
  return part.slice(0, -numbers.length) + numbers;
}

export function lengthOfPrefix(prefix: Name): number {
  return Number.parseInt(prefix.slice(-NUMBER_DIGITS), 16);
}

const nameBytes = bytes(NAME_BYTES, NAME_BYTES);
const name: Shape<Name> = {
  accepts: (value): value is Name => typeof value === "string" && value.length === 2 * NAME_BYTES,
  write: (value) => nameBytes.write(fromHex(value as Name)),
  read: () => toHex(nameBytes.read()),
};
const counter = integer(0, Number.MAX_SAFE_INTEGER);
const offset = integer(0, MESSAGE_BYTES_MAX);

/** A message whose long byte strings are cut out of its body. */
const outline = struct({
  message: signedMessage,
  /** Each part belongs at this offset of the remaining body. */
  holes: list(struct({ at: offset, name }), PARTS_MAX),
  /** The remaining body, if it is so long that it is a part too. */
  rest: nullable(name),
});
export type Outline = ShapeOf<typeof outline>;

const frame = union(
  // A short message.
  struct({ type: literal("direct"), message: signedMessage }),
  struct({ type: literal("gossip"), message: signedMessage }),
  // A long message: the pieces of the parts that the receiver lacks, and then its outline.
  struct({ type: literal("piece"), name, at: offset, of: offset, packed: boolean, bytes: bytes(PIECE_BYTES_MAX, 1) }),
  struct({ type: literal("outline"), serial: counter, gossip: boolean, outline }),
  // The receiver cannot complete that outline.
  struct({ type: literal("lack"), serial: counter, names: list(name, PARTS_MAX + 1) }),
  // Another peer has supplied that part in the meantime, or an earlier connection that prefix of it.
  struct({ type: literal("have"), name }),
  // Gossip that the sender can pass on, and the request for it. A sender whose line is `busy` is asked last.
  struct({ type: literal("offer"), name, busy: boolean }),
  struct({ type: literal("want"), name }),
  // Everything up to that probe had arrived when the receiver's clock read `at`. No one reads `rate`.
  struct({ type: literal("probe"), serial: counter }),
  struct({ type: literal("confirm"), serial: counter, at: counter, rate: counter }),
);
export type Frame = ShapeOf<typeof frame>;
export type FrameOf<Type extends Frame["type"]> = Extract<Frame, { readonly type: Type }>;

const packet = list(frame, PACKET_FRAMES_MAX, 1);

export function encodePacket(frames: readonly Frame[]): Uint8Array {
  return encode(packet, frames);
}

export function decodePacket(encoded: Uint8Array): readonly Frame[] | undefined {
  // The slices of a `Buffer` are views, so a piece of one byte would keep its whole packet in memory.
  return decode(packet, new Uint8Array(encoded.buffer, encoded.byteOffset, encoded.length), PACKET_BYTES_MAX);
}

/** What TCP/IP, Noise and Yamux add to each write. */
export const PACKET_OVERHEAD_BYTES = 100;
const FRAME_BYTES = 32;
const ENVELOPE_BYTES = 90;
const NAMING_BYTES = 36;

/** Estimates the encoded length. */
export function bytesOfFrame(given: Frame): number {
  if (given.type === "piece") return FRAME_BYTES + NAMING_BYTES + given.bytes.length;
  if (given.type === "lack") return FRAME_BYTES + (1 + NAME_BYTES) * given.names.length;
  if (given.type !== "direct" && given.type !== "gossip" && given.type !== "outline") return FRAME_BYTES;
  const { body, signature } = given.type === "outline" ? given.outline.message : given.message;
  const names = given.type === "outline" ? given.outline.holes.length + 1 : 0;
  return FRAME_BYTES + ENVELOPE_BYTES + body.length + signature.length + NAMING_BYTES * names;
}

/** About 4 kB that the receiver ignores, because serial numbers start at 1. */
export const PADDING: Frame = { type: "lack", serial: 0, names: Array<Name>(200).fill("00".repeat(NAME_BYTES)) };

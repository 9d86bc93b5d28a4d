/**
 * Cuts a long message into parts that are named by their hashes. A source or a block is one byte string in every
 * message that carries it. So it has the same name in all of them, and crosses a connection only once.
 */
import { memo, MESSAGE_BYTES_MAX, type SignedMessage, SUBMISSION_KIND } from "../../protocol/model/index.ts";
import { isPublicKind } from "../../protocol/model/messages/table.ts";
import { type Name, nameOf, type Outline, PARTS_MAX } from "./frames.ts";

/** Naming and compressing a shorter string would save less than it costs. */
const PART_BYTES_MIN = 512;
/** What remains of a body travels in its outline up to this length. */
const INLINE_BYTES_MAX = 1024;

export interface Part {
  readonly name: Name;
  readonly bytes: Uint8Array;
  /**
   * Suppose that Ann's short program and Bob's were compressed together. The length would then tell Bob how much of
   * hers he has guessed. So each string is compressed alone, and the rest of a message only if it is public.
   */
  readonly mayCompress: boolean;
}

export interface Split {
  readonly outline: Outline;
  readonly parts: readonly Part[];
}

const splits = memo<SignedMessage, Split | null>();
/** The simulator passes outlines on as objects, and its nodes share what they know about a message. */
const originals = memo<Outline, SignedMessage>();

/** Returns null if the message is short enough to travel whole. */
export function split(message: SignedMessage): Split | null {
  if (message.body.length < PART_BYTES_MIN) return null;
  let found = splits.get(message);
  if (found === undefined) splits.set(message, (found = cut(message)));
  return found;
}

function cut(message: SignedMessage): Split | null {
  const { kind, body } = message;
  const strings = kind === SUBMISSION_KIND ? [{ from: 0, to: body.length }] : longStringsIn(body);
  if (strings.length === 0 && body.length <= INLINE_BYTES_MAX) return null;
  const parts: Part[] = [];
  const holes: Outline["holes"][number][] = [];
  const between: Uint8Array[] = [];
  let end = 0;
  let at = 0;
  for (const { from, to } of strings) {
    const part = partOf(body.subarray(from, to), true);
    between.push(body.subarray(end, from));
    at += from - end;
    end = to;
    parts.push(part);
    holes.push({ at, name: part.name });
  }
  const remaining = join([...between, body.subarray(end)]);
  const rest = remaining.length > INLINE_BYTES_MAX ? partOf(remaining, isPublicKind(kind)) : undefined;
  if (rest !== undefined) parts.push(rest);
  const inline = rest === undefined ? remaining : new Uint8Array();
  const outline = { message: { ...message, body: inline }, holes, rest: rest?.name ?? null };
  originals.set(outline, message);
  return { outline, parts };
}

function partOf(bytes: Uint8Array, mayCompress: boolean): Part {
  return { name: nameOf(bytes), bytes, mayCompress };
}

/** CBOR's major types (RFC 8949, 3.1). Only these two have content of their own behind their heads. */
const BYTE_STRING = 2;
const TEXT_STRING = 3;

/** A body that is not CBOR yields arbitrary ranges, which are put together again just as well. */
function longStringsIn(body: Uint8Array): readonly { readonly from: number; readonly to: number }[] {
  const found = [];
  for (let at = 0; at < body.length && found.length < PARTS_MAX; ) {
    const head = body[at++] as number;
    const [type, extra] = [head >> 5, head & 31];
    let length = extra < 24 ? extra : 0;
    for (let left = extra < 24 ? 0 : 2 ** (extra - 24); left > 0; left -= 1) length = 256 * length + (body[at++] ?? 0);
    if (type !== BYTE_STRING && type !== TEXT_STRING) continue;
    if (at + length > body.length) break;
    if (type === BYTE_STRING && length >= PART_BYTES_MIN) found.push({ from: at, to: at + length });
    at += length;
  }
  return found;
}

export function namesIn({ holes, rest }: Outline): readonly Name[] {
  const names = holes.map(({ name }) => name);
  return rest === null ? names : [...names, rest];
}

/** `parts` are in the order of {@link namesIn}. Returns undefined if the outline is invalid. */
export function assemble(outline: Outline, parts: readonly Uint8Array[]): SignedMessage | undefined {
  const original = originals.get(outline);
  if (original !== undefined) return original;
  const { message, holes, rest } = outline;
  const remaining = rest === null ? message.body : (parts.at(-1) as Uint8Array);
  const pieces: Uint8Array[] = [];
  let end = 0;
  for (const [index, { at }] of holes.entries()) {
    if (at < end || at > remaining.length) return undefined;
    pieces.push(remaining.subarray(end, at), parts[index] as Uint8Array);
    end = at;
  }
  pieces.push(remaining.subarray(end));
  return lengthOf(pieces) > MESSAGE_BYTES_MAX ? undefined : { ...message, body: join(pieces) };
}

export function lengthOf(pieces: readonly Uint8Array[]): number {
  return pieces.reduce((sum, { length }) => sum + length, 0);
}

export function join(pieces: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(lengthOf(pieces));
  let at = 0;
  for (const piece of pieces) {
    whole.set(piece, at);
    at += piece.length;
  }
  return whole;
}

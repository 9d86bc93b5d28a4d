/**
 * A channel carries the guests' HTTP requests, so there is no second protocol for guests. Each request or response is
 * a `head` in JSON, `data` frames and an `end`, under the request's number. Either side may `cancel`.
 */

const TYPES = ["head", "data", "end", "cancel"] as const;
const HEADER_BYTES = 5;
/** The largest message that every browser delivers whole. */
export const FRAME_BYTES_MAX = 16 * 1024;
const PAYLOAD_BYTES_MAX = FRAME_BYTES_MAX - HEADER_BYTES;

export interface Frame {
  readonly type: (typeof TYPES)[number];
  readonly id: number;
  readonly payload: Uint8Array;
}

export interface RequestHead {
  readonly method: string;
  /** With its query. */
  readonly path: string;
  /** The header `x-dikast`. */
  readonly session: string;
  readonly length: number;
}

export interface ResponseHead {
  readonly status: number;
  readonly type: string;
  readonly isGzipped: boolean;
}

export function frameOf(type: Frame["type"], id: number, payload: Uint8Array = new Uint8Array()): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES + payload.length);
  bytes[0] = TYPES.indexOf(type);
  new DataView(bytes.buffer).setUint32(1, id);
  bytes.set(payload, HEADER_BYTES);
  return bytes;
}

export function headFrame(id: number, head: RequestHead | ResponseHead): Uint8Array {
  return frameOf("head", id, new TextEncoder().encode(JSON.stringify(head)));
}

export function* dataFrames(id: number, body: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; at < body.length; at += PAYLOAD_BYTES_MAX)
    yield frameOf("data", id, body.subarray(at, at + PAYLOAD_BYTES_MAX));
}

/** Undefined if it is malformed. */
export function frameIn(bytes: Uint8Array): Frame | undefined {
  const type = TYPES[bytes[0] ?? -1];
  if (type === undefined || bytes.length < HEADER_BYTES || bytes.length > FRAME_BYTES_MAX) return undefined;
  return { type, id: new DataView(bytes.buffer, bytes.byteOffset).getUint32(1), payload: bytes.subarray(HEADER_BYTES) };
}

/**
 * What a contestant's node does for a guest. It passes on what she signed, and answers with what the log says. It gets
 * no key, password, draft or test run, and supplies no statement. Both ends enforce this.
 */
// biome-ignore format: grouped by purpose
export const CARRIED_OPERATIONS: ReadonlySet<string> = new Set([
  "invitation", "handshake", "enter", "hosts", "events", "poll", "echo", "carriers", "open-channel",
  "present", "give-back", "pass-grants",
  "status", "life", "submissions", "submission", "verdict-proof", "log", "clarifications",
  "standings", "board", "board-part", "board-filters",
]);

/** The refusal of any other operation. */
export const NOT_CARRIED = {
  code: "DIKAST_NOT_CARRIED",
  message: "this needs one of the organizer's machines, and none answers right now",
} as const;

/** Identities and other names of the protocol (protocol.md §1). Branded strings, made only by their parsers. */
import { concat, fromHex } from "./bytes.ts";
import { nodeIdBytes, nodeIdText } from "./node-id-text.ts";

declare const brand: unique symbol;
type Branded<Name extends string> = string & { readonly [brand]: Name };

/** A libp2p PeerId in base58: the identity multihash of a compressed secp256k1 public key. Always 53 characters. */
export type NodeId = Branded<"NodeId">;
/** SHA-256 in lower-case hex, 64 characters. */
export type Hash = Branded<"Hash">;
/** `sha256(manifest)`. */
export type ContestId = Hash & { readonly [brand]: "ContestId" };

/**
 * Identity multihash (0x00), 37 bytes; protobuf PublicKey{1: Secp256k1 = 2, 2: 33 bytes}
 * (libp2p peer-ids specification, "Peer Ids" and "Keys").
 */
const PEER_ID_PREFIX = fromHex("002508021221");
const PUBLIC_KEY_BYTES = 33;

/** The same ids come again and again. Bounded: each is emptied when full. A key takes five times as much as the id that is there already. */
const IDS_CACHED_MAX = 10_000;
const PUBLIC_KEYS_CACHED_MAX = 1_000;
const ids = new Set<NodeId>();
const publicKeys = new Map<NodeId, Uint8Array>();

export function nodeIdOfPublicKey(publicKey: Uint8Array): NodeId {
  if (publicKey.length !== PUBLIC_KEY_BYTES) throw new RangeError("not a compressed secp256k1 public key");
  return nodeIdText(concat(PEER_ID_PREFIX, publicKey)) as NodeId;
}

/** Of keys in one piece, as a packed roster holds them; undefined when one of them is none. */
export function nodeIdsOf(publicKeys: Uint8Array): readonly NodeId[] | undefined {
  const found: NodeId[] = [];
  const bytes = concat(PEER_ID_PREFIX, new Uint8Array(PUBLIC_KEY_BYTES));
  for (let from = 0; from < publicKeys.length; from += PUBLIC_KEY_BYTES) {
    const parity = publicKeys[from];
    if (parity !== 2 && parity !== 3) return undefined;
    bytes.set(publicKeys.subarray(from, from + PUBLIC_KEY_BYTES), PEER_ID_PREFIX.length);
    found.push(nodeIdText(bytes) as NodeId);
  }
  return found;
}

/** The id, or undefined when `text` is not a well-formed secp256k1 PeerId (the point itself is checked when it verifies). */
export function parseNodeId(text: string): NodeId | undefined {
  if (ids.has(text as NodeId)) return text as NodeId;
  if (keyIn(text) === undefined) return undefined;
  if (ids.size >= IDS_CACHED_MAX) ids.clear();
  ids.add(text as NodeId);
  return text as NodeId;
}

function keyIn(text: string): Uint8Array | undefined {
  const bytes = nodeIdBytes(text);
  if (bytes === undefined || PEER_ID_PREFIX.some((byte, index) => bytes[index] !== byte)) return undefined;
  const parity = bytes[PEER_ID_PREFIX.length];
  return parity === 2 || parity === 3 ? bytes.slice(PEER_ID_PREFIX.length) : undefined;
}

/** The 33-byte compressed public key inside the id. */
export function publicKeyOf(node: NodeId): Uint8Array {
  const cached = publicKeys.get(node);
  if (cached !== undefined) return cached;
  const key = keyIn(node);
  if (key === undefined) throw new RangeError(`not a node id: ${node}`);
  if (publicKeys.size >= PUBLIC_KEYS_CACHED_MAX) publicKeys.clear();
  publicKeys.set(node, key);
  return key;
}

/** A hash, or undefined when `text` is not 64 lower-case hex digits. */
export function parseHash(text: string): Hash | undefined {
  // Heads of the log and contests come again and again.
  if (text === lastHash || text === lastHashButOne) return text as Hash;
  if (!/^[0-9a-f]{64}$/.test(text)) return undefined;
  lastHashButOne = lastHash;
  lastHash = text;
  return text as Hash;
}

let lastHash = "0".repeat(64);
let lastHashButOne = lastHash;

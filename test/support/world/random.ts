/** A seeded world's randomness: keys, ids and jitter. It replaces Node's sources, because libp2p uses those too. */
import crypto from "node:crypto";
import path from "node:path";
import { currentProcess } from "./current.ts";

/** A seeded world begins at this time, because signed things include theirs. No real file is newer. */
export const SEEDED_START_MS = Date.UTC(2037, 2, 2, 9);

const FRACTION_BYTES = 6;

export function installRandom(patches, seed) {
  const streams = new Map();

  // Each machine has a stream for each length. One more draw, or another order of the disk's replies, then leaves most
  // other values as they were.
  function bytes(length) {
    const name = `${seed}/${path.basename(currentProcess()?.machine ?? "")}/${length}`;
    if (!streams.has(name))
      streams.set(name, crypto.createCipheriv("aes-256-ctr", crypto.hash("sha256", name, "buffer"), Buffer.alloc(16)));
    return streams.get(name).update(Buffer.alloc(length));
  }

  function fill(view) {
    new Uint8Array(view.buffer, view.byteOffset, view.byteLength).set(bytes(view.byteLength));
    return view;
  }

  const fraction = () => bytes(FRACTION_BYTES).readUIntBE(0, FRACTION_BYTES) / 256 ** FRACTION_BYTES;
  const uuid = () =>
    bytes(15)
      .toString("hex")
      .replace(/(.{8})(.{4})(.{3})(.{3})/, "$1-$2-4$3-8$4-");

  patches.set(Math, "random", fraction);
  patches.set(crypto, "randomBytes", (length, done) =>
    done === undefined ? bytes(length) : process.nextTick(done, null, bytes(length)),
  );
  patches.set(crypto, "randomInt", (...range) => {
    const [from, below] = range.length === 1 ? [0, ...range] : range;
    return from + Math.floor(fraction() * (below - from));
  });
  patches.set(crypto, "randomUUID", uuid);
  patches.set(globalThis.crypto, "randomUUID", uuid);
  patches.set(globalThis.crypto, "getRandomValues", fill);
}

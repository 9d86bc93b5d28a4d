/** SHA-256 by the OpenSSL that Node brings, for everything that the pure folders hash in this process. */
import { hash } from "node:crypto";
import { type SystemHash, useSystemHash } from "../../../protocol/model/index.ts";

const HASH_BYTES = 32;

export const systemHash: SystemHash = {
  text: (bytes) => hash("sha256", bytes, "hex"),
  bytes(bytes) {
    // Node returns a string in a third of the time that it needs for a buffer.
    const text = hash("sha256", bytes, "binary");
    const found = new Uint8Array(HASH_BYTES);
    for (let index = 0; index < HASH_BYTES; index += 1) found[index] = text.charCodeAt(index);
    return found;
  },
};

useSystemHash(systemHash);

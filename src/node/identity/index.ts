/**
 * Who this node is: its key file, and fast signatures with it. Hashes are the system's from here on.
 *
 * ```ts
 * const signer = fastSigner(await loadOrCreateKey(dataDirectory));
 * ```
 */
export { fastSigner, fastVerifier, hasNativeCrypto, nativeVerify, fastSharedPoint } from "./fast-crypto.ts";
export { sealedBox } from "./sealed-box.ts";
export { systemHash } from "./system-hash.ts";
export { KeyError, loadKey, loadOrCreateKey } from "./key-file.ts";
export * from "../../compat/node-identity.ts";

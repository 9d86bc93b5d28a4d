/**
 * Signatures by libsecp256k1: the prebuilt native binding of the package `secp256k1` (50 times faster than noble),
 * where there is none the WebAssembly build (10 times faster), else noble. Accepts and rejects exactly what noble does
 * (property-tested). The package's own JavaScript fallback is never used.
 */
import {
  type NodeId,
  nobleSigner,
  nobleVerifier,
  nodeIdOfPublicKey,
  publicKeyOf,
  type SharedPoint,
  type Signer,
  type Verifier,
} from "../../../protocol/model/index.ts";
import { type Binding, nativeBinding, wasmBinding } from "./crypto-bindings.ts";
import { unlessMalformed } from "../../../protocol/model/decoding.ts";

const native = nativeBinding();

/** Whether the native binding is in use. */
export const hasNativeCrypto = native !== undefined;

type Verify = (digest: Uint8Array, signature: Uint8Array, publicKey: Uint8Array) => boolean;

/** Signer and verifier over one binding. */
export interface FastCrypto {
  /** Digest: 32 bytes; signature: r and s, 64 bytes; public key: compressed, 33 bytes. Undefined without a binding. */
  readonly verify: Verify | undefined;
  readonly verifier: Verifier;
  /** Used for sealed boxes. Undefined without a native binding. */
  readonly sharedPoint: SharedPoint | undefined;
  /**
   * Every implementation uses RFC 6979 and low-S, so all produce the same signature. @throws RangeError like
   * `nobleSigner`.
   */
  readonly signer: (secretKey: Uint8Array) => Signer;
}

/**
 * Decompressing a key takes a twentieth of a verification, and the same few nodes sign repeatedly. Cleared when full.
 */
const POINTS_CACHED_MAX = 10_000;

export function cryptoOver(binding: Binding | undefined): FastCrypto {
  if (binding === undefined)
    return { verify: undefined, verifier: nobleVerifier, signer: nobleSigner, sharedPoint: undefined };
  const points = new Map<NodeId, Uint8Array>();

  /** The uncompressed 65-byte point of an id, or undefined if it is not on the curve. */
  const pointOf = (id: NodeId): Uint8Array | undefined => {
    const known = points.get(id);
    if (known !== undefined) return known;
    const point = unlessMalformed(() => binding.publicKeyConvert(publicKeyOf(id), false));
    if (point === undefined) return undefined;
    if (points.size >= POINTS_CACHED_MAX) points.clear();
    points.set(id, point);
    return point;
  };

  const verify: Verify = (digest, signature, publicKey) => {
    // The library throws if r or s is beyond the group's order, or the key is not on the curve.
    return unlessMalformed(() => binding.ecdsaVerify(signature, digest, publicKey)) ?? false;
  };

  const verifier: Verifier = {
    verify(digest: Uint8Array, signature: Uint8Array, signer: NodeId): boolean {
      // The library handles the protocol's sizes only and throws on others.
      if (digest.length !== 32) return nobleVerifier.verify(digest, signature, signer);
      if (signature.length !== 64) return false;
      const point = pointOf(signer);
      return point !== undefined && verify(digest, signature, point);
    },
  };

  const signer = (secretKey: Uint8Array): Signer => {
    if (secretKey.length !== 32) return nobleSigner(secretKey);
    if (!binding.privateKeyVerify(secretKey)) throw new RangeError("not a secp256k1 secret key");
    const key = new Uint8Array(secretKey);
    return {
      id: nodeIdOfPublicKey(binding.publicKeyCreate(key, true)),
      // The library signs digests of the protocol's size only.
      sign: (digest) =>
        digest.length === 32 ? binding.ecdsaSign(digest, key).signature : nobleSigner(key).sign(digest),
    };
  };
  const sharedPoint: SharedPoint = (secretKey, publicKey) => binding.publicKeyTweakMul(publicKey, secretKey, true);
  return { verify, verifier, signer, sharedPoint };
}

const fastest = cryptoOver(native ?? wasmBinding());

/** Undefined where no build of libsecp256k1 loads. */
export const nativeVerify = fastest.verify;
export const fastVerifier = fastest.verifier;
export const fastSigner = fastest.signer;
export const fastSharedPoint = fastest.sharedPoint;

/** Sealed boxes (`protocol/model/sealed-box.ts`) with the system's randomness. */
import { randomBytes } from "node:crypto";
import { fastSharedPoint } from "./fast-crypto.ts";
import { sealedBox as boxOf, type SealingBox } from "../../../protocol/model/index.ts";

export function sealedBox(secretKey: Uint8Array): SealingBox {
  return boxOf(secretKey, (length) => new Uint8Array(randomBytes(length)), fastSharedPoint);
}

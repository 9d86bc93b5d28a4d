/** Guests bring their own processors, but a world's share one. So their library multiplies with the node's. */
import { Point } from "@noble/secp256k1";
import { nativeBinding } from "../../../src/node/identity/crypto-bindings.ts";

const native = nativeBinding();
const { n: ORDER } = Point.CURVE();

const bytesOf = (number) => Buffer.from(number.toString(16).padStart(64, "0"), "hex");

export function installFastCurve(patches) {
  if (native === undefined) return;
  patches.wrap(Point.prototype, "multiply", function (multiply, scalar, isSafe) {
    if (scalar <= 0n || scalar >= ORDER || this.is0()) return multiply(scalar, isSafe);
    return Point.fromBytes(
      this === Point.BASE
        ? native.publicKeyCreate(bytesOf(scalar), false)
        : native.publicKeyTweakMul(this.toBytes(false), bytesOf(scalar), false),
    );
  });
}

/** `Buffer` for browsers. Node's methods take any `Uint8Array`, but the package's take only its own class. */
import { Buffer } from "buffer/index.js";

type Method = (this: Buffer, other: unknown, ...rest: unknown[]) => unknown;

const methods = Buffer.prototype as unknown as Record<string, Method>;
for (const name of ["compare", "copy", "equals", "includes", "indexOf", "lastIndexOf"]) {
  const method = methods[name]!;
  methods[name] = function (other, ...rest) {
    const given =
      other instanceof Uint8Array ? Buffer.from(other.buffer as ArrayBuffer, other.byteOffset, other.length) : other;
    return method.call(this, given, ...rest);
  };
}

// The package's own would first copy both, which can be a program's whole output.
Buffer.compare = (one: Uint8Array, other: Uint8Array): -1 | 0 | 1 => {
  const length = Math.min(one.length, other.length);
  let at = 0;
  while (at < length && one[at] === other[at]) at++;
  return Math.sign(at < length ? one[at]! - other[at]! : one.length - other.length) as -1 | 0 | 1;
};

export { Buffer };

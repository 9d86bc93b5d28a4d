/** The constant pool of a class file (JVM specification, §4.4). Entries are decoded when they are first used. */
import { malformed } from "../errors.ts";

export interface MemberReference {
  readonly tag: "member";
  readonly owner: string;
  readonly name: string;
  readonly descriptor: string;
  /** The name and the descriptor. */
  readonly key: string;
}

export interface DynamicReference {
  readonly tag: "dynamic";
  readonly name: string;
  readonly descriptor: string;
  readonly bootstrap: MemberReference;
  /** Indices into the same pool. */
  readonly arguments: readonly number[];
}

export type Constant =
  | { readonly tag: "int" | "float" | "double"; readonly value: number }
  | { readonly tag: "long"; readonly value: bigint }
  | { readonly tag: "string"; readonly value: string }
  | { readonly tag: "class"; readonly name: string }
  | { readonly tag: "methodType"; readonly descriptor: string }
  | { readonly tag: "handle"; readonly kind: number; readonly member: MemberReference }
  | MemberReference
  | DynamicReference;

export interface Pool {
  at(index: number): Constant;
}

export function constantAt<T extends Constant["tag"]>(pool: Pool, index: number, tag: T): Constant & { tag: T } {
  const constant = pool.at(index);
  if (constant.tag !== tag) malformed(`constant ${index} is not a ${tag}`);
  return constant as Constant & { tag: T };
}

export function memberReference(owner: string, name: string, descriptor: string): MemberReference {
  return { tag: "member", owner, name, descriptor, key: name + descriptor };
}

const TAG = {
  text: 1,
  int: 3,
  float: 4,
  long: 5,
  double: 6,
  class: 7,
  string: 8,
  field: 9,
  method: 10,
  interfaceMethod: 11,
  nameAndType: 12,
  handle: 15,
  methodType: 16,
  dynamic: 17,
  invokeDynamic: 18,
} as const;
/** The size of an entry after its tag, by tag. */
const ENTRY_BYTES = [0, 2, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2];

export const PATCH_SUFFIX = "_Patch";
const PATCH_NAME = /_Patch(?=;|$)/g;

export class ConstantPool implements Pool {
  /** The offset of the first byte after the pool. */
  readonly end: number;
  /** Where the entries of the `BootstrapMethods` attribute are. */
  readonly bootstraps: number[] = [];
  /** Whether this is the pool of a patch, whose lambdas must not take the names of the original's. */
  isPatch = false;
  readonly #bytes: Buffer;
  readonly #offsets: Uint32Array;
  readonly #texts: (string | undefined)[] = [];
  readonly #constants: (Constant | undefined)[] = [];
  readonly #namesPatches: boolean;

  /** @param trusted whether `X_Patch` means `X` in this file. */
  constructor(bytes: Buffer, start: number, trusted: boolean) {
    const count = bytes.readUInt16BE(start);
    if (count * 3 > bytes.length) malformed("it is truncated");
    this.#bytes = bytes;
    this.#offsets = new Uint32Array(count);
    this.#texts.length = this.#constants.length = count;
    let at = start + 2;
    for (let index = 1; index < count; index++) {
      const tag = bytes[at] ?? 0;
      const size = ENTRY_BYTES[tag] ?? 0;
      if (size === 0) malformed(`constant ${index} has an unknown tag`);
      this.#offsets[index] = at;
      at += 1 + size + (tag === TAG.text ? bytes.readUInt16BE(at + 1) : 0);
      if (size === 8) index++;
    }
    if (at > bytes.length) malformed("it is truncated");
    this.end = at;
    this.#namesPatches = trusted && bytes.subarray(0, at).includes(PATCH_SUFFIX);
  }

  text(index: number): string {
    const known = this.#texts[index];
    if (known !== undefined) return known;
    const start = this.#entry(index, TAG.text) + 2;
    const text = decodeText(this.#bytes, start, start + this.#bytes.readUInt16BE(start - 2));
    this.#texts[index] = text;
    return text;
  }

  /** A descriptor or the name of a class. */
  type(index: number): string {
    return this.#namesPatches ? this.text(index).replace(PATCH_NAME, "") : this.text(index);
  }

  memberName(index: number): string {
    const name = this.text(index);
    return this.isPatch && name.startsWith("lambda$") ? `${name}$patch` : name;
  }

  className(index: number): string {
    return this.type(this.#bytes.readUInt16BE(this.#entry(index, TAG.class)));
  }

  at(index: number): Constant {
    return (this.#constants[index] ??= this.#decode(index));
  }

  #entry(index: number, tag: number): number {
    const offset = this.#offsets[index] ?? 0;
    if (offset === 0 || this.#bytes[offset] !== tag) malformed(`constant ${index} has the wrong type`);
    return offset + 1;
  }

  #decode(index: number): Constant {
    const bytes = this.#bytes;
    const at = (this.#offsets[index] ?? 0) + 1;
    switch (bytes[at - 1]!) {
      case TAG.int:
        return { tag: "int", value: bytes.readInt32BE(at) };
      case TAG.float:
        return { tag: "float", value: bytes.readFloatBE(at) };
      case TAG.long:
        return { tag: "long", value: bytes.readBigInt64BE(at) };
      case TAG.double:
        return { tag: "double", value: bytes.readDoubleBE(at) };
      case TAG.class:
        return { tag: "class", name: this.className(index) };
      case TAG.string:
        return { tag: "string", value: this.text(bytes.readUInt16BE(at)) };
      case TAG.methodType:
        return { tag: "methodType", descriptor: this.type(bytes.readUInt16BE(at)) };
      case TAG.handle:
        return { tag: "handle", kind: bytes[at]!, member: this.#member(bytes.readUInt16BE(at + 1)) };
      case TAG.dynamic:
      case TAG.invokeDynamic:
        return this.#dynamic(at);
      default:
        return this.#member(index);
    }
  }

  #member(index: number): MemberReference {
    const at = this.#offsets[index] ?? 0;
    const tag = this.#bytes[at]!;
    if (tag < TAG.field || tag > TAG.interfaceMethod) malformed(`constant ${index} has the wrong type`);
    const [name, descriptor] = this.#nameAndType(at + 3);
    return memberReference(this.className(this.#bytes.readUInt16BE(at + 1)), name, descriptor);
  }

  #nameAndType(indexAt: number): [string, string] {
    const at = this.#entry(this.#bytes.readUInt16BE(indexAt), TAG.nameAndType);
    return [this.memberName(this.#bytes.readUInt16BE(at)), this.type(this.#bytes.readUInt16BE(at + 2))];
  }

  #dynamic(at: number): DynamicReference {
    const bytes = this.#bytes;
    const entry = this.bootstraps[bytes.readUInt16BE(at)] ?? malformed("a bootstrap method is missing");
    const handle = this.#entry(bytes.readUInt16BE(entry), TAG.handle);
    const [name, descriptor] = this.#nameAndType(at + 2);
    const count = bytes.readUInt16BE(entry + 2);
    return {
      tag: "dynamic",
      name,
      descriptor,
      bootstrap: this.#member(bytes.readUInt16BE(handle + 1)),
      arguments: Array.from({ length: count }, (_, i) => bytes.readUInt16BE(entry + 4 + 2 * i)),
    };
  }
}

/** Modified UTF-8: every UTF-16 code unit is encoded separately. */
function decodeText(bytes: Buffer, start: number, end: number): string {
  let at = start;
  while (at < end && bytes[at]! < 0x80) at++;
  let text = bytes.toString("latin1", start, at);
  while (at < end) {
    const first = bytes[at++]!;
    if (first < 0x80) text += String.fromCharCode(first);
    else if (first < 0xe0) text += String.fromCharCode(((first & 31) << 6) | (bytes[at++]! & 63));
    else text += String.fromCharCode(((first & 15) << 12) | ((bytes[at++]! & 63) << 6) | (bytes[at++]! & 63));
  }
  return text;
}

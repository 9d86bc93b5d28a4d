/**
 * Deterministic CBOR (RFC 8949 §4.2) of bounded shapes. One `Shape` describes a message once: its TypeScript type, its
 * bounds, its encoding and the checks of its decoding.
 *
 * ```ts
 * const point = struct({ x: integer(0, 100), label: text(20) });
 * type Point = ShapeOf<typeof point>;
 * const bytes = encode(point, { x: 1, label: "a" });
 * const back = decode(point, bytes, 64); // undefined unless canonical, of that shape and at most 64 bytes
 * ```
 */
import {
  encodedKeys,
  encodedText,
  encodePlain,
  writeAndKeep,
  writeBoolean,
  writeBytes,
  writeByteString,
  writeInteger,
  writeKey,
  writeList,
  writeMap,
  writeNull,
  writeText,
} from "./cbor.ts";
import {
  isByteStringNext,
  type KnownTexts,
  lookInMap,
  readByteString,
  readIfNext,
  readInteger,
  readKnownText,
  readList,
  readMap,
  readNull,
  readPlain,
  refuse,
} from "./cbor-reading.ts";
import { type Hash, type NodeId, parseHash, parseNodeId } from "./ids.ts";
import { memo } from "./memo.ts";
import { pack, unpack } from "./packing.ts";
import type { Shape, ShapeOf } from "./shape.ts";

export { decode, decodeOnce, encode, encodeForSelf, type Shape, type ShapeOf, shareEncodings } from "./shape.ts";

/** @param write looks at the parts of the value as it writes them */
function shape<T>(
  accepts: (value: unknown) => boolean,
  write: (value: unknown) => void,
  read: () => unknown = () => {
    const value = readPlain();
    return accepts(value) ? value : refuse();
  },
): Shape<T> {
  return { accepts: accepts as (value: unknown) => value is T, write, read: read as () => T };
}

/** A value without parts. */
function simple<T>(
  accepts: (value: unknown) => boolean,
  write: (value: never) => void,
  read?: () => unknown,
): Shape<T> {
  const writeAccepted = write as (value: unknown) => void;
  return shape(
    accepts,
    (value) => {
      if (!accepts(value)) misfit();
      writeAccepted(value);
    },
    read,
  );
}

function misfit(): never {
  throw new TypeError("value does not fit its shape");
}

/** An integer in [min, max]; both safe integers. */
export function integer(min: number, max: number): Shape<number> {
  return simple(
    (value) => Number.isSafeInteger(value) && (value as number) >= min && (value as number) <= max,
    writeInteger,
    () => {
      const value = readInteger();
      return value >= min && value <= max ? value : refuse();
    },
  );
}

/** UTF-8 text of at most `lengthMax` UTF-16 units, well-formed. */
export function text(lengthMax: number, pattern?: RegExp): Shape<string> {
  return simple(
    (value) =>
      typeof value === "string" &&
      value.length <= lengthMax &&
      value.isWellFormed() &&
      (pattern === undefined || pattern.test(value)),
    writeText,
  );
}

export function bytes(lengthMax: number, lengthMin = 0): Shape<Uint8Array> {
  return simple(
    (value) => value instanceof Uint8Array && value.length >= lengthMin && value.length <= lengthMax,
    writeByteString,
    () => readByteString(lengthMax, lengthMin),
  );
}

export const boolean: Shape<boolean> = simple((value) => typeof value === "boolean", writeBoolean);

/** Names come again and again, in each message of a node or about a submission. */
function name<T>(length: number, isName: (text: string) => boolean): Shape<T> {
  const known: KnownTexts = { length, places: Array.from({ length: NAMES_KNOWN }) };
  return simple(
    (value) => typeof value === "string" && isName(value),
    writeText,
    () => readKnownText(known, isName),
  );
}

const NAMES_KNOWN = 4096;

export const nodeId: Shape<NodeId> = name(53, (text) => parseNodeId(text) !== undefined);
export const hash: Shape<Hash> = name(64, (text) => parseHash(text) !== undefined);

/** Says always the same. */
export interface LiteralShape<T> extends Shape<T> {
  readonly literal: T;
}

export function literal<const L extends string | number | boolean>(wanted: L): LiteralShape<L> {
  const encoded = encodePlain(wanted);
  const read = (): L => (readIfNext(encoded) ? wanted : refuse());
  return {
    ...simple<L>(
      (value) => value === wanted,
      () => writeKey(encoded),
      read,
    ),
    literal: wanted,
  };
}

export function oneOf<const L extends readonly string[]>(wanted: L): Shape<L[number]> {
  const encodings = wanted.map((each) => [each, encodedText(each)] as const);
  return simple(
    (value) => typeof value === "string" && wanted.includes(value),
    writeText,
    () => {
      for (const [each, encoded] of encodings) if (readIfNext(encoded)) return each;
      return refuse();
    },
  );
}

export function list<T>(item: Shape<T>, lengthMax: number, lengthMin = 0): Shape<readonly T[]> {
  const isAllowed = (value: unknown): value is readonly unknown[] =>
    Array.isArray(value) && value.length >= lengthMin && value.length <= lengthMax;
  return shape(
    (value) => isAllowed(value) && value.every(item.accepts),
    (items) => {
      if (!isAllowed(items)) misfit();
      writeList(items.length);
      for (const each of items) item.write(each);
    },
    () => {
      const length = readList();
      if (length < lengthMin || length > lengthMax) refuse();
      const items: T[] = [];
      for (let index = 0; index < length; index += 1) items.push(item.read());
      return items;
    },
  );
}

/** A value or its absence; absent is CBOR null, so that every field is always there. */
export function nullable<T>(inner: Shape<T>): Shape<T | null> {
  return shape(
    (value) => value === null || inner.accepts(value),
    (value) => {
      if (value === null) writeNull();
      else inner.write(value);
    },
    () => (readNull() ? null : inner.read()),
  );
}

/** What a struct may lack. */
export interface OptionalShape<T> extends Shape<T> {
  readonly optional: true;
}

/**
 * A field that came later and is left out where it says nothing, so that what was signed before keeps its only encoding. Earlier versions
 * refuse a message that has it: use it where they would otherwise decide differently.
 */
export function optional<T>(inner: Shape<T>): OptionalShape<T> {
  return { ...inner, optional: true };
}

type Fields = Readonly<Record<string, Shape<unknown>>>;
type OptionalKey<F extends Fields> = { [K in keyof F]: F[K] extends OptionalShape<unknown> ? K : never }[keyof F];
type StructOf<F extends Fields> = [OptionalKey<F>] extends [never]
  ? { readonly [K in keyof F]: ShapeOf<F[K]> }
  : { readonly [K in Exclude<keyof F, OptionalKey<F>>]: ShapeOf<F[K]> } & {
      readonly [K in OptionalKey<F>]?: ShapeOf<F[K]>;
    };

/** A map with exactly these keys, but for those that are optional. */
export function struct<F extends Fields>(fields: F): Shape<StructOf<F>> {
  const parts = encodedKeys(Object.keys(fields)).map(([name, key]) => ({
    name,
    key,
    field: fields[name] as F[string],
    isOptional: "optional" in (fields[name] as F[string]),
  }));
  const hasOptional = parts.some(({ isOptional }) => isOptional);
  /** Whether it has these fields and no others; what is in them is looked at one by one. */
  const hasFields = (value: unknown): value is Readonly<Record<string, unknown>> => {
    if (typeof value !== "object" || value === null || Array.isArray(value)) return false;
    let count = 0;
    for (const _name in value) count += 1;
    return count === parts.length - missingIn(value);
  };
  const missingIn = (value: object): number => {
    let missing = 0;
    if (hasOptional)
      for (const { name, isOptional } of parts) if (isOptional && !Object.hasOwn(value, name)) missing += 1;
    return missing;
  };
  const struct: Shape<StructOf<F>> = shape(
    (value) => {
      if (!hasFields(value)) return false;
      for (const { name, field, isOptional } of parts) {
        if (isOptional && !Object.hasOwn(value, name)) continue;
        if (!field.accepts(value[name])) return false;
      }
      return true;
    },
    (value) => {
      if (!hasFields(value)) misfit();
      writeMap(parts.length - missingIn(value));
      for (const { name, key, field, isOptional } of parts) {
        if (isOptional && !Object.hasOwn(value, name)) continue;
        writeKey(key);
        field.write(value[name]);
      }
    },
    () => {
      const size = readMap();
      const value: Record<string, unknown> = {};
      let known = 0;
      for (const { name, key, field, isOptional } of parts) {
        if (readIfNext(key)) {
          value[name] = field.read();
          known += 1;
        } else if (!isOptional) refuse();
      }
      return known === size ? value : refuse();
    },
  );
  const { type } = fields;
  return type !== undefined && "literal" in type ? { ...struct, type: String(type.literal) } : struct;
}

/** For an immutable value that many messages repeat. It is encoded only once. */
export function repeated<T extends object>(inner: Shape<T>): Shape<T> {
  const encodings = memo<object, Uint8Array>();
  return shape(
    inner.accepts,
    (value) => {
      if (typeof value !== "object" || value === null) misfit();
      const known = encodings.get(value);
      if (known === undefined) encodings.set(value, writeAndKeep(inner.write, value));
      else writeBytes(known);
    },
    inner.read,
  );
}

/**
 * A struct that is written as a byte string in the encoding of `packing.ts` if its field `packed` is set, and as usual
 * if not. So each value still has one encoding, and what was signed without that field keeps its bytes.
 */
export function packable<T extends { readonly packed?: true }>(inner: Shape<T>, sizeMax: number): Shape<T> {
  return shape(
    inner.accepts,
    (value) => {
      if ((value as T | null)?.packed !== true) inner.write(value);
      else writeByteString(pack(inner.accepts(value) ? value : misfit()));
    },
    () => {
      if (!isByteStringNext()) {
        const plain = inner.read();
        return plain.packed === true ? refuse() : plain;
      }
      const value = unpack(readByteString(sizeMax, 0), sizeMax);
      return inner.accepts(value) && value.packed === true ? value : refuse();
    },
  );
}

const TYPE_KEY = encodedText("type");

/** One of several structs, told apart by what their field `type` always says. */
export function union<S extends readonly Shape<unknown>[]>(
  ...variants: S
): Shape<ShapeOf<S[number]>> & { readonly types: readonly string[] } {
  const byType = new Map(variants.map((variant) => [variant.type, variant]));
  if (byType.size !== variants.length || byType.has(undefined))
    throw new TypeError("variants need a type of their own");
  const encodings = variants.map((variant) => [encodedText(variant.type as string), variant] as const);
  const nextVariant = (): Shape<unknown> | undefined => encodings.find(([type]) => readIfNext(type))?.[1];
  const variantOf = (value: unknown): Shape<unknown> | undefined =>
    typeof value === "object" && value !== null ? byType.get((value as { readonly type?: string }).type) : undefined;
  const either = shape<ShapeOf<S[number]>>(
    (value) => variantOf(value)?.accepts(value) === true,
    (value) => (variantOf(value) ?? misfit()).write(value),
    () => (lookInMap(TYPE_KEY, nextVariant) ?? refuse()).read(),
  );
  return { ...either, types: variants.map(({ type }) => type as string) };
}

/** For shapes that contain themselves; bound the depth by the size of the message. */
export function lazy<T>(make: () => Shape<T>): Shape<T> {
  return shape(
    (value) => make().accepts(value),
    (value) => make().write(value),
  );
}

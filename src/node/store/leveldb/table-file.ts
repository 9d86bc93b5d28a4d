/** LevelDB's tables (table/format.cc): blocks of writes, a filter, two indexes, and a footer that points to those. */
import { checkedLength, correctBit, matches } from "./checksum.ts";
import { type Condition, Cursor, parsed, type Write } from "./cursor.ts";

const FOOTER_BYTES = 48;
const MAGIC = "57fb808b247547db";
/** A key ends with the write's type and its sequence number. */
const KEY_SUFFIX_BYTES = 8;

/** `blocks` are the usable blocks of writes. Each ends with the byte that names its compression. */
interface Table {
  readonly blocks: readonly Buffer[];
  readonly condition: Condition;
}

export function readTableFile(bytes: Buffer): Table {
  return parsed(() => readByIndex(bytes)) ?? readFromStart(bytes);
}

function readByIndex(bytes: Buffer): Table | undefined {
  if (bytes.subarray(-8).toString("hex") !== MAGIC) return undefined;
  let isIntact = true;
  const blockAt = (handle: Cursor): Buffer | undefined => {
    const cursor = new Cursor(bytes.subarray(handle.varint()));
    const [block, checksum] = [cursor.take(handle.varint() + 1), cursor.fixed(4)];
    if (matches(block, checksum)) return block;
    isIntact = false;
    return correctBit(block, checksum) ? block : undefined;
  };
  const footer = new Cursor(bytes.subarray(-FOOTER_BYTES));
  const [filters, index] = [blockAt(footer), blockAt(footer)];
  if (filters === undefined || index === undefined) return undefined;
  for (const { value } of entriesIn(filters)) blockAt(new Cursor(value));
  const all = entriesIn(index).map(({ value }) => blockAt(new Cursor(value)));
  const blocks = all.filter((block) => block !== undefined);
  return { blocks, condition: blocks.length < all.length ? "lossy" : isIntact ? "intact" : "corrected" };
}

/** Without the index, a block's end is found by its checksum. A block of another kind ends the writes. */
function readFromStart(bytes: Buffer): Table {
  const blocks: Buffer[] = [];
  for (let rest = bytes; ; ) {
    const length = checkedLength(rest);
    if (length === undefined) return { blocks, condition: "lossy" };
    const block = rest.subarray(0, length);
    if ((parsed(() => writesInBlock(block)) ?? []).length === 0) return { blocks, condition: "corrected" };
    blocks.push(block);
    rest = rest.subarray(length + 4);
  }
}

export function writesInBlock(block: Buffer): readonly Write[] {
  return entriesIn(block).map(({ key, value }) => {
    const end = key.length - KEY_SUFFIX_BYTES;
    const type = key.readUInt8(end);
    if (type > 1) throw new RangeError("this entry is not a write");
    return {
      key: key.toString("utf8", 0, end),
      value: type === 1 ? value : undefined,
      sequence: key.readUIntLE(end + 1, 6),
    };
  });
}

/** table/block_builder.cc */
function entriesIn(block: Buffer): readonly { readonly key: Buffer; readonly value: Buffer }[] {
  const bytes = block.at(-1) === 0 ? block.subarray(0, -1) : uncompressed(block.subarray(0, -1));
  const restarts = bytes.readUInt32LE(bytes.length - 4);
  const entries = [];
  let key = Buffer.alloc(0);
  for (const cursor = new Cursor(bytes.subarray(0, -4 * (restarts + 1))); !cursor.isDone; ) {
    const [shared, own, valueBytes] = [cursor.varint(), cursor.varint(), cursor.varint()];
    key = Buffer.concat([key.subarray(0, shared), cursor.take(own)]);
    entries.push({ key, value: cursor.take(valueBytes) });
  }
  return entries;
}

/** Snappy's longest copy takes three bytes and yields 64. */
const EXPANSION_MAX = 22;

/** Snappy's raw format: a length, and then literals and copies of earlier output. */
function uncompressed(bytes: Buffer): Buffer {
  const cursor = new Cursor(bytes);
  const out = Buffer.alloc(Math.min(cursor.varint(), bytes.length * EXPANSION_MAX));
  for (let at = 0; !cursor.isDone; ) {
    const tag = cursor.fixed(1);
    const [kind, size] = [tag & 3, tag >> 2];
    if (kind === 0) {
      at += cursor.take(1 + (size < 60 ? size : cursor.fixed(size - 59))).copy(out, at);
      continue;
    }
    const distance = kind === 1 ? ((tag >> 5) << 8) | cursor.fixed(1) : cursor.fixed(kind === 2 ? 2 : 4);
    for (const end = at + (kind === 1 ? (size & 7) + 4 : size + 1); at < end; at += 1)
      out[at] = out[at - distance] as number;
  }
  return out;
}

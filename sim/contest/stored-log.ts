/** Reads the log's extent from a simulated disk, without decoding it again for each node. */
import { parseBlock } from "../../protocol/ledger/linked-block.ts";
import {
  codec,
  committed,
  type Hash,
  LOG_RANGE_BYTES_MAX,
  memo,
  type StoredRecord,
} from "../../protocol/model/index.ts";

interface Span {
  readonly first: number;
  readonly last: number;
  readonly end: Hash;
}

/** Disks that hold the same record have the same bytes. */
const spans = memo<Uint8Array, Span>();

function spanOf(value: Uint8Array): Span | undefined {
  const known = spans.get(value);
  if (known !== undefined) return known;
  const blocks = codec.decodeOnce(committed, value, LOG_RANGE_BYTES_MAX)?.blocks ?? [];
  const [first, last] = [blocks[0], blocks.at(-1)].map((message) => message && parseBlock(message));
  if (first === undefined || last === undefined) return undefined;
  const span = { first: first.block.index, last: last.block.index, end: last.hash };
  spans.set(value, span);
  return span;
}

/** As many as a node remembers. */
const GROUPS_MAX = 64;

interface Group {
  readonly first: number;
  readonly last: number;
  readonly body: Uint8Array;
}

/** The last groups of blocks; undefined when some are missing in between, or the log does not end with this block. */
export function groupsOf(records: readonly StoredRecord[], end: Hash): Group[] | undefined {
  const groups: Group[] = [];
  let known = -1;
  let hash: Hash | undefined;
  for (const { value } of records) {
    const span = spanOf(value);
    if (span === undefined || span.first > known + 1) return undefined;
    if (span.last <= known) continue;
    groups.push({ first: known + 1, last: span.last, body: value });
    if (groups.length > 2 * GROUPS_MAX) groups.splice(0, GROUPS_MAX);
    known = span.last;
    hash = span.end;
  }
  return hash === end ? groups.slice(-GROUPS_MAX) : undefined;
}

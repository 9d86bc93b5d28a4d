/**
 * Answers a read with what has changed since the version that the page holds. A version is a hash, so a host that has
 * restarted still recognizes an unchanged reply. If the host has forgotten a version, it sends the whole reply.
 */
import { hash } from "node:crypto";
import type { NodeId } from "../../../protocol/model/index.ts";
import { patchBetween } from "../../../protocol/model/json-patch.ts";
import { jsonable } from "../../../system/platform/index.ts";
import type { ReplyOf, VersionedReply } from "../operations/types.ts";
import { ORGANIZER_LISTS, rulesSummary, submissionSummary } from "../views/index.ts";

/** These change a little at a time, so the host remembers what it sent. */
const PATCHED: ReadonlySet<string> = new Set([
  ...ORGANIZER_LISTS,
  "clarifications",
  "life",
  "peers",
  "problems",
  "standings",
  "status",
  "submissions",
]);
/** A guest's replies take about 20,000 characters. The oldest are forgotten first. */
const KEPT_CHARACTERS_MAX = 32e6;
const REPLY_CHARACTERS_MAX = 1e6;
/** A scoreboard's text has only the hashes of its rows, but the rows themselves are kept. */
const ROW_CHARACTERS = 200;
/** Counters that move with everyone's submissions and questions, and that no guest's page shows. */
const UNSHOWN: Readonly<Record<string, readonly string[]>> = {
  standings: ["blocks"],
  life: ["unfinished", "waiting", "uncollected", "questions", "notices"],
};

const digestOf = (text: string): string => hash("sha256", text, "base64url").slice(0, 16);
const rowDigests = new WeakMap<object, string>();

/** A row is immutable, so it is hashed once for all who watch it. */
function digestOfRow(row: object): string {
  const digest = rowDigests.get(row) ?? digestOf(JSON.stringify(row));
  rowDigests.set(row, digest);
  return digest;
}

function boardTextOf({ part }: ReplyOf<"board-part">): string {
  return JSON.stringify(part && { ...part, board: { ...part.board, rows: part.board.rows.map(digestOfRow) } });
}

function summaryOf(name: string, reply: object): object {
  if (name === "submissions")
    return { ...reply, submissions: (reply as ReplyOf<"submissions">).submissions.map(submissionSummary) };
  if (name !== "standings") return reply;
  const { standings, packed } = reply as ReplyOf<"standings">;
  return {
    ...reply,
    standings: standings && { ...standings, rules: rulesSummary(standings.rules) },
    packed: packed && { ...packed, rules: rulesSummary(packed.rules) },
  };
}

function textOf(name: string, summary: object, omitted: readonly string[] = []): string {
  if (name === "board-part") return boardTextOf(summary as ReplyOf<"board-part">);
  return JSON.stringify(summary, (field, value) => (omitted.includes(field) ? undefined : jsonable(field, value)));
}

/** Two replies with the same fingerprint look the same in the page. */
export function fingerprintOf(name: string, reply: object): string {
  return digestOf(textOf(name, summaryOf(name, reply), UNSHOWN[name]));
}

export class ReplyVersions {
  /** Whether a version stays after it was patched. An organizer has several tabs that hold the same one. */
  readonly #keepsOlder: boolean;
  /** By guest and version. If guests shared them, one could test a guess at another's frozen verdict. */
  readonly #sent = new Map<string, { readonly value: unknown; readonly size: number }>();
  #size = 0;

  constructor({ keepsOlder = false } = {}) {
    this.#keepsOlder = keepsOlder;
  }

  answer(guest: NodeId, name: string, since: string, whole: object): VersionedReply {
    const reply = summaryOf(name, whole);
    const text = textOf(name, reply);
    const version = digestOf(text);
    const before = this.#keepsOlder ? this.#sent.get(guest + since)?.value : this.#take(guest + since);
    const isKept = PATCHED.has(name) && text.length <= REPLY_CHARACTERS_MAX;
    // A scoreboard is immutable, but other views may share objects with the ledger.
    const value: unknown = isKept && name !== "board-part" ? JSON.parse(text) : reply;
    const rows = name === "board-part" ? (reply as ReplyOf<"board-part">).part?.board.rows : undefined;
    if (isKept) this.#keep(guest + version, value, text.length + ROW_CHARACTERS * (rows?.length ?? 0));
    if (version === since) return { type: "patch", version };
    if (before === undefined || !isKept) return { type: "whole", version, reply };
    return { type: "patch", version, patch: patchBetween(before, value) };
  }

  #keep(key: string, value: unknown, size: number): void {
    this.#take(key);
    this.#sent.set(key, { value, size });
    this.#size += size;
    for (const oldest of this.#sent.keys()) {
      if (this.#size <= KEPT_CHARACTERS_MAX) return;
      this.#take(oldest);
    }
  }

  #take(key: string): unknown {
    const kept = this.#sent.get(key);
    this.#sent.delete(key);
    this.#size -= kept?.size ?? 0;
    return kept?.value;
  }
}

/**
 * A round's ghosts stay on the desk, because the whole record tells which problems are easy. A contestant's node asks
 * through `/dikast/ghosts/1` for what has happened so far.
 */
import { createHash } from "node:crypto";
import { gunzipSync, gzipSync } from "node:zlib";
import * as v from "valibot";
import type { Contest } from "../../../problems/packages/index.ts";
import { ownElapsedMs } from "../../../protocol/contest/index.ts";
import { jsonIn } from "../../../protocol/model/decoding.ts";
import { codec, type ContestId, type NodeId } from "../../../protocol/model/index.ts";
import { rankingOf, seenBy } from "../../../sessions/index.ts";
import { monotonicTime } from "../../../system/clock/index.ts";
import { stateFile } from "../../../system/files/index.ts";
import { type Ghosts, ghostsFor, ghostsSchema, readGhostsFile, visibleAt } from "../../ghosts/index.ts";
import { type LwwMap, VALUE_CHARACTERS_MAX } from "../desk/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import { peerIdOf } from "../network/peer-ids.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";

type State = Parameters<typeof rankingOf>[0];

const PROTOCOL = {
  name: "/dikast/ghosts/1",
  request: codec.hash,
  requestBytesMax: 128,
  timeoutMs: 15_000,
  isBulk: () => true,
};
/** The most ghosts and tries take 6 MB as JSON. */
const JSON_BYTES_MAX = 8 * 1024 * 1024;
const REPLY = { shape: codec.bytes(JSON_BYTES_MAX), bytesMax: JSON_BYTES_MAX + 16 };
/** The ghosts move in steps of this length, so that all viewers share one scoreboard. */
const STEP_MS = 10_000;
const PART_CHARACTERS = VALUE_CHARACTERS_MAX - 10;

const optionalGhosts = v.nullable(ghostsSchema);
/** What the contest's folder said when it was last read, until that is on the desk. */
const INITIAL_FILE = stateFile("initial-ghosts.json", v.object({ ghosts: optionalGhosts }));

/** @throws GhostsError */
export async function keepInitialGhosts(contest: Contest, dataDirectory: string): Promise<void> {
  const file = await readGhostsFile(contest.directory);
  await INITIAL_FILE.write(dataDirectory, { ghosts: file === undefined ? null : ghostsFor(file, contest) });
}

export interface RoundGhostsOptions {
  readonly contest: ContestId;
  readonly dataDirectory: string;
  readonly host: Libp2pHost;
  readonly desk: LwwMap;
  readonly state: () => State;
  readonly isOrganizer: () => boolean;
  readonly organizers: () => readonly NodeId[];
}

/** How far the ghosts have come for one viewer. */
export interface GhostsTime {
  readonly elapsedMs: number;
  readonly frozenFromMs: number | null;
}

/** Undefined while the viewer has no scoreboard. With `isFull`, an organizer sees through the freeze. */
export function ghostsTimeOf(state: State, isFull = false): GhostsTime | undefined {
  const hiddenFrom = rankingOf(state, isFull)?.hiddenFrom;
  const rules = state.live?.ledger.standings.rules;
  if (hiddenFrom === undefined || rules === undefined) return undefined;
  const endMs = Math.min(rules.durationMs, rules.windowMs ?? Infinity);
  const ownMs = ownElapsedMs(rules, state.self, state.now);
  return {
    elapsedMs: ownMs >= endMs ? endMs : ownMs - (ownMs % STEP_MS),
    frozenFromMs: hiddenFrom === null ? null : ownElapsedMs(rules, state.self, hiddenFrom),
  };
}

export class RoundGhosts {
  readonly #options: RoundGhostsOptions;
  #onDesk: { readonly revision: number; readonly ghosts: Ghosts | null } | undefined;
  #asked: { readonly atMs: number; readonly reply: Promise<Ghosts | null | undefined> } | undefined;
  #lastReply: { readonly ghosts: Ghosts | null; readonly time: string; readonly bytes: Uint8Array } | undefined;

  constructor(options: RoundGhostsOptions) {
    this.#options = options;
  }

  async serve(): Promise<void> {
    const { host, contest, state, isOrganizer } = this.#options;
    await serveRequests(host, PROTOCOL, (requested, client) => {
      const member = state().live?.ledger.maps.members.get(client);
      if (requested !== contest || member === undefined || !isOrganizer()) return undefined;
      const time = ghostsTimeOf(seenBy(state(), member.team ?? client));
      return time && this.#replyAt(time);
    });
  }

  /** Call this after {@link keepInitialGhosts}. */
  async share(): Promise<void> {
    const { desk, dataDirectory } = this.#options;
    const initial = INITIAL_FILE.read(dataDirectory);
    if (initial === undefined) return;
    const section = desk.section("ghosts");
    const text = initial.ghosts === null ? "" : packed(initial.ghosts).toString("base64");
    const parts = text.match(new RegExp(`.{1,${PART_CHARACTERS}}`, "g")) ?? [];
    const values = new Map(parts.map((part, index) => [`${index}`, part]));
    if (parts.length > 0) values.set("digest", digestOf(text));
    const keys = new Set([...values.keys(), ...section.ids()]);
    await desk.commit([...keys].map((key) => section.change(key, values.get(key))));
    INITIAL_FILE.remove(dataDirectory);
  }

  /**
   * On the organizer's machines this has the future too, so pass it through `visibleAt`. Null if the round has no
   * ghosts, and undefined if none of those machines answers.
   */
  async known(): Promise<Ghosts | null | undefined> {
    if (this.#options.isOrganizer()) return this.#fromDesk();
    if (this.#asked === undefined || monotonicTime() - this.#asked.atMs >= STEP_MS)
      this.#asked = { atMs: monotonicTime(), reply: this.#ask() };
    return await this.#asked.reply;
  }

  #fromDesk(): Ghosts | null {
    const section = this.#options.desk.section("ghosts");
    if (this.#onDesk?.revision === section.revision) return this.#onDesk.ghosts;
    let text = "";
    for (let index = 0; section.get(`${index}`) !== undefined; index += 1) text += section.get(`${index}`);
    // A standby may have only some of the parts so far.
    const isWhole = section.get("digest") === digestOf(text);
    const ghosts = isWhole ? (unpacked(Buffer.from(text, "base64")) ?? null) : null;
    this.#onDesk = { revision: section.revision, ghosts };
    return ghosts;
  }

  #replyAt({ elapsedMs, frozenFromMs }: GhostsTime): Uint8Array {
    const [ghosts, time] = [this.#fromDesk(), `${elapsedMs} ${frozenFromMs}`];
    if (this.#lastReply?.ghosts !== ghosts || this.#lastReply.time !== time) {
      const bytes = codec.encode(REPLY.shape, packed(ghosts && visibleAt(ghosts, elapsedMs, frozenFromMs)));
      this.#lastReply = { ghosts, time, bytes };
    }
    return this.#lastReply.bytes;
  }

  async #ask(): Promise<Ghosts | null | undefined> {
    const { contest, host, organizers } = this.#options;
    for (const organizer of organizers()) {
      const [connection] = host.getConnections(peerIdOf(organizer));
      const reply = connection && (await sendRequest(connection.newStream.bind(connection), PROTOCOL, contest, REPLY));
      if (reply !== undefined) return unpacked(reply);
    }
    return undefined;
  }
}

function packed(ghosts: Ghosts | null): Buffer {
  return gzipSync(JSON.stringify(ghosts));
}

function unpacked(bytes: Uint8Array): Ghosts | null | undefined {
  const json = jsonIn(gunzipSync(bytes, { maxOutputLength: JSON_BYTES_MAX }).toString());
  return v.is(optionalGhosts, json) ? json : undefined;
}

function digestOf(text: string): string {
  return createHash("sha256").update(text).digest("hex");
}

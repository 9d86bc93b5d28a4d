/**
 * Reads the generations in a chunk file. The catalog names each one's snapshot, the snapshot names its groups, and a
 * group names the chunks of its parts. Joined together, those chunks are the frames of an ordinary backup.
 */
import * as v from "valibot";
import { ApiError } from "../../api/client/index.ts";
import type { ChunkFile } from "./chunk-file.ts";
import { about, chunkId, FRAME, frame, parsed } from "./format.ts";
import { type Entry, entry } from "./retention.ts";

/** Retention keeps about sixty, and one for each deleted contest. */
const GENERATIONS_MAX = 5_000;

const catalog = v.pipe(v.array(entry), v.minLength(1), v.maxLength(GENERATIONS_MAX));
const snapshot = v.object({
  about,
  /** `savedAt` is set if the group's own data was damaged, and this is its last good copy. */
  groups: v.array(v.object({ id: v.string(), parts: chunkId, savedAt: v.optional(v.number()) })),
});
const parts = v.array(v.object({ name: v.string(), isIntact: v.boolean(), chunks: v.array(chunkId) }));
export type Snapshot = v.InferOutput<typeof snapshot>;
export type SavedPart = v.InferOutput<typeof parts>[number];

export class Generations {
  readonly file: ChunkFile;
  /** Most groups are the same in all generations. */
  readonly #parts = new Map<string, readonly SavedPart[]>();

  constructor(file: ChunkFile) {
    this.file = file;
  }

  /** The newest first. @throws ApiError */
  async entries(): Promise<readonly Entry[]> {
    return parsed(catalog, await this.file.catalog());
  }

  /** Undefined if its chunk is damaged. */
  async snapshotOf({ snapshot: id }: Entry): Promise<Snapshot | undefined> {
    return this.file.has(id) ? parsed(snapshot, await this.file.get(id)) : undefined;
  }

  /** Empty if the chunk is damaged. */
  async partsIn(id: string): Promise<readonly SavedPart[]> {
    if (!this.#parts.has(id) && this.file.has(id)) this.#parts.set(id, parsed(parts, await this.file.get(id)));
    return this.#parts.get(id) ?? [];
  }

  /** Every chunk that these generations need, as far as that can still be read. */
  async chunksOf(entries: readonly Entry[]): Promise<ReadonlySet<string>> {
    const ids = new Set<string>();
    const groups = new Set<string>();
    for (const each of entries) {
      ids.add(each.snapshot);
      for (const group of (await this.snapshotOf(each))?.groups ?? []) groups.add(group.parts);
    }
    for (const group of groups) {
      ids.add(group);
      for (const id of (await this.partsIn(group)).flatMap(({ chunks }) => chunks)) ids.add(id);
    }
    return ids;
  }

  async isIntact(generation: Entry): Promise<boolean> {
    return [...(await this.chunksOf([generation]))].every((id) => this.file.has(id));
  }

  /** The bytes of a generation's frames. @throws ApiError */
  async *stream(generation: Entry, isWanted: (group: string) => boolean = () => true): AsyncGenerator<Buffer> {
    const advice = "choose another one from `dikast restore FILE --list`";
    const damage = new ApiError(
      "DIKAST_BACKUP",
      `generation ${generation.number} of this backup is damaged; ${advice}`,
    );
    const found = await this.snapshotOf(generation);
    if (found === undefined) throw damage;
    const groups = found.groups.filter(({ id }) => isWanted(id));
    const savedAt = groups.reduce((oldest, group) => Math.min(oldest, group.savedAt ?? oldest), generation.savedAt);
    yield frame(FRAME.about, JSON.stringify({ ...found.about, savedAt, isCutOff: !this.file.endsWithCatalog }));
    for (const group of groups) {
      const ids = (await this.partsIn(group.parts)).flatMap(({ chunks }) => chunks);
      if (![group.parts, ...ids].every((id) => this.file.has(id))) throw damage;
      for (const id of ids) yield await this.file.get(id);
    }
    yield frame(FRAME.end);
  }
}

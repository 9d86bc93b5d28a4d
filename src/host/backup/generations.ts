/**
 * Reads the generations in a chunk file. The catalog names each one's snapshot, the snapshot names its groups, and a
 * group names the chunks of its parts. Joined together, those chunks are the frames of an ordinary backup.
 */
import * as v from "valibot";
import { ApiError } from "../../api/client/index.ts";
import type { ChunkFile } from "./chunk-file.ts";
import { about, chunkId, FRAME, frame, jsonBytes, overBudget, parsed } from "./format.ts";
import { type Entry, entry } from "./retention.ts";

/** Retention keeps about sixty, and one for each deleted contest. */
const GENERATIONS_MAX = 5_000;

/**
 * How many bytes of snapshots and lists one reader may go through, however often the file refers to the same ones.
 * Real ones are mostly hashes, which compress to a fifth at best, and a reader uses each of them about twice.
 */
const BUDGET = { bytes: 4 * 1024 * 1024, perFileByte: 32, bytesMax: 128 * 1024 * 1024 };
/** The size of a chunk's id in a list. */
const ID_BYTES = 67;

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
  readonly #intactGroups = new Map<string, boolean>();
  /** Some drives cannot read a file while it is being written. */
  readonly #ownSnapshots = new Map<string, Snapshot>();
  #budget: number;

  /** A save has no budget, because it must never fail over the size of what earlier saves have written. */
  constructor(file: ChunkFile, purpose: "read" | "save" = "read") {
    this.file = file;
    const allowed = Math.min(BUDGET.bytesMax, BUDGET.bytes + BUDGET.perFileByte * file.bytes);
    this.#budget = purpose === "save" ? Number.POSITIVE_INFINITY : allowed;
  }

  async putParts(list: readonly SavedPart[]): Promise<string> {
    const id = await this.file.put(jsonBytes(list));
    this.#parts.set(id, list);
    return id;
  }

  async putSnapshot(taken: Snapshot): Promise<string> {
    const id = await this.file.put(jsonBytes(taken));
    this.#ownSnapshots.set(id, taken);
    return id;
  }

  /** The newest first. @throws ApiError */
  async entries(): Promise<readonly Entry[]> {
    return parsed(catalog, await this.file.catalog());
  }

  /** Undefined if its chunk is damaged. */
  async snapshotOf({ snapshot: id }: Entry): Promise<Snapshot | undefined> {
    if (this.#ownSnapshots.has(id) || !this.file.has(id)) return this.#ownSnapshots.get(id);
    return parsed(snapshot, await this.#description(id));
  }

  /** Empty if the chunk is damaged. */
  async partsIn(id: string): Promise<readonly SavedPart[]> {
    if (!this.#parts.has(id) && this.file.has(id)) this.#parts.set(id, parsed(parts, await this.#description(id)));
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

  /** The room that these generations take in the file. */
  async bytesOf(entries: readonly Entry[]): Promise<number> {
    return [...(await this.chunksOf(entries))].reduce((bytes, id) => bytes + this.file.bytesOf(id), 0);
  }

  /** Undefined unless the file has every chunk of the generation. */
  async intactSnapshotOf(generation: Entry): Promise<Snapshot | undefined> {
    const found = await this.snapshotOf(generation);
    for (const group of found?.groups ?? []) if (!(await this.#isIntactGroup(group.parts))) return undefined;
    return found;
  }

  async #isIntactGroup(id: string): Promise<boolean> {
    if (!this.#intactGroups.has(id)) {
      const ids = (await this.partsIn(id)).flatMap(({ chunks }) => chunks);
      this.#intactGroups.set(id, this.file.has(id) && ids.every((each) => this.file.has(each)));
    }
    return this.#intactGroups.get(id) === true;
  }

  async #description(id: string): Promise<Buffer> {
    const bytes = await this.file.get(id);
    this.#spend(bytes.length);
    return bytes;
  }

  #spend(bytes: number): void {
    this.#budget -= bytes;
    if (this.#budget < 0) throw overBudget();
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
      this.#spend(ID_BYTES * ids.length);
      if (!(await this.#isIntactGroup(group.parts))) throw damage;
      for (const id of ids) yield await this.file.get(id);
    }
    yield frame(FRAME.end);
  }
}

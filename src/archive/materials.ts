/** Reference solutions and editorials in an archive. They are not in any bundle, so the organizer adds them later. */
import { createReadStream } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import path from "node:path";
import {
  codec,
  decodeMessage,
  manifest as manifestShape,
  MANIFEST_BYTES_MAX,
  type ProblemEntry,
} from "../../protocol/model/index.ts";
import { Fault } from "./fault.ts";
import { writeStream } from "./files.ts";
import { type ArchiveRecord, MATERIAL_BYTES_MAX, readArchive, writeArchive } from "./format.ts";

/** Twenty problems with a hundred solutions and figures each stay far below these limits. */
const MATERIALS_MAX = 10_000;
const TOTAL_BYTES_MAX = 512 * 1024 * 1024;
export const MATERIAL_FILE_BYTES_MAX = MATERIAL_BYTES_MAX - 2_048;

const material = codec.struct({
  problem: codec.text(100),
  /** Inside the package: `submissions/accepted/sum.cpp` or `solution/solution.en.md`. */
  path: codec.text(400),
  bytes: codec.bytes(MATERIAL_FILE_BYTES_MAX),
});
export type Material = codec.ShapeOf<typeof material>;

export interface StoredMaterial {
  readonly problem: string;
  readonly path: string;
  /** Where the audit stored it. The name is a number, because the path inside the archive is untrusted. */
  readonly file: string;
}

/**
 * Rewrites an archive with these materials instead of those that it has. `materialsOf` is called for each problem of
 * the contest. Returns the new size in bytes.
 */
export async function setMaterials(
  file: string,
  materialsOf: (problem: string, all: readonly ProblemEntry[]) => AsyncIterable<Omit<Material, "problem">>,
): Promise<number> {
  async function* records(): AsyncGenerator<Pick<ArchiveRecord, "name" | "payload">> {
    let problems: readonly ProblemEntry[] = [];
    for await (const record of readArchive(createReadStream(file))) {
      if (record.name === "manifest") problems = problemsIn(record.payload);
      if (record.name !== "material") yield record;
    }
    for (const { id: problem } of problems)
      for await (const each of materialsOf(problem, problems))
        yield { name: "material", payload: codec.encode(material, { problem, ...each }) };
  }
  return await writeStream(file, writeArchive(records()));
}

function problemsIn(payload: Uint8Array): readonly ProblemEntry[] {
  const message = decodeMessage(payload);
  const manifest = message && codec.decode(manifestShape, message.body, MANIFEST_BYTES_MAX);
  return manifest?.problems ?? [];
}

/** Collects the materials while an archive is audited. */
export class MaterialAudit {
  readonly stored: StoredMaterial[] = [];
  readonly #directory: string;
  #bytes = 0;

  constructor(directory: string) {
    this.#directory = path.join(directory, "materials");
  }

  async onMaterial(payload: Uint8Array): Promise<void> {
    const value = codec.decode(material, payload, MATERIAL_BYTES_MAX);
    if (value === undefined) throw new Fault("material", "a solution or an editorial is malformed");
    this.#bytes += value.bytes.length;
    if (this.stored.length >= MATERIALS_MAX || this.#bytes > TOTAL_BYTES_MAX)
      throw new Fault("material", "the solutions and editorials exceed 10,000 files or 512 MiB");
    const file = path.join(this.#directory, String(this.stored.length));
    await mkdir(this.#directory, { recursive: true });
    await writeFile(file, value.bytes);
    this.stored.push({ problem: value.problem, path: value.path, file });
  }
}

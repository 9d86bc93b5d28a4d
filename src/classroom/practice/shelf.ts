/**
 * The practice problems that this machine has ready to judge. It is a cache: the organizer's machine fills it from the
 * bank and from its rounds, and a member's node from the organizer's machine.
 *
 * A problem is packed and unpacked as a contest would, so that both machines judge by the same files.
 */
import { randomUUID } from "node:crypto";
import { cp, mkdir, readdir, rm, stat } from "node:fs/promises";
import path from "node:path";
import * as v from "valibot";
import { ifMissing, move, stateFile } from "../../../system/files/index.ts";
import type { Hash, Language } from "../../../protocol/model/index.ts";
import { renderPage } from "../../api/classes/index.ts";
import type { ProblemPage } from "../../api/views/index.ts";
import { BundleFiles } from "../../node/bundles/index.ts";
import { openSealed, packContestProblem } from "../../node/packing/index.ts";
import type { OpenProblem } from "../../node/practice/index.ts";
import { problemTextOf, readProblem } from "../../node/runtime/index.ts";
import { fullScoreOf } from "./round-work.ts";

/** Backups leave it out. */
const FOLDER = "practice-problems";
/** A bundle is always sealed. This one travels only on an encrypted connection, so its key need not be secret. */
const KEY = new Uint8Array(32);

const about = v.object({
  version: v.string(),
  fullScoreMicros: v.nullable(v.number()),
  /** What the organizer's machine sends to nodes. */
  bundle: v.optional(v.string()),
});
const ABOUT_FILE = stateFile("about.json", about, { hasSpare: false });
type About = v.InferOutput<typeof about>;

export interface ShelvedProblem extends OpenProblem, About {}

export class Shelf {
  readonly #directory: string;
  readonly #filling = new Map<string, Promise<ShelvedProblem>>();

  /** A machine can organize one club and be a member of another, so each `part` has a folder of its own. */
  constructor(root: string, part: string) {
    this.#directory = path.join(root, FOLDER, part);
  }

  /** Without reading the problem. Undefined if it is not here. */
  about(id: string): About | undefined {
    return ABOUT_FILE.read(path.join(this.#directory, id));
  }

  open(id: string): ShelvedProblem | undefined {
    const [known, directory] = [this.about(id), path.join(this.#directory, id, "package")];
    return known && { ...known, directory, problem: readProblem(directory, id) };
  }

  /** Packs an ordinary package, unless this version is here. @throws PackageError, ContestError or BundleError */
  async fromPackage(id: string, version: string, folder: string): Promise<ShelvedProblem> {
    return await this.#fill(id, version, async (target) => {
      const [problem] = (await (await import("../../../problems/packages/index.ts")).readContest(folder)).problems;
      if (problem === undefined) throw new Error(`${folder} is not a problem package`);
      const bundles = new BundleFiles(path.join(target, "bundles"));
      const options = { statementKey: KEY };
      const entry = await packContestProblem({ ...problem, finalTests: [] }, KEY, bundles, options);
      const bundle = entry.sealedBundle as Hash;
      await openSealed(bundles.chunks(bundle), KEY, path.join(target, "package"));
      return { bundle, fullScoreMicros: fullScoreOf(entry) };
    });
  }

  /** `lend` gives the files that a round has unpacked to `copy`, and returns the score of a full solution. */
  async fromRound(
    id: string,
    version: string,
    lend: (copy: (directory: string) => Promise<void>) => Promise<number | null>,
  ): Promise<ShelvedProblem> {
    return await this.#fill(id, version, async (target) => ({
      fullScoreMicros: await lend(async (from) => await cp(from, path.join(target, "package"), { recursive: true })),
    }));
  }

  /** @throws BundleError, or the errors of `chunks` */
  async fromChunks(
    id: string,
    { version, fullScoreMicros }: About,
    chunks: () => AsyncIterable<Uint8Array>,
  ): Promise<ShelvedProblem> {
    return await this.#fill(id, version, async (target) => {
      await openSealed(chunks(), KEY, path.join(target, "package"));
      return { fullScoreMicros };
    });
  }

  /** A chunk of a problem that came from a package. It is empty after the last one. */
  async chunk(id: string, bundle: string, index: number): Promise<Uint8Array> {
    const bundles = new BundleFiles(path.join(this.#directory, id, "bundles"));
    for await (const bytes of bundles.chunks(bundle as Hash, index, 1)) return bytes;
    return new Uint8Array(0);
  }

  /** The size of one problem, or of all. */
  async bytes(id = ""): Promise<number> {
    const options = { recursive: true, withFileTypes: true } as const;
    let total = 0;
    for (const entry of await readdir(path.join(this.#directory, id), options).catch(ifMissing([])))
      if (entry.isFile()) total += (await stat(path.join(entry.parentPath, entry.name))).size;
    return total;
  }

  /** A problem appears only when it is complete. Concurrent callers share the work. */
  async #fill(
    id: string,
    version: string,
    write: (target: string) => Promise<Omit<About, "version">>,
  ): Promise<ShelvedProblem> {
    const fill = async (): Promise<ShelvedProblem> => {
      if (this.about(id)?.version === version) return this.open(id) as ShelvedProblem;
      const [target, partial] = [path.join(this.#directory, id), path.join(this.#directory, `${randomUUID()}.partial`)];
      await mkdir(partial, { recursive: true, mode: 0o700 });
      try {
        await ABOUT_FILE.write(partial, { ...(await write(partial)), version });
        await rm(target, { recursive: true, force: true });
        await move(partial, target);
      } finally {
        await rm(partial, { recursive: true, force: true });
      }
      return this.open(id) as ShelvedProblem;
    };
    const filling = this.#filling.get(id) ?? fill().finally(() => this.#filling.delete(id));
    this.#filling.set(id, filling);
    return await filling;
  }
}

/** `languages` are those that the judging machine has. `folder` is where the page finds the pictures. */
export async function pageOf(
  { id, name }: { readonly id: string; readonly name: string },
  { problem, directory }: OpenProblem,
  languages: readonly Language[],
  folder?: string,
): Promise<ProblemPage> {
  const allowed = languages.filter((language) => problem.languages?.includes(language) ?? true);
  return await renderPage(await problemTextOf({ id, label: "", name }, problem, directory), allowed, folder);
}

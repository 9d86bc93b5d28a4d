/**
 * Audits an archive's bundles. Each must be the one that the manifest or the log names, and decrypt to the promised
 * content.
 */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { appendFile, mkdir, rm } from "node:fs/promises";
import path from "node:path";
import type { PackReference } from "../../sandbox/index.ts";
import { openPack } from "../../sandbox/packs/using/index.ts";
import type { AuditedContest } from "../../sessions/index.ts";
import type { Manifest } from "../../protocol/model/index.ts";
import type { PackEntry } from "../../protocol/model/messages/manifest.ts";
import { letterText } from "../../protocol/model/swapped-problems.ts";
import { chunkLength, openIndex } from "../node/bundles/index.ts";
import { openSealed } from "../node/packing/index.ts";
import type { WantedBundle } from "./collect.ts";
import { Fault } from "./fault.ts";
import type { ContestSecrets } from "./secrets.ts";
import { publicTestsKeyOf, revisedKeyOf } from "../../protocol/model/secrecy.ts";
import { FILE_ERRORS, logRoutine } from "../../system/errors/index.ts";

export interface BundleAuditOptions {
  /** Where bundles are opened. */
  readonly directory: string;
  readonly manifest: Manifest;
  readonly contents: AuditedContest;
  readonly keys: ReadonlyMap<string, Uint8Array>;
  readonly secrets: ContestSecrets;
  readonly wanted: readonly WantedBundle[];
  readonly remark: (text: string) => void;
}

interface OpenBundle extends WantedBundle {
  readonly index: NonNullable<ReturnType<typeof openIndex>>;
  /** Its chunks so far. */
  readonly file: string;
  next: number;
}

export class BundleAudit {
  /** Bundles whose content was opened with its key. */
  opened = 0;
  seen = 0;
  readonly packs: PackReference[] = [];
  readonly #options: BundleAuditOptions;
  #bundle: OpenBundle | undefined;

  constructor(options: BundleAuditOptions) {
    this.#options = options;
  }

  /** The problem whose bundle is still incomplete. */
  get unfinished(): string | undefined {
    return this.#bundle && this.#nameOf(this.#bundle.problem);
  }

  #nameOf(problem = "no problem"): string {
    return letterText(this.#options.manifest.problems, problem);
  }

  async onBundle(payload: Uint8Array): Promise<void> {
    const wanted = this.#options.wanted[this.seen];
    const index = wanted === undefined ? undefined : openIndex(wanted.bundle, payload);
    if (wanted === undefined || index === undefined) {
      throw new Fault("bundle", `the bundle of ${this.#nameOf(wanted?.problem)} does not match the manifest`);
    }
    this.seen += 1;
    const file = path.join(
      this.#options.directory,
      wanted.pack === undefined ? "bundle" : `${wanted.pack.language}.pack`,
    );
    await mkdir(this.#options.directory, { recursive: true });
    await rm(file, { force: true });
    this.#bundle = { ...wanted, index, file, next: 0 };
  }

  async onChunk(payload: Uint8Array): Promise<void> {
    const bundle = this.#bundle;
    if (bundle === undefined) return;
    const expected = bundle.index.chunkHashes[bundle.next];
    const isRight =
      payload.length === chunkLength(bundle.index, bundle.next) &&
      createHash("sha256").update(payload).digest("hex") === expected;
    if (!isRight)
      throw new Fault("bundle", `chunk ${bundle.next} of the bundle of ${this.#nameOf(bundle.problem)} was changed`);
    bundle.next += 1;
    if (bundle.sealed || bundle.pack !== undefined) await appendFile(bundle.file, payload);
    if (bundle.next < bundle.index.chunkHashes.length) return;
    this.#bundle = undefined;
    if (bundle.sealed) await this.#open(bundle);
    if (bundle.pack !== undefined) this.#keepPack(bundle.pack, bundle.file);
  }

  #keepPack({ language, hash }: PackEntry, file: string): void {
    let found: string | undefined;
    try {
      found = openPack(file).hash;
    } catch (error) {
      // The organizer signed the bundle's hash, so the archive is right to hold it.
      logRoutine(FILE_ERRORS, "open an archive's language pack")(error);
    }
    if (found === hash) this.packs.push({ language, hash, path: file });
    else this.#options.remark(`the bundle of the ${language} pack is not the pack that the manifest names`);
  }

  async #open({ problem, revision, file, locked, kept, isStatementOnly }: OpenBundle): Promise<void> {
    const replaced = this.#options.contents.revisions.get(problem)?.[revision - 1];
    const first = this.#options.keys.get(problem);
    const statementKey =
      replaced?.key == null ? first : revisedKeyOf(this.#options.manifest, replaced.key, first, replaced.isEarly);
    const publicKey = kept === undefined ? statementKey : publicTestsKeyOf(this.#options.manifest, kept, first);
    const key = locked === undefined ? publicKey : this.#options.secrets.testsKey(problem, locked);
    if (key === undefined && locked !== undefined) return;
    if (key === undefined || key === null) {
      this.#options.remark(`the key of ${this.#nameOf(problem)} was not released: its bundle stays encrypted`);
      return;
    }
    const named = this.#options.manifest.problems.find(({ id }) => id === problem)?.package;
    const content = (locked ?? kept)?.content ?? (replaced === undefined ? named : replaced.package) ?? undefined;
    const judged = problemDirectory(this.#options.directory, problem, revision);
    const target = isStatementOnly === true ? `${judged}.statement` : judged;
    await mkdir(path.dirname(target), { recursive: true });
    try {
      await openSealed(createReadStream(file), key, target, content);
    } catch (error) {
      if (!isBundleError(error)) throw error;
      throw new Fault("bundle", `the bundle of ${this.#nameOf(problem)} cannot be decrypted: ${error.message}`);
    }
    this.opened += 1;
  }

  onEnd(): void {
    if (this.seen === 0 && this.#options.wanted.length > 0)
      this.#options.remark("the archive holds no bundles: no verdict can be re-executed");
    else if (this.seen === this.#options.wanted.findIndex(({ pack }) => pack !== undefined))
      this.#options.remark("the archive names its language packs, but does not include them");
    else if (this.seen < this.#options.wanted.length) {
      throw new Fault("bundle", `the bundle of ${this.#nameOf(this.#options.wanted[this.seen]?.problem)} is missing`);
    }
  }
}

/** The opened package of a problem, by the revision of its test data. */
export function problemDirectory(directory: string, problem: string, revision: number): string {
  return path.join(directory, "problems", `${problem}@${revision}`);
}

function isBundleError(error: unknown): error is Error {
  return error instanceof Error && String((error as { code?: unknown }).code).startsWith("DIKAST_BUNDLE_");
}

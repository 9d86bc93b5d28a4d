/** Compiles in a worker of its own, which outlives a stopped run. */
import { sha256 } from "@noble/hashes/sha2.js";
import type { CompileReply, CompileRequest, ToolchainManifest } from "../../sandbox/browser/index.ts";
import { toHex } from "../../protocol/model/bytes.ts";
import { ConfinedWorker } from "./confined-worker.ts";
import type { Toolchains } from "./toolchains.ts";

/** A checker, a few programs, and the builds that explain them. */
const CACHED_MAX = 12;
/** Beyond the request's own limit. The first compilation on a slow device also has to start the compiler. */
const GRACE_MS = 240_000;

export class Compiler {
  readonly #toolchains: Toolchains;
  /** In order of last use. */
  readonly #cache = new Map<string, CompileReply>();
  #worker: ConfinedWorker | undefined;
  /** Once a compiler has needed it, its worker stays that way. */
  #switchesStacks = false;
  #abandon: (() => void) | undefined;

  constructor(toolchains: Toolchains) {
    this.#toolchains = toolchains;
  }

  /** One request at a time. */
  async compile(manifest: ToolchainManifest, request: CompileRequest): Promise<CompileReply> {
    const pack = manifest.profile.packs?.[0];
    const sources = request.sources.map(({ name, bytes }) => [name, toHex(sha256(bytes))]);
    const key = JSON.stringify([request.language, pack?.hash, request.limits, sources]);
    const reply = this.#cache.get(key) ?? (await this.#compile(manifest, { ...request, pack }));
    this.#cache.delete(key);
    if (reply.type === "outcome") this.#cache.set(key, reply);
    for (const oldest of [...this.#cache.keys()].slice(0, -CACHED_MAX)) this.#cache.delete(oldest);
    return reply;
  }

  /** Ends the compilation that is under way, if any. */
  cancel(): void {
    if (this.#abandon !== undefined) this.close();
  }

  close(): void {
    this.#worker?.close();
    this.#worker = undefined;
    this.#abandon?.();
  }

  async #compile(manifest: ToolchainManifest, request: CompileRequest): Promise<CompileReply> {
    const [script, ...files] = manifest.files;
    if (this.#worker?.script !== script!.name) this.close();
    const worker = (this.#worker ??= new ConfinedWorker(this.#toolchains, script!.name));
    const reply = await new Promise<CompileReply | "too-deep">((resolve) => {
      const timer = setTimeout(() => end(failed("the compiler takes too long here")), request.limits.timeMs + GRACE_MS);
      const end = (result: CompileReply | "too-deep"): void => {
        clearTimeout(timer);
        if (this.#abandon === abandon) this.#abandon = undefined;
        if (this.#worker === worker && (result === "too-deep" || result.type === "failed")) this.close();
        resolve(result);
      };
      const abandon = (): void => end(failed("the compilation was stopped"));
      this.#abandon = abandon;
      worker.onMessage = (message) => {
        if (message.type === "compiled") end(message.reply);
        if (message.type === "too-deep") end("too-deep");
        if (message.type === "guard") end(failed(message.reason));
      };
      // Only clang prepares anything in the browser.
      const kept = async () => (request.pack === undefined ? await this.#toolchains.kept() : new Map<string, Blob>());
      worker.load(files, kept).then(
        () => worker.post({ type: "compile", request, switchesStacks: this.#switchesStacks }),
        (error: unknown) => end(failed(String(error))),
      );
    });
    if (reply !== "too-deep") return reply;
    this.#switchesStacks = true;
    return await this.#compile(manifest, request);
  }
}

const failed = (reason: string): CompileReply => ({ type: "failed", reason });

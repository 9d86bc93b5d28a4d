/**
 * A node's dealings with one of the organizer's machines. The sender keeps all its work and offers it to each machine,
 * so a lost reply, a restart or a standby that takes over loses nothing, and a repeated delivery changes nothing.
 */
import * as v from "valibot";
import { monotonicTime } from "../../../system/clock/index.ts";
import { logFailure, PeerError } from "../../../system/errors/index.ts";
import { jsonIn } from "../../../protocol/model/decoding.ts";
import { codec, type Hash, hashOf, type NodeId, type Signer } from "../../../protocol/model/index.ts";
import type { RunningNode } from "../../node/runtime/index.ts";
import { catalogSchema } from "./catalog.ts";
import { type Kind, MESSAGES, OFFERED_MAX, REPLY_BYTES_MAX, type ReplyOf, type RequestOf } from "./exchange.ts";
import type { PracticeHub } from "./hub.ts";
import type { Membership } from "./membership.ts";
import { attemptsOf, peopleWithPractice, storedWork } from "./work-store.ts";
import { type SignedWork, signWork } from "./work.ts";

/** Beyond this, a problem is downloaded only when the member opens it. */
const SHELF_BYTES_MAX = 2 * 1024 * 1024 * 1024;

export class Contact {
  /** When the machine was last asked for its catalog. */
  askedAtMs = Number.NEGATIVE_INFINITY;
  /** Undefined until the machine has said that this node's owner is a member. */
  membership: Membership | undefined;
  readonly #hub: PracticeHub;
  readonly #node: RunningNode;
  readonly #peer: NodeId;
  #catalogHash: Hash | null = null;
  /** The problems whose tests this machine gives out, and whether some may still be missing here. */
  #shared: readonly { readonly id: string; readonly version: string | null }[] = [];
  #lacksProblems = false;
  /** The submissions that the machine has, or will never take. */
  readonly #settled = new Set<string>();
  #relayedRevision = -1;

  constructor(hub: PracticeHub, node: RunningNode, peer: NodeId) {
    this.#hub = hub;
    this.#node = node;
    this.#peer = peer;
  }

  async readCatalog(): Promise<void> {
    this.askedAtMs = monotonicTime();
    const bytes = await this.#ask("catalog", this.#catalogHash);
    const organizer = this.#node.manifest()?.organizer;
    const catalog = bytes && jsonIn(new TextDecoder().decode(bytes));
    if (bytes === undefined || organizer === undefined || !v.is(catalogSchema, catalog)) return;
    const membership = this.#hub.membership(catalog.club.id);
    if (!(await membership.accept(catalog, [this.#peer, organizer]))) return;
    [this.membership, this.#catalogHash, this.#lacksProblems] = [membership, hashOf(bytes), true];
    this.#shared = catalog.problems.filter(({ version }) => version !== null);
  }

  /** Sends the owner's practice. Returns whether there was any to send. */
  async deliver(signer: Signer): Promise<boolean> {
    const { membership } = this;
    if (membership === undefined) return false;
    const own = new Map((await membership.submissions()).map((each) => [each.id as string, each]));
    const sign = async (id: string): Promise<SignedWork | undefined> => {
      const submission = own.get(id);
      return submission && signWork(signer, await membership.workOf(submission));
    };
    const before = this.#settled.size;
    await this.#send(null, [...own.keys()], sign);
    return this.#settled.size > before;
  }

  /** Passes on what this organizer's machine has received. The other one judges it for itself. */
  async relay(club: string): Promise<void> {
    const { root, coach } = this.#hub;
    const { revision } = coach.store;
    if (revision === this.#relayedRevision) return;
    let isComplete = true;
    for (const person of peopleWithPractice(root)) {
      const ids = attemptsOf(root, person).flatMap((each) => (each.club === club ? [each.id] : []));
      const read = async (id: string): Promise<SignedWork | undefined> => {
        const stored = storedWork(root, person, id);
        return await Promise.resolve(
          stored && { body: stored.body, signer: stored.signer, signature: stored.signature },
        );
      };
      const outcome = await this.#send(person, ids, read);
      if (outcome === "no-reply") return;
      isComplete &&= outcome === "done";
    }
    if (isComplete) this.#relayedRevision = revision;
  }

  /** Downloads the problems that have changed, the listed ones first, so that they are here when no one else is. */
  async downloadAll(signal: AbortSignal): Promise<void> {
    const { membership } = this;
    if (membership === undefined || !this.#lacksProblems) return;
    this.#lacksProblems = false;
    const missing = this.#shared.filter(({ id, version }) => membership.shelf.about(id)?.version !== version);
    let bytes = missing.length === 0 ? 0 : await membership.shelf.bytes();
    for (const { id } of missing) {
      if (signal.aborted || bytes > SHELF_BYTES_MAX) return;
      // A large problem may still be being packed. It must not keep the others back.
      if (!(await this.download(id).catch(logFailure("download a problem for practice", false))))
        this.#catalogHash = null;
      bytes += await membership.shelf.bytes(id);
    }
  }

  /** Returns false if the machine does not give the problem out. @throws if the download breaks off */
  async download(problem: string): Promise<boolean> {
    const first = this.membership && (await this.#ask("chunk", { problem, index: 0 }));
    if (first === undefined) return false;
    const next = async (index: number): Promise<Uint8Array> => {
      const chunk = await this.#ask("chunk", { problem, index });
      if (chunk?.version !== first.version) throw new PeerError("the download of a problem broke off");
      return chunk.bytes;
    };
    await this.membership?.shelf.fromChunks(problem, first, async function* () {
      for (let [index, bytes] = [1, first.bytes]; bytes.length > 0; bytes = await next(index++)) yield bytes;
    });
    return true;
  }

  async #send(
    person: string | null,
    ids: readonly string[],
    read: (id: string) => Promise<SignedWork | undefined>,
  ): Promise<"done" | "later" | "no-reply"> {
    const open = ids.filter((id) => !this.#settled.has(id)) as Hash[];
    for (let from = 0; from < open.length; from += OFFERED_MAX) {
      const offered = open.slice(from, from + OFFERED_MAX);
      const wanted = await this.#ask("offer", { person, ids: offered });
      if (wanted === undefined) return "no-reply";
      for (const id of offered) {
        const work = wanted.includes(id) ? await read(id) : undefined;
        const receipt = work === undefined ? "saved" : await this.#ask("work", { person, work });
        if (receipt === undefined) return "no-reply";
        if (receipt === "later") return receipt;
        this.#settled.add(id);
      }
    }
    return "done";
  }

  async #ask<K extends Kind>(kind: K, request: RequestOf<K>): Promise<ReplyOf<K> | undefined> {
    const shapes = MESSAGES[kind] as Readonly<Record<"request" | "reply", codec.Shape<unknown>>>;
    const body = codec.encode(shapes.request, request);
    const reply = await this.#node.organizing.practiceStream.ask(this.#peer, kind, body);
    return reply && (codec.decode(shapes.reply, reply, REPLY_BYTES_MAX) as ReplyOf<K> | undefined);
  }
}

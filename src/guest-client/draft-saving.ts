/** Saves a guest's drafts at one of the organizer's machines, whichever host the page uses. */
import { FETCH_ERRORS, logRoutine } from "../../system/errors/index.ts";
import { fromBase64 } from "../../protocol/model/base64.ts";
import type { NodeId } from "../../protocol/model/ids.ts";
import { Drafts } from "./drafts.ts";
import type { HostConnection } from "./host.ts";
import type { Hosts } from "./hosts.ts";
import { draftsIn, keeperFor, sendDrafts } from "./sending-drafts.ts";
import type { GuestStore } from "./store.ts";
import { NodeError, UNREACHABLE } from "./transport.ts";
import { undeliveredWork } from "./undelivered.ts";

/** `Guest` documents the methods. */
export class DraftSaver {
  readonly #hosts: Hosts;
  readonly #store: GuestStore;
  /** The machines that may read collected drafts. */
  #collectors: readonly NodeId[] = [];
  readonly #resets = { organizers: [] as readonly NodeId[], earlierSecrets: [] as readonly Uint8Array[] };
  /** Whether the drafts that waited for this connection have been sent, with no failed save or fetch since. */
  #hasSentDrafts = false;
  /** The session in which drafts are saved, for each session with a host. */
  readonly #draftHosts = new WeakMap<HostConnection, HostConnection>();

  constructor(hosts: Hosts, store: GuestStore) {
    this.#hosts = hosts;
    this.#store = store;
  }

  onConnection(connection: HostConnection): void {
    this.#collectors = connection.contest.manifest.registration.collectDrafts === true ? connection.readers() : [];
    this.#resets.organizers = connection.readers(true);
    this.#hasSentDrafts = false;
  }

  hasUndelivered(): boolean {
    const { submissions, drafts } = undeliveredWork(
      this.#store.memory,
      this.#store.contest ?? "",
      this.#store.key().signer.id,
    );
    // Someone who keeps typing always has a draft on its way.
    return submissions.length > 0 || (drafts.length > 0 && !this.#hasSentDrafts);
  }

  drafts(): Drafts {
    return new Drafts(
      this.#store.memory,
      this.#store.contest ?? "",
      this.#store.key(),
      () => this.#collectors,
      this.#resets,
    );
  }

  async fetchDrafts(): Promise<readonly string[]> {
    const { drafts, earlierSecrets = [] } = await this.#atDraftHost(async (host) => await host.ask("own-drafts", {}));
    this.#resets.earlierSecrets = earlierSecrets.flatMap((each) => this.#store.key().box.open(fromBase64(each)) ?? []);
    return drafts;
  }

  async sendDrafts(drafts: Drafts): Promise<boolean> {
    const [{ memory }, { prefix }] = [this.#store, drafts];
    if (drafts.isWaiting()) await this.#atDraftHost(async (host) => await sendDrafts(host, memory, prefix));
    this.#hasSentDrafts = true;
    return draftsIn(memory, prefix, "refused").length === 0;
  }

  /** A failure leaves the guest's own connection alone, because it may be another host that has failed. */
  async #atDraftHost<T>(request: (host: HostConnection) => Promise<T>): Promise<T> {
    const work = async (keeper: HostConnection): Promise<T> => {
      try {
        return await request(keeper);
      } catch (error) {
        // A busy host still answers the polls, and must not conclude from them that it has everything.
        this.#hasSentDrafts = false;
        throw error;
      }
    };
    // A page that is closing has lost its stream already, and has no time to open another session.
    const current = await this.#hosts.known();
    if (current.invitation.keepsDrafts === true)
      return await work(current).catch(async (error: unknown) => {
        logRoutine(FETCH_ERRORS, "reach the host that keeps the drafts")(error);
        return await this.#hosts.ask(work);
      });
    const host =
      this.#draftHosts.get(current) ??
      (await keeperFor(current, this.#store.hosts, this.#store.key(), this.#store.memory.device()));
    if (host === undefined) throw new NodeError(UNREACHABLE, "the organizer's host does not answer");
    this.#draftHosts.delete(current);
    const result = await work(host);
    this.#draftHosts.set(current, host);
    return result;
  }
}

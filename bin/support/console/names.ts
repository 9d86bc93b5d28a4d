/** Display names of nodes and problems. */
import { guestNameOf, type PeerView } from "../../../sessions/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { NodeNotice, RunningNode } from "../../../src/node/runtime/index.ts";
import { type NoticeNames, plainNames } from "../notices.ts";
import { titleAmong } from "../problem-names.ts";

export type ConsoleNode = Pick<RunningNode, "id" | "command" | "manifest" | "problems" | "status"> &
  Partial<Pick<RunningNode, "settings" | "organizing" | "state">>;

/** Sends one request to the node's state machine. Undefined if the node is overloaded. */
export async function askNode<T>(node: ConsoleNode, body: { readonly type: string }): Promise<T | undefined> {
  const { promise, resolve } = Promise.withResolvers<T | undefined>();
  const stop = node.command(body, (reply, final) => {
    if (final) resolve(reply as T);
  });
  if (stop === undefined) resolve(undefined);
  return await promise;
}

/** Names rarely change, so they are reloaded only when someone joins. */
const COMING: ReadonlySet<string> = new Set(["roster", "latecomer", "registered", "authority-passed"]);

export class NodeNames implements NoticeNames {
  readonly #node: ConsoleNode;
  readonly #names = new Map<NodeId, string>();

  constructor(node: ConsoleNode) {
    this.#node = node;
    void this.#read();
  }

  /** Must be called before the notice is formatted. */
  onNotice(notice: NodeNotice): void {
    const { type, node, displayName } = notice as Partial<Record<"node" | "displayName", string>> & NodeNotice;
    if (displayName !== undefined && node !== undefined) this.#names.set(node as NodeId, displayName);
    // The invite does not say which machine is the standby, so it has been called "sage" so far.
    const { to, standby } = notice as { readonly to?: NodeId; readonly standby?: boolean };
    if (to !== undefined && standby === true) this.#names.delete(to);
    if (COMING.has(type)) void this.#read();
  }

  node(id: NodeId): string {
    if (id === this.#node.id) return "you";
    return this.#node.organizing?.nameOf(id) ?? this.#guestName(id) ?? this.#names.get(id) ?? plainNames.node(id);
  }

  /** Guests are not peers, and no notice repeats their names after a restart. */
  #guestName(id: NodeId): string | undefined {
    const { organizing, state } = this.#node;
    return organizing?.isOrganizer === true && state !== undefined ? guestNameOf(state, id) : undefined;
  }

  problem(id: string): string {
    return titleAmong(this.#node.problems(), id);
  }

  /** The tests that a verdict on this problem is based on, as long as the final tests have not decided. */
  provisionalTests(problem: string): "samples" | "pretests" | undefined {
    const { secrecy } = this.#node.status();
    if (secrecy?.pretests.includes(problem) !== true) return undefined;
    return secrecy.samplesOnly === true ? "samples" : "pretests";
  }

  async #read(): Promise<void> {
    const reply = await askNode<{ readonly peers?: readonly PeerView[] }>(this.#node, { type: "peers" });
    for (const { peer, displayName } of reply?.peers ?? []) if (displayName !== "") this.#names.set(peer, displayName);
  }
}

/**
 * `/dikast/reader/1` asks a sage whether a peer may read a contest that not everyone may join. If the sage says yes, it
 * vouches for the peer.
 *
 * A node cannot always tell on its own. Without the token from the invite, it cannot check an observer's proof of that
 * token.
 */
import { monotonicTime } from "../../../system/clock/index.ts";
import { codec, type NodeId } from "../../../protocol/model/index.ts";
import type { Libp2pHost } from "../network/host.ts";
import { bestConnection } from "../network/paths.ts";
import { sendRequest, serveRequests } from "../network/requests.ts";

const PROTOCOL = { name: "/dikast/reader/1", request: codec.nodeId, requestBytesMax: 128, timeoutMs: 5_000 };
const ANSWER = { shape: codec.boolean, bytesMax: 8 };
/** The time between two questions about one peer. */
const PAUSE_MS = 30_000;
/** A peer that asks for blocks has the member list, so someone has let it in. It is asked about more often. */
const CATCHING_UP_PAUSE_MS = 1_000;
/** The most questions under way at once. Strangers must not be able to flood a sage through the members. */
const QUESTIONS_MAX = 2;

export class Vouching {
  readonly #host: Libp2pHost;
  readonly #sages: () => readonly NodeId[];
  /** The last question about each connected peer. */
  readonly #questions = new Map<NodeId, { readonly atMs: number; isVouchedFor: boolean }>();
  #underWay = 0;

  constructor(host: Libp2pHost, sages: () => readonly NodeId[]) {
    this.#host = host;
    this.#sages = sages;
  }

  /** Only a reader gets a yes, so that a stranger cannot find out who takes part. */
  async serve(isReader: (peer: NodeId) => boolean): Promise<void> {
    await serveRequests(this.#host, PROTOCOL, (peer, client) =>
      codec.encode(codec.boolean, isReader(client) && isReader(peer)),
    );
  }

  /** Whether a sage has said yes. If not, the sages are asked in the background, for the peer's next attempt. */
  check(peer: NodeId, isCatchingUp: boolean): boolean {
    if (this.isVouchedFor(peer)) return true;
    const last = this.#questions.get(peer);
    const isDue = last === undefined || monotonicTime() - last.atMs >= (isCatchingUp ? CATCHING_UP_PAUSE_MS : PAUSE_MS);
    if (isDue && this.#underWay < QUESTIONS_MAX && bestConnection(this.#host, peer) !== undefined) void this.#ask(peer);
    return false;
  }

  isVouchedFor(peer: NodeId): boolean {
    return this.#questions.get(peer)?.isVouchedFor === true;
  }

  forget(peer: NodeId): void {
    this.#questions.delete(peer);
  }

  async #ask(peer: NodeId): Promise<void> {
    const question = { atMs: monotonicTime(), isVouchedFor: false };
    this.#questions.set(peer, question);
    this.#underWay += 1;
    const connections = this.#sages().flatMap((sage) => bestConnection(this.#host, sage) ?? []);
    await Promise.all(
      connections.map(async (sage) => {
        if (await sendRequest(sage.newStream.bind(sage), PROTOCOL, peer, ANSWER)) question.isVouchedFor = true;
      }),
    );
    this.#underWay -= 1;
  }
}

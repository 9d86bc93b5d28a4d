/**
 * `/dikast/practice/1` carries a club's practice between a node and one of the organizer's machines, beside the log.
 * `src/classroom/practice/exchange.ts` has the messages, and decides who gets an answer.
 */
import { codec, type ContestId, type NodeId } from "../../../protocol/model/index.ts";
import { SUBMITTED_BYTES_MAX } from "../../../protocol/model/messages/evaluation.ts";
import type { Libp2pHost } from "../network/host.ts";
import { peerIdOf } from "../network/peer-ids.ts";
import { type RequestProtocol, sendRequest, serveRequests } from "../network/requests.ts";

/** The largest submission, with its signature and its file names. */
const BODY_BYTES_MAX = SUBMITTED_BYTES_MAX + 16 * 1024;
const body = codec.bytes(BODY_BYTES_MAX);
const request = codec.struct({ contest: codec.hash, kind: codec.text(20), body });

const PROTOCOL: RequestProtocol<codec.ShapeOf<typeof request>> = {
  name: "/dikast/practice/1",
  request,
  requestBytesMax: BODY_BYTES_MAX + 256,
  timeoutMs: 60_000,
  isBulk: () => true,
};

export class PracticeStream {
  readonly #host: Libp2pHost;
  readonly #contest: ContestId;

  constructor(host: Libp2pHost, contest: ContestId) {
    this.#host = host;
    this.#contest = contest;
  }

  async serve(
    answer: (peer: NodeId, kind: string, body: Uint8Array) => Promise<Uint8Array | undefined>,
  ): Promise<void> {
    await serveRequests(this.#host, PROTOCOL, async (asked, peer) => {
      const reply = asked.contest === this.#contest ? await answer(peer, asked.kind, asked.body) : undefined;
      return reply && codec.encode(body, reply);
    });
  }

  /** Undefined if the peer cannot be reached, or gives no answer. */
  async ask(peer: NodeId, kind: string, bytes: Uint8Array): Promise<Uint8Array | undefined> {
    const asked = { contest: this.#contest, kind, body: bytes };
    const reply = { shape: body, bytesMax: BODY_BYTES_MAX + 16 };
    return await sendRequest((...args) => this.#host.dialProtocol(peerIdOf(peer), ...args), PROTOCOL, asked, reply);
  }
}

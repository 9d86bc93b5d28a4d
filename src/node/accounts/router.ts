/**
 * `/dikast/account/1`: takes a browser's request about an account, such as a registration or a password reset, to the
 * first of the organizer's machines that is running. The request is a `box`: it is encrypted, and other nodes only pass
 * it on.
 *
 * The organizer's machines keep accounts in a shared map, whose copies can be seconds apart. So if each decided for
 * itself, a mailed link would work once on every one of them.
 */
import type { Connection, Stream } from "@libp2p/interface";
import { timeoutSignal } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS, PeerError } from "../../../system/errors/index.ts";
import { codec, type ContestId, type NodeId } from "../../../protocol/model/index.ts";
import { ACCOUNT_REPLY_BYTES_MAX, ACCOUNT_REQUEST_BYTES_MAX } from "../../../protocol/model/account.ts";
import { framesOf } from "../network/frames.ts";
import type { Libp2pHost } from "../network/host.ts";
import { peerIdOf } from "../network/peer-ids.ts";

const PROTOCOL = "/dikast/account/1";
const DIAL_MS = 2_000;
/** A new login waits for the log for up to three seconds. */
const ANSWER_MS = 10_000;
const FRAME_BYTES_MAX = ACCOUNT_REPLY_BYTES_MAX + 512;
const STREAMS_MAX = 128;
/** Anyone can make up a node and the addresses of its visitors, so all such nodes count as one client. */
const OTHER_NODES = "other nodes";

const question = codec.struct({
  contest: codec.hash,
  client: codec.text(100),
  box: codec.bytes(ACCOUNT_REQUEST_BYTES_MAX),
});
const answerShape = codec.nullable(codec.bytes(ACCOUNT_REPLY_BYTES_MAX + 64));

export interface RouterOptions {
  readonly contest: ContestId;
  readonly self: NodeId;
  readonly host: Libp2pHost;
  /** In the same order on every machine. */
  readonly organizers: () => readonly NodeId[];
  /** Handles the request on this machine, and returns the encrypted reply. Null if the box cannot be read. */
  readonly decide: (box: Uint8Array, client: string) => Promise<Uint8Array | null>;
}

export class AccountRouter {
  readonly #options: RouterOptions;

  constructor(options: RouterOptions) {
    this.#options = options;
  }

  async serve(): Promise<void> {
    const limits = { maxInboundStreams: STREAMS_MAX, maxOutboundStreams: STREAMS_MAX, runOnLimitedConnection: true };
    await this.#options.host.handle(
      PROTOCOL,
      async (stream, connection) => await this.#answer(stream, connection),
      limits,
    );
  }

  /** `client` is the browser's network address. Returns the encrypted reply, or null if there is none. */
  async ask(box: Uint8Array, client: string): Promise<Uint8Array | null> {
    const { self, host, contest, organizers, decide } = this.#options;
    for (const organizer of organizers()) {
      if (organizer === self) return await decide(box, client);
      if (host.getConnections(peerIdOf(organizer)).length === 0) continue;
      const stream = await host
        .dialProtocol(peerIdOf(organizer), PROTOCOL, { signal: timeoutSignal(DIAL_MS), runOnLimitedConnection: true })
        .catch(logRoutine(NETWORK_ERRORS, "ask an organizer's machine about an account"));
      if (stream === undefined) continue;

      // The machine may have acted even if its answer is lost, so no other one is asked from here on.
      try {
        const [frames, signal] = [framesOf(stream, { maxDataLength: FRAME_BYTES_MAX }), timeoutSignal(ANSWER_MS)];
        await frames.write(codec.encode(question, { contest, client, box }), { signal });
        return codec.decode(answerShape, (await frames.read({ signal })).subarray(), FRAME_BYTES_MAX) ?? null;
      } catch (error) {
        logRoutine(NETWORK_ERRORS, "read an organizer's answer about an account")(error);
        return null;
      } finally {
        stream.abort(new Error("done"));
      }
    }
    return null;
  }

  /** Decides what another of the organizer's machines has sent, and routes what any other node has sent. */
  async #answer(stream: Stream, { remotePeer }: Connection): Promise<void> {
    const { contest, self, organizers, decide } = this.#options;
    try {
      const [frames, signal] = [framesOf(stream, { maxDataLength: FRAME_BYTES_MAX }), timeoutSignal(ANSWER_MS)];
      const request = codec.decode(question, (await frames.read({ signal })).subarray(), FRAME_BYTES_MAX);
      if (request?.contest !== contest || !organizers().includes(self)) throw new PeerError("not for this node");
      const isFromOrganizer = organizers().some((id) => remotePeer.equals(peerIdOf(id)));
      const answer = isFromOrganizer
        ? await decide(request.box, request.client)
        : await this.ask(request.box, OTHER_NODES);
      await frames.write(codec.encode(answerShape, answer), { signal });
      await stream.close({ signal });
    } catch (error) {
      stream.abort(error as Error);
    }
  }
}

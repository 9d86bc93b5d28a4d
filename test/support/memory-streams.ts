/** As much of libp2p's streams and connections as framed protocols use, in memory and without timers. */
import { signerNamed } from "./signers.ts";

class MemoryStream extends EventTarget {
  log = Object.assign(() => {}, { error() {} });
  status = "open";

  get isAborted() {
    return this.status === "aborted";
  }

  push() {}
  async close() {}

  send(data) {
    queueMicrotask(() => this.other.dispatchEvent(Object.assign(new Event("message"), { data })));
    return true;
  }

  abort(error) {
    if (this.isAborted) return;
    this.status = this.other.status = "aborted";
    for (const end of [this, this.other]) end.dispatchEvent(Object.assign(new Event("close"), { error }));
  }
}

/** A connection to the named peer, whose end of each new stream goes to `serve`. */
export function connectionTo(name, serve, { relay, address = "127.0.0.1" } = {}) {
  const { id } = signerNamed(name);
  const through = relay === undefined ? "" : `/p2p/${signerNamed(relay).id}/p2p-circuit`;
  const streams = [];
  return {
    id,
    streams,
    remotePeer: id,
    status: "open",
    remoteAddr: `/ip4/${address}/tcp/1${through}/p2p/${id}`,
    async newStream(protocol, { runOnLimitedConnection }) {
      if (relay !== undefined && !runOnLimitedConnection) throw new Error("the connection is limited");
      const [near, far] = [new MemoryStream(), new MemoryStream()];
      [near.other, far.other] = [far, near];
      streams.push(near);
      void serve(far, protocol);
      return near;
    },
  };
}

export function hostWith(connections) {
  return { getConnections: (peer) => connections.filter(({ id }) => peer === undefined || id === peer.toString()) };
}

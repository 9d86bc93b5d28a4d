/** Keeps a node away from all other machines, whatever it makes of a value. */
import { createSocket } from "node:dgram";
import dns from "node:dns";
import { once } from "node:events";
import { createServer } from "node:http";
import { Socket } from "node:net";

/**
 * Returns the port of a server that answers 404, which is the only place that the values under test name. If a node
 * makes another host out of one, that connection fails without leaving the process.
 */
export async function confineToLoopback(t) {
  const connect = Reflect.get(Socket.prototype, "connect");
  t.mock.method(Socket.prototype, "connect", function (...given) {
    const { host, path: socketFile } = [given[0]].flat()[0];
    if (socketFile || host === "127.0.0.1") return connect.apply(this, given);
    process.nextTick(() => this.destroy(unreachable()));
    return this;
  });
  const lookup = dns.lookup;
  t.mock.method(dns, "lookup", (host, ...rest) =>
    host === "127.0.0.1" ? lookup(host, ...rest) : rest.at(-1)(unreachable()),
  );
  const server = createServer((_, response) => response.writeHead(404).end());
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close().closeAllConnections());
  // STUN uses the same port for UDP.
  const { port } = server.address();
  const datagrams = createSocket("udp4");
  await once(datagrams.bind(port, "127.0.0.1"), "listening");
  t.after(() => datagrams.close());
  return port;
}

function unreachable() {
  return Object.assign(new Error("this test stays on loopback"), { code: "ENETUNREACH" });
}

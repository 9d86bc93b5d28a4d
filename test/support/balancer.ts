/** A load balancer without affinity: each request goes to the next machine, or to the one after it if that refuses. */
import { once } from "node:events";
import { createServer, request } from "node:http";
import { buffer } from "node:stream/consumers";

/** Put the machines' ports into `ports`. `log` has the port, the path and the status of each request. */
export async function balancer(clientAddress = "203.0.113.7") {
  const ports = [];
  const log = [];
  let turn = 0;

  async function pass(incoming, outgoing) {
    const body = await buffer(incoming).catch(() => Buffer.alloc(0));
    const headers = { ...incoming.headers, "x-forwarded-for": clientAddress };
    const first = turn++;
    const attempt = (retries) => {
      const port = ports[(first + retries) % ports.length];
      const options = { host: "127.0.0.1", port, method: incoming.method, path: incoming.url, headers, agent: false };
      const sent = request(options, (answer) => {
        log.push({ port, path: incoming.url.split("?")[0], status: answer.statusCode });
        outgoing.writeHead(answer.statusCode, answer.headers);
        answer.on("error", () => outgoing.destroy()).pipe(outgoing);
      });
      sent.on("error", ({ code }) => {
        if (code === "ECONNREFUSED" && retries + 1 < ports.length) attempt(retries + 1);
        else if (outgoing.headersSent) outgoing.destroy();
        else outgoing.writeHead(502).end();
      });
      outgoing.on("close", () => sent.destroy());
      sent.end(body);
    };
    attempt(0);
  }

  const server = createServer((incoming, outgoing) => void pass(incoming, outgoing));
  server.on("upgrade", (_request, socket) => socket.destroy());
  await once(server.listen(0, "127.0.0.1"), "listening");

  return {
    url: `http://127.0.0.1:${server.address().port}`,
    ports,
    log,
    async [Symbol.asyncDispose]() {
      server.close();
      server.closeAllConnections();
    },
  };
}

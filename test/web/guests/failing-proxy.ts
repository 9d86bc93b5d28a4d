/** An HTTP proxy for a browser that fails chosen requests. Playwright's routes would switch the browser's cache off. */
import { once } from "node:events";
import { createServer, request as httpRequest } from "node:http";

/** Each takes the browser's response, and a function that passes the request on. */
export const FAILURES = {
  "an error page": (response) => response.writeHead(503, { "content-type": "text/html" }).end("<h1>Unavailable</h1>"),
  "an error in JSON": (response) => response.writeHead(500, { "content-type": "application/json" }).end("{}"),
  "a reply that is cut off": (response, forward) =>
    forward((reply) => {
      response.writeHead(reply.statusCode, reply.headers).write(" ", () => response.destroy());
      reply.destroy();
    }),
};

/** It reaches only the port of `address`, on loopback. `failureOf` gets each request's path. */
export async function pageBehindProxy(t, browser, address, failureOf) {
  const { port } = new URL(address);
  const server = createServer((request, response) => {
    const url = new URL(request.url);
    if (url.port !== port) return void response.destroy();
    const { method, headers } = request;
    const forward = (onReply) => {
      const target = { host: "127.0.0.1", port, path: url.pathname + url.search, method, headers, agent: false };
      const passed = httpRequest(target, onReply).on("error", () => response.destroy());
      response.on("close", () => passed.destroy());
      request.pipe(passed);
    };
    const failure = headers.accept?.includes("text/html")
      ? undefined
      : failureOf(url.pathname.replace(/^\/c\/\w+/, ""));
    if (failure) failure(response, forward);
    else forward((reply) => reply.pipe(response.writeHead(reply.statusCode, reply.headers)));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const proxy = { server: `http://127.0.0.1:${server.address().port}`, bypass: "<-loopback>" };
  const context = await browser.newContext({ proxy, reducedMotion: "reduce" });
  context.setDefaultTimeout(60_000);
  t.after(async () => {
    await context.close();
    server.close();
    server.closeAllConnections();
  });
  return await context.newPage();
}

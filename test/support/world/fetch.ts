/**
 * `fetch` over `node:http`, with a connection for each request. Node's own keeps one pool of connections and one timer
 * for the whole process, so one machine's requests would travel on another's line, and end with its process.
 */
import { request } from "node:http";
import { connect } from "node:net";
import { pipeline } from "node:stream";
import { connect as secure } from "node:tls";
import { createGunzip } from "node:zlib";

const WITHOUT_BODY = new Set([204, 205, 304]);
const REDIRECTS = new Set([301, 302, 303, 307, 308]);

export async function fetchOverHttp(address, options = {}) {
  const { method = "GET", signal, redirect = "follow", ignoresCertificate = false } = options;
  const url = new URL(address);
  const isPlain = options.body == null || typeof options.body === "string";
  // A form's type names the boundary between its parts.
  const encoded = isPlain ? undefined : new Response(options.body);
  const body = isPlain ? (options.body ?? undefined) : Buffer.from(await encoded.arrayBuffer());
  const headers = Object.fromEntries([
    ["accept-encoding", "gzip"],
    ...(encoded?.headers ?? []),
    ...new Headers(options.headers),
  ]);
  signal?.throwIfAborted();

  const { promise, resolve, reject } = Promise.withResolvers();
  const host = url.hostname.replace(/^\[|\]$/g, "");
  const createConnection = () => {
    const socket = connect(Number(url.port), host);
    return url.protocol === "https:" ? secure({ socket, host, rejectUnauthorized: !ignoresCertificate }) : socket;
  };
  const asking = request(url, { protocol: "http:", method, headers, createConnection }, resolve);
  let stream = asking;
  const abort = () => stream.destroy(signal.reason);
  signal?.addEventListener("abort", abort, { once: true });
  asking.on("close", () => signal?.removeEventListener("abort", abort));
  asking.on("error", (cause) => reject(signal?.aborted ? signal.reason : new TypeError("fetch failed", { cause })));
  asking.end(body);

  const reply = (stream = await promise);
  const status = reply.statusCode;
  if (redirect === "follow" && REDIRECTS.has(status)) {
    reply.destroy();
    const next = status >= 307 ? options : { ...options, method: "GET", body: undefined };
    return await fetchOverHttp(new URL(reply.headers.location, url), next);
  }
  const isEmpty = WITHOUT_BODY.has(status) || method === "HEAD";
  if (isEmpty) reply.resume();
  else if (reply.headers["content-encoding"] === "gzip") stream = pipeline(reply, createGunzip(), () => {});
  const received = Object.entries(reply.headersDistinct).flatMap(([name, all]) => all.map((value) => [name, value]));
  const response = new Response(isEmpty ? null : bodyOf(stream, signal), { status, headers: received });
  return Object.defineProperty(response, "url", { value: url.href });
}

function bodyOf(stream, signal) {
  const chunks = stream.on("error", () => {})[Symbol.asyncIterator]();
  return new ReadableStream({
    async pull(controller) {
      const { done, value } = await chunks.next().catch((cause) => {
        throw signal?.aborted ? signal.reason : new TypeError("terminated", { cause });
      });
      if (done) controller.close();
      else controller.enqueue(new Uint8Array(value));
    },
    cancel: () => void stream.destroy(),
  });
}

/** The ways by which a visitor reaches a guests' server, without sockets, so that any address can be the client's. */
import { request as sendRequest } from "node:http";
import { duplexPair } from "node:stream";
import { gunzipSync } from "node:zlib";
import { frameIn, frameOf, headFrame } from "../../protocol/model/channel-frames.ts";
import { ChannelRequests, GuestServer } from "../../src/servers/guests/index.ts";
import { GUEST_LIMITS } from "../../src/servers/guests/limits.ts";

export const LAPTOP = "192.168.1.7";
export const TUNNEL = "https://round.example.org";
const VISITOR = "203.0.113.50";

/** What the server sees of each. */
export const WAYS = {
  room: { peer: "192.168.1.50", own: LAPTOP, headers: { host: `${LAPTOP}:8080` } },
  tunnel: { peer: "127.0.0.1", own: "127.0.0.1", headers: { host: "round.example.org", "x-forwarded-for": VISITOR } },
  "forwarded port": { peer: VISITOR, own: LAPTOP, headers: { host: "198.51.100.7:8080" } },
};

const RATES = Object.keys(GUEST_LIMITS).filter((name) => GUEST_LIMITS[name].burst !== undefined);
export const NO_RATE_LIMITS = Object.fromEntries(RATES.map((name) => [name, { burst: 1e6, perSecond: 1e6 }]));

/** A server that listens on no port. */
export function unboundServer(t, options = {}) {
  const files = { directory: "", script: "main.js", imports: [], styles: [], files: [] };
  const server = new GuestServer({ port: 0, client: { files: async () => files }, ...options });
  t.after(async () => await server.close());
  return server;
}

/** A stream never ends, so it is read until it has this event. */
const isComplete = (text, lastEvent) => lastEvent !== undefined && text.includes(`"type":"${lastEvent}"`);

function replyOf(status, text, headers = {}) {
  return {
    status,
    headers,
    text,
    get json() {
      return JSON.parse(text);
    },
  };
}

/** Returns a function that sends one request. Without a `body`, its method is GET. */
export function overHttp(server, { peer, own, headers: ofWay }) {
  return async (path, { body, session = "", lastEvent, headers: more } = {}) => {
    const [near, far] = duplexPair();
    near.on("close", () => far.destroy());
    far.on("close", () => near.push(null));
    server.accept(
      Object.assign(far, { remoteAddress: peer, localAddress: own, localPort: 8080, setTimeout: () => far }),
    );
    const headers = { ...ofWay, "x-dikast": session, ...more };
    const method = body === undefined ? "GET" : "POST";
    const request = sendRequest({ method, path, headers, createConnection: () => near });
    const { promise, resolve, reject } = Promise.withResolvers();
    request.on("error", reject).on("upgrade", () => resolve(replyOf(101, "")));
    request.on("response", (response) => {
      let text = "";
      const finish = () => resolve(replyOf(response.statusCode, text, response.headers));
      response.on("data", (chunk) => isComplete((text += chunk.toString("latin1")), lastEvent) && finish());
      response.on("end", finish).on("error", reject);
    });
    request.end(body && JSON.stringify(body));
    return await promise.finally(() => near.destroy());
  };
}

/** The same over a browser's second path. A channel that closes has the status 0. */
export function overChannel(server, isFullHost) {
  return async (path, { body, session = "", lastEvent } = {}) => {
    const { promise, resolve } = Promise.withResolvers();
    const chunks = [];
    let head;
    const text = () => (head.isGzipped ? gunzipSync(Buffer.concat(chunks)) : Buffer.concat(chunks)).toString("latin1");
    const write = (bytes) => {
      const { type, payload } = frameIn(bytes);
      if (type === "head") head = JSON.parse(Buffer.from(payload).toString());
      if (type === "data") chunks.push(payload);
      if (type === "end" || (lastEvent && isComplete(text(), lastEvent))) resolve(replyOf(head.status, text()));
      return true;
    };
    const channel = { write, close: () => resolve(replyOf(0, "")), host: VISITOR, port: 1 };
    const requests = new ChannelRequests(
      channel,
      (connection) => server.accept(connection),
      () => isFullHost,
    );
    const sent = Buffer.from(body === undefined ? "" : JSON.stringify(body));
    requests.onData(headFrame(1, { method: body === undefined ? "GET" : "POST", path, session, length: sent.length }));
    if (sent.length > 0) requests.onData(frameOf("data", 1, sent));
    requests.onData(frameOf("end", 1));
    return await promise.finally(() => requests.onTransportClosed());
  };
}

/** Clients that disconnect midway, send nothing, or send too much. */
import assert from "node:assert/strict";
import { request } from "node:http";
import { connect } from "node:net";
import { test } from "node:test";
import { once } from "node:events";
import { setImmediate } from "node:timers/promises";
import { eventually } from "../../../support/eventually.ts";
import { hashIdOf } from "../../../../src/clics/index.ts";
import { READERS_MAX } from "../../../../src/servers/integrations/contest-api/feeds.ts";
import { TokenBook } from "../../../../src/servers/integrations/index.ts";
import { eventful } from "../../../support/eventful-contest.ts";
import { basic, served } from "./rig.ts";
import { ID, TestService } from "./test-service.ts";

test("tools: feed clients that disconnect during authentication: they are not counted", async (t) => {
  const maker = eventful("icpc");
  const disconnected = Promise.withResolvers<void>();
  let lookups = 0;
  class HeldBook extends TokenBook {
    override async find(...args: Parameters<TokenBook["find"]>): ReturnType<TokenBook["find"]> {
      lookups += 1;
      await disconnected.promise;
      return await super.find(...args).finally(() => (lookups -= 1));
    }
  }
  const { server, tokenFor } = await served(t, maker, "admin", { book: HeldBook });
  const headers = basic(await tokenFor(["contest"]));
  const { port } = new URL(server.url);
  const feed = `/api/contests/${hashIdOf(maker.audit.ledger.basis.contest)}/event-feed`;
  const text = `GET ${feed} HTTP/1.1\r\nHost: localhost\r\nAuthorization: ${headers["authorization"]}\r\n\r\n`;
  const sockets = Array.from({ length: READERS_MAX }, () => connect(Number(port), "127.0.0.1").resume());
  for (const socket of sockets) socket.write(text);
  await eventually("every token is being looked up", () => lookups === READERS_MAX);
  // The client sees `close` only after the server has closed its side too.
  await Promise.all(sockets.map(async (socket) => await once(socket.end(), "close")));
  disconnected.resolve();
  await eventually("the lookups have finished", () => lookups === 0);
  const left = new AbortController();
  const { status } = await fetch(server.url + feed.slice(1), { headers, signal: left.signal });
  left.abort();
  assert.equal(status, 200);
});

test("tools: a connection that sends nothing: it ends after the configured timeout, not the default", async (t) => {
  const open = async (options: { readonly headersMs?: number }): Promise<string> => {
    const { server } = await served(t, eventful("icpc"), "public", options);
    const socket = connect(Number(new URL(server.url).port), "127.0.0.1").resume();
    t.after(() => socket.destroy());
    await new Promise((resolve) => socket.write("GET / HTTP/1.1\r\n", resolve));
    await once(socket, "close");
    return options.headersMs === undefined ? "default" : "configured";
  };
  // The default server starts first, so it would win if the option were ignored.
  const byDefault = open({});
  await setImmediate();
  assert.equal(await Promise.race([byDefault, open({ headersMs: 50 })]), "configured");
});

/** Sends the body in chunks, so that its length is not announced. */
async function post(url: string, headers: Readonly<Record<string, string>>, pieces: number): Promise<unknown> {
  const { promise, resolve, reject } = Promise.withResolvers<unknown>();
  const asking = request(url, { method: "POST", headers }, (answer) => {
    answer.resume().on("end", () => resolve(answer.statusCode));
  });
  asking.on("error", reject);
  for (let piece = 0; piece < pieces; piece += 1) {
    await new Promise((written) => asking.write(Buffer.alloc(512 * 1024, " "), written));
  }
  asking.end();
  return await promise;
}

test("tools: a request that turns out too large: it gets 413 while it is still being sent", async (t) => {
  const maker = eventful("icpc");
  const { server, tokenFor } = await served(t, maker, "public", { service: new TestService(maker) });
  const headers = { authorization: `Bearer ${await tokenFor(["submit"])}`, "content-type": "application/json" };
  for (let round = 0; round < 8; round += 1)
    assert.equal(await post(`${server.url}rest/submissions`, headers, 12), 413);
});

test("tools: an aborted request is not a failure of the node; HEAD of a stream ends at once", async (t) => {
  const maker = eventful("icpc");
  const { server, tokenFor } = await served(t, maker, "public", { service: new TestService(maker) });
  const headers = {
    authorization: `Bearer ${await tokenFor(["read", "submit"])}`,
    "content-type": "application/json",
  };
  const url = `${server.url}rest/submissions`;
  const broken = request(url, { method: "POST", headers: { ...headers, expect: "100-continue" } }).on(
    "error",
    () => undefined,
  );
  await once(broken, "continue");
  await new Promise((resolve) => broken.write("{", resolve));
  broken.destroy();
  const head = await fetch(`${url}/${ID}/events`, { method: "HEAD", headers });
  assert.equal(head.status, 200);
});

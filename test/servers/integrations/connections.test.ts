/** Askers that leave in the middle, say nothing, or say too much. */
import assert from "node:assert/strict";
import { request } from "node:http";
import { connect } from "node:net";
import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";
import { hashIdOf } from "../../../src/clics/index.ts";
import { READERS_MAX } from "../../../src/servers/integrations/contest-api/feeds.ts";
import { TokenBook } from "../../../src/servers/integrations/index.ts";
import { eventful } from "../../support/eventful-contest.ts";
import { basic, served } from "./rig.ts";
import { ID, TestService } from "./test-service.ts";

/** On a machine with much to do. */
class SlowBook extends TokenBook {
  override async find(...asked: Parameters<TokenBook["find"]>): ReturnType<TokenBook["find"]> {
    await delay(50);
    return await super.find(...asked);
  }
}

test("tools: readers that leave while their token is looked up: their places are free for others", async (t) => {
  const maker = eventful("icpc");
  const { server, tokenFor } = await served(t, maker, "admin", { book: SlowBook });
  const headers = basic(await tokenFor(["contest"]));
  const { port } = new URL(server.url);
  const feed = `/api/contests/${hashIdOf(maker.audit.ledger.basis.contest)}/event-feed`;
  const leave = async (): Promise<void> => {
    const { promise, resolve } = Promise.withResolvers<void>();
    const socket = connect(Number(port), "127.0.0.1");
    socket.on("close", () => resolve());
    const text = `GET ${feed} HTTP/1.1\r\nHost: localhost\r\nAuthorization: ${headers["authorization"]}\r\n\r\n`;
    socket.write(text, () => socket.destroy());
    await promise;
  };
  await Promise.all(Array.from({ length: READERS_MAX }, leave));
  await delay(200);
  const left = new AbortController();
  const { status } = await fetch(server.url + feed.slice(1), { headers, signal: left.signal });
  left.abort();
  assert.equal(status, 200);
});

test("tools: connections that say nothing end soon", async (t) => {
  const { server } = await served(t, eventful("icpc"), "public", { headersMs: 200 });
  const { promise, resolve } = Promise.withResolvers<void>();
  const socket = connect(Number(new URL(server.url).port), "127.0.0.1", () => socket.write("GET / HTTP/1.1\r\n"));
  socket.resume().on("close", () => resolve());
  const began = performance.now();
  await promise;
  assert.ok(performance.now() - began < 10_000);
});

/** In pieces, so that its length is not told. */
async function post(url: string, headers: Readonly<Record<string, string>>, pieces: number): Promise<unknown> {
  const { promise, resolve, reject } = Promise.withResolvers<unknown>();
  const asking = request(url, { method: "POST", headers }, (answer) => {
    answer.resume().on("end", () => resolve(answer.statusCode));
  });
  asking.on("error", reject);
  for (let piece = 0; piece < pieces; piece += 1) {
    asking.write(Buffer.alloc(512 * 1024, " "));
    await delay(2);
  }
  asking.end();
  return await promise;
}

test("tools: a request that turns out too large: each one is told so, while it is still being sent", async (t) => {
  const maker = eventful("icpc");
  const { server, tokenFor } = await served(t, maker, "public", { service: new TestService(maker) });
  const headers = { authorization: `Bearer ${await tokenFor(["submit"])}`, "content-type": "application/json" };
  for (let round = 0; round < 8; round += 1)
    assert.equal(await post(`${server.url}rest/submissions`, headers, 12), 413);
});

test("tools: a request that breaks off is no failure of the node; HEAD of a stream ends at once", async (t) => {
  const maker = eventful("icpc");
  const { server, tokenFor } = await served(t, maker, "public", { service: new TestService(maker) });
  const headers = {
    authorization: `Bearer ${await tokenFor(["read", "submit"])}`,
    "content-type": "application/json",
  };
  const url = `${server.url}rest/submissions`;
  const broken = request(url, { method: "POST", headers }).on("error", () => undefined);
  broken.write("{");
  await delay(50);
  broken.destroy();
  const head = await fetch(`${url}/${ID}/events`, { method: "HEAD", headers });
  assert.equal(head.status, 200);
});

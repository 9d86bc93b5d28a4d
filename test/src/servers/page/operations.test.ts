/** Operations and events over HTTP, as the page uses them. */
import assert from "node:assert/strict";
import { type IncomingMessage, request } from "node:http";
import { test } from "node:test";
import { pageKeyOf } from "../../../../src/servers/page/index.ts";
import { eventually } from "../../../support/eventually.ts";
import { type Rig, rig } from "./rig.ts";

/** Opens a streaming response. */
async function open(
  { server, cookie, token }: Rig,
  method: string,
  path: string,
): Promise<{ response: IncomingMessage; text: () => string }> {
  const { promise, resolve, reject } = Promise.withResolvers<IncomingMessage>();
  const origin = `http://127.0.0.1:${server.port}`;
  const headers = { cookie, origin, "sec-fetch-site": "same-origin", "x-dikast": pageKeyOf(token) };
  const asking = request({ host: "127.0.0.1", port: server.port, method, path, headers, agent: false }, resolve);
  asking.on("error", reject);
  asking.end(method === "POST" ? "{}" : undefined);
  const response = await promise;
  let text = "";
  response.setEncoding("utf8").on("data", (part: string) => (text += part));
  response.on("error", () => undefined);
  return { response, text: () => text };
}

test("page: an operation with progress: lines as they come, the reply last", async (t) => {
  const page = await rig(t);
  const opening = open(page, "POST", "/node/waits");
  await eventually("asked", () => page.asked.length === 1);
  const [asked] = page.asked;
  asked?.emit({ type: "one", bytes: new Uint8Array([1, 2]) });
  const { response, text } = await opening;
  assert.match(String(response.headers["content-type"]), /^application\/x-ndjson/);
  await eventually("the first line", () => text() === '{"type":"one","bytes":"AQI="}\n');
  asked?.reply({ type: "done" });
  await eventually("the reply", () => response.complete);
  assert.ok(text().endsWith('{"type":"done"}\n'));
});

test("page: leaving an operation ends what the node does for it", async (t) => {
  const page = await rig(t);
  const opening = open(page, "POST", "/node/waits");
  await eventually("asked", () => page.asked.length === 1);
  page.asked[0]?.emit({ type: "one" });
  const { response } = await opening;
  assert.equal(page.asked[0]?.signal.aborted, false);
  response.destroy();
  await eventually("aborted", () => page.asked[0]?.signal.aborted === true);
});

test("page: faults: a status and a stable code", async (t) => {
  const failing = Object.assign(new Error("the contest has not begun"), { code: "DIKAST_NOT_JOINED" });
  const backend = {
    call: async (operation: string) => {
      throw operation === "bug" ? new Error("a bug") : failing;
    },
    listen: () => () => undefined,
    file: async () => undefined,
  };
  const { send } = await rig(t, { backend });
  const refused = await send("POST", "/node/submit");
  const error = { code: "DIKAST_NOT_JOINED", message: "the contest has not begun" };
  assert.deepEqual([refused.status, JSON.parse(refused.body)], [400, { error }]);
  assert.equal((await send("POST", "/node/bug")).status, 500);
});

test("page: events: hello first, then what happens; a new backend says hello to open pages; the 17th page waits", async (t) => {
  const page = await rig(t);
  const streams = [];
  for (let count = 0; count < 16; count += 1) streams.push(await open(page, "GET", "/node/events"));
  const [first] = streams;
  assert.ok(first !== undefined);
  assert.equal(first.response.headers["content-type"], "text/event-stream; charset=utf-8");
  await eventually("hello", () => first.text().includes('data: {"type":"hello"'));
  assert.equal((await page.send("GET", "/node/events")).status, 503);
  for (const listener of page.listeners) listener({ type: "changed", what: ["problems"] });
  await eventually("told", () => first.text().includes('data: {"type":"changed","what":["problems"]}\n\n'));
  page.server.setBackend({
    call: async () => undefined,
    listen: (listener) => {
      listener({ type: "hello", state: "contest", node: null, version: "2", at: 2 });
      return () => undefined;
    },
    file: async () => undefined,
  });
  await eventually("the new one", () => first.text().includes('"version":"2"'));
  assert.equal(page.listeners.size, 0);
  first.response.destroy();
  await eventually("a place is free", async () => {
    const { response } = await open(page, "GET", "/node/events");
    response.destroy();
    return response.statusCode === 200;
  });
});

import assert from "node:assert/strict";
import { test } from "node:test";
import { GuestServers } from "../../../src/servers/guests/index.ts";
import { freePort, until } from "../host/machine.ts";
import { writeFolder } from "../../support/folders.ts";

test("guest servers: a request arrives while the page is being built: it gets the list of contests", async (t) => {
  await using folder = await writeFolder({});
  const stored = [{ contest: "c", name: "Week 1", directory: folder.directory }];
  const [port, built] = [await freePort(), Promise.withResolvers()];
  const attaching = new GuestServers({ list: () => stored }).attach(
    { service: { others: () => [] }, token: null, publicOrigin: () => undefined },
    { address: "127.0.0.1", client: { files: async () => await built.promise } },
    [port],
  );
  t.after(async () => {
    built.reject(new Error("not needed"));
    await (await attaching).detach();
  });
  const list = async () => await fetch(`http://127.0.0.1:${port}/guest/contests`, { method: "POST" });
  assert.deepEqual(await (await until("it listens", list)).json(), { type: "contests", contests: [] });
});

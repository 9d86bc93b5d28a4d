import assert from "node:assert/strict";
import { test } from "node:test";
import { RemoteService } from "../../../src/api/client/index.ts";
import { serveApi } from "../../../src/servers/socket/index.ts";
import type { PageEvent } from "../../../src/api/operations/index.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { eventually } from "../../support/eventually.ts";
import { serviceNode } from "../../support/service-node.ts";

test("remote service: a node that goes and comes back: its page is told both, and asks the new one", async (t) => {
  const dataDirectory = await temporaryDirectory(t);
  const serve = async (version: string) =>
    await serveApi({ node: serviceNode(), dataDirectory, version, onStop: () => undefined });
  const remote = new RemoteService({ dataDirectory, version: "0" });
  const heard: string[] = [];
  const leave = remote.listen((event: PageEvent) => {
    if (event.type === "hello") heard.push(`${event.state} ${event.version}`);
  });
  t.after(() => {
    leave();
    remote.close();
  });
  const first = await serve("1");
  await eventually("the first one", () => heard.includes("contest 1"));
  await first.close();
  await eventually("it is away", () => heard.at(-1) === "starting 0");
  await assert.rejects(remote.call("problems", {}), { code: "DIKAST_NOT_RUNNING" });
  const second = await serve("2");
  t.after(async () => await second.close());
  await eventually("the second one", () => heard.includes("contest 2"));
  assert.deepEqual(heard, ["starting 0", "contest 1", "starting 0", "contest 2"]);
  assert.deepEqual(await remote.call("problems", {}), { type: "problems", problems: [] });
  await assert.rejects(remote.call("constructor", {}), { code: "DIKAST_API_MALFORMED" });
  await assert.rejects(remote.call("submission", { submission: "x" }), { code: "DIKAST_API_MALFORMED" });
});

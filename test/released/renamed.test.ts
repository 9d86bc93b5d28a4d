/** Programs that use the released names of hooks and methods get what they got. */
import assert from "node:assert/strict";
import { test } from "node:test";
import * as v from "valibot";
import { NodeService } from "../../src/api/index.ts";
import { RunningNode, tryProgram } from "../../src/node/runtime/index.ts";
import { testRun } from "../../src/node/test-runs/index.ts";
import { backendOperation, OrganizerBackend } from "../../src/servers/page/index.ts";
import { serviceNode } from "../support/service-node.ts";

const REQUEST = { language: "cpp", files: [{ filename: "a.cpp", source: "" }] };
const result = { verdict: "AC", compileLog: "", stdout: new Uint8Array(), stderr: new Uint8Array(), cost: 1 };
const place = { sandbox: async () => ({ run: async () => result }) };
const running = { testRun: (...rest) => testRun(place, ...rest) };

for (const [name, run] of [
  ["function", (...rest) => tryProgram(place, ...rest)],
  ["method", RunningNode.prototype.tryProgram.bind(running)],
] as const)
  test(`released: the ${name} tryProgram: its progress reaches the released hook`, async () => {
    const service = new NodeService({ node: { ...serviceNode(), tryProgram: run }, dataDirectory: "", version: "1" });
    const heard = [];
    const reply = await service.call("try", REQUEST, { onNews: ({ type }) => heard.push(type) });
    assert.deepEqual([...heard, reply.type], ["try-progress", "try-run", "tried"]);
  });

test("released: a backend with a backendOperation: its request is validated and answered", async () => {
  class Doubling extends OrganizerBackend {
    operations = { double: backendOperation({ request: v.number(), allow: ["owner"], run: (_, n) => 2 * n }) };
  }
  assert.equal(await new Doubling({}).call("double", 21, {}), 42);
  await assert.rejects(new Doubling({}).call("double", "21", {}), { code: "DIKAST_API_MALFORMED" });
});

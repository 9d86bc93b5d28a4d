/** No request stops a node. Every operation gets values that its schema accepts, before, during and after a contest. */
import assert from "node:assert/strict";
import path from "node:path";
import { test } from "node:test";
import * as v from "valibot";
import { GUEST_OPERATIONS } from "../../../src/api/operations/guests.ts";
import { mailingId } from "../../../src/api/operations/mail.ts";
import { absolutePath, nothing } from "../../../src/api/operations/schemas.ts";
import { OPERATIONS } from "../../../src/api/operations/table.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { sized } from "../../support/forms.ts";
import { guestNamed, memoryNode } from "../../support/memory-node.ts";
import { fc } from "../../support/properties.ts";
import { confineToLoopback } from "./loopback.ts";
import { arbitraryOf, carelessTexts, describeInput, isRefusal, textsOfLength } from "./values.ts";

const REQUESTS = sized(6, 60);
/** `settings.long.test.ts` has these, with a server of its own to contact. */
const CONTACTING = new Set(["connect", "open-in-editor", "post-to-forum"]);
/** These would leave nothing to test, so they come after the rest. */
const LAST = new Set(["hand-over", "transfer-authority", "withdraw"]);
/** These would start the contest, or lock its guests out. */
const OUT_OF_TURN = { before: ["open-contest"], during: [], after: [] };
/** Some operations wait for as long as their caller does. */
const TIMEOUT_MS = 4_000;

const SOURCE = "int main() {}";

/** The schema of `order` leaves most commands to the protocol's shapes, which cannot be walked. */
function wishes({ ids, nodes }) {
  const text = fc.constantFrom(...carelessTexts());
  const reason = fc.constantFrom(...carelessTexts(200));
  const [id, node] = [fc.constantFrom(...ids), fc.constantFrom(...nodes)];
  const instant = fc.constantFrom(0, Date.now(), Date.now() + 60_000, 2 ** 42);
  const fields = {
    notice: { problem: fc.constantFrom(null, "sum", "other"), text },
    answer: { question: id, toAll: fc.boolean(), quote: fc.boolean(), text },
    override: { submission: id, verdict: fc.constantFrom(null, "accepted"), reason },
    extend: { byMs: fc.constantFrom(0, 1, 86_400_000) },
    pause: { reason },
    resume: { from: fc.option(instant, { nil: undefined }), until: fc.option(instant, { nil: undefined }) },
    dismiss: { submission: id, reason },
    "accept-time": { submission: id, at: instant, reason },
    disqualify: { node, out: fc.boolean(), reason },
    "reject-outage": { machine: node, from: instant, out: fc.boolean(), reason },
    "correct-clock": { machine: node, from: instant, until: instant, byMs: instant, reason },
    judge: { node, trusted: fc.boolean(), name: fc.constantFrom(...carelessTexts(60)) },
  };
  return fc.oneof(...Object.entries(fields).map(([type, rest]) => fc.record({ type: fc.constant(type), ...rest })));
}

function worldOf(folder, known) {
  const byField = {
    problem: ["A", "sum"],
    filename: ["a.cpp"],
    source: [btoa(SOURCE)],
    bytes: ["Team\nRed\n", `Team,Room\n${"語".repeat(60)},\u200b\n`].map((csv) => Buffer.from(csv).toString("base64")),
    test: ["sample/1", "secret/1"],
  };
  const files = ["out", "out.json", "a/b/c", "zoë #1, %", "a\0b", ...textsOfLength(300)];
  return {
    meaningful: (field) => {
      if (["team", "teams", "node", "to", "of"].includes(field)) return known.nodes;
      return (
        byField[field] ??
        (["submission", "question", "id", "ids", "command", "rejudging"].includes(field) ? known.ids : [])
      );
    },
    confined: (field, schema) => {
      if (field === "wish") return wishes(known);
      if (schema === mailingId) return fc.constant("0".repeat(12));
      // A node could take any word for a host's name.
      if (["server", "address", "url"].includes(field)) return fc.constantFrom("", ",", "\n");
      if (schema === absolutePath) return fc.constantFrom(...files.map((file) => path.join(folder, file)));
      return undefined;
    },
  };
}

/** Returns what went wrong, for each request that was neither answered nor refused. */
async function sendAll(node, browser, world, isWanted, seed) {
  const callers = [
    [
      GUEST_OPERATIONS,
      async (...[name, request, signal]) => await node.guests.call(name, request, { ...browser, signal }),
    ],
    [OPERATIONS, async (name, request, signal) => await node.service.call(name, request, { signal }, "socket")],
  ];
  const faults = [];
  for (const [table, call] of callers)
    for (const [name, { request: schema = nothing }] of Object.entries(table)) {
      if (CONTACTING.has(name) || !isWanted(name)) continue;
      const count = schema === nothing ? 1 : name === "order" ? 8 * REQUESTS : REQUESTS;
      const drawn = fc.sample(arbitraryOf(schema, world), { seed, numRuns: 4 * count });
      const requests = drawn
        .map((request) => JSON.parse(JSON.stringify(request)))
        .filter((request) => v.is(schema, request));
      assert.notEqual(requests.length, 0, `no request for ${name} is valid`);

      for (const request of requests.slice(0, count)) {
        const caller = new AbortController();
        const timer = setTimeout(() => caller.abort(), TIMEOUT_MS);
        const what = `${name} ${describeInput(request)}`;
        await node.settle(call(name, request, caller.signal)).catch((error) => {
          if (!isRefusal(error) && !caller.signal.aborted) faults.push(`${what}: ${error.stack.slice(0, 700)}`);
        });
        clearTimeout(timer);
        const isRunning = node.node.command({ type: "status" }, () => {}) !== undefined;
        assert.ok(isRunning, `the node stopped after ${what}\n${faults.join("\n")}`);
      }
    }
  return faults;
}

for (const [index, phase] of ["before", "during", "after"].entries())
  test(`inputs: every operation, ${phase} the contest: the node answers or refuses, and restarts`, async (t) => {
    await confineToLoopback(t);
    const node = await memoryNode(t, "name: Round\nregistration: open\nduration: 5h\n");
    const teams = [await node.enroll("Ann"), await node.enroll("Bob"), await node.enroll("Cleo")];
    const [ann, bob] = [await node.browserOf(teams[0]), await node.browserOf(teams[1])];
    const known = { ids: ["0".repeat(64)], nodes: [teams[1].id, teams[2].id, guestNamed("stranger").id, node.node.id] };
    if (phase !== "before") {
      await node.start();
      known.ids.push(await bob.submit(SOURCE), await ann.submit(SOURCE), (await bob.askJury("Why?")).question);
      await node.judged(known.ids[1]);
    }
    if (phase === "after") await node.call("order", { wish: { type: "end" } });

    const world = worldOf(await temporaryDirectory(t), known);
    const browser = { session: ann.session, address: "127.0.0.1" };
    const seed = fc.readConfigureGlobal().seed + 1_000 * index;
    const isEarly = (name) => !LAST.has(name) && !OUT_OF_TURN[phase].includes(name);
    const faults = await sendAll(node, browser, world, isEarly, seed);
    await node.pass(5_000);
    const restarted = await node.restart();
    faults.push(...(await sendAll(restarted, browser, world, (name) => !isEarly(name), seed)));
    await restarted.pass(5_000);

    assert.equal((await (await restarted.restart()).call("status")).status.name, "Round");
    assert.ok(faults.length === 0, faults.join("\n"));
  });

/**
 * A complete node for tests of handlers: the organizer's laptop, with one problem and a clock that the test moves. Its
 * store is in memory and its sandbox is the fake one. Everything else is what `startNode` puts together.
 */
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { pino } from "pino";
import { BundleFiles } from "../../src/node/bundles/index.ts";
import { loadSettings } from "../../src/node/config/index.ts";
import { fastSigner } from "../../src/node/identity/index.ts";
import { readContest } from "../../problems/packages/index.ts";
import { codec, encodeMessage, GUEST_ENTRY_KIND, guestEntry, signMessage } from "../../protocol/model/index.ts";
import { FakeSandbox } from "../../sandbox/index.ts";
import { GuestService, NodeService } from "../../src/api/service/index.ts";
import { organize } from "../../src/node/organizer/index.ts";
import { startNode } from "../../src/node/runtime/index.ts";
import { secretKeyFor } from "./keys.ts";
import { MemoryStore } from "./memory-store.ts";
import { writeTree } from "./trees.ts";
import { virtualTime } from "./virtual-time.ts";

const PROBLEM = {
  "sum/problem.yaml": "name: Sum\nlimits:\n  time_limit: 1\n",
  "sum/problem_statement/problem.en.md": "Add two numbers.\n",
  "sum/data/sample/1.in": "1 2\n",
  "sum/data/sample/1.ans": "3\n",
  "sum/data/secret/1.in": "20 22\n",
  "sum/data/secret/1.ans": "42\n",
};
const LOOPBACK = "/ip4/127.0.0.1/tcp/0";
/** After a longer step, the node would take itself to have been asleep. */
const STEP_MS = 500;
const REAL_SECONDS_MAX = 60;

/** `yaml` is the text of contest.yaml. The contest has not started yet. */
export async function memoryNode(t, yaml) {
  const dataDirectory = await mkdtemp(path.join(tmpdir(), "dikast-node-"));
  const opened = new AsyncDisposableStack();
  t.after(async () => await opened.disposeAsync());
  opened.defer(async () => await rm(dataDirectory, { recursive: true, force: true, maxRetries: 3 }));
  const clock = virtualTime(t);
  const node = await settle(startSage(dataDirectory, yaml));
  opened.defer(async () => await settle(node.stop()));
  const options = { node, dataDirectory, version: "1" };
  const service = new NodeService(options);
  const guests = new GuestService(options, { isAnnounced: false });
  guests.open(["http://127.0.0.1:1"]);
  opened.defer(() => guests.close());

  /** Moves the clock until the condition holds. It is paused while files are read, however slow the disk is. */
  async function until(what, condition, stepMs = 10) {
    const deadline = process.uptime() + REAL_SECONDS_MAX;
    while (!condition()) {
      assert.ok(process.uptime() < deadline, `timed out: ${what}`);
      const isReading = process.getActiveResourcesInfo().some((kind) => /FSReq|CloseReq/.test(kind));
      await clock.pass(isReading ? 0 : stepMs);
    }
  }

  async function settle(promise) {
    let isSettled = false;
    void Promise.allSettled([promise]).then(() => (isSettled = true));
    await until("the node replies", () => isSettled);
    return await promise;
  }

  const asGuest =
    (session) =>
    async (name, request = {}) =>
      await settle(guests.call(name, request, { signal: t.signal, session, address: "127.0.0.1" }));

  return {
    ...options,
    until,
    /** Calls an operation as the command line does. */
    call: async (name, request = {}) => await settle(service.call(name, request, {}, "socket")),
    async pass(ms) {
      const endMs = Date.now() + ms;
      await until("the time passes", () => Date.now() >= endMs, STEP_MS);
    },
    /** Opens a guest's session, and returns the function that calls an operation in it. */
    async enter(signer) {
      const body = codec.encode(guestEntry, { host: node.id, at: node.stateNow().now });
      const entry = Buffer.from(encodeMessage(signMessage(signer, node.contest, GUEST_ENTRY_KIND, body)));
      const { session } = await asGuest(null)("enter", { entry: entry.toString("base64"), device: "desk" });
      return asGuest(session);
    },
  };
}

async function startSage(dataDirectory, yaml) {
  const folder = await writeTree(path.join(dataDirectory, "source"), { "contest.yaml": yaml, ...PROBLEM });
  const secretKey = secretKeyFor("memory node");
  const sandbox = new FakeSandbox();
  const organized = await organize({
    dataDirectory,
    files: new BundleFiles(path.join(dataDirectory, "bundles")),
    contest: await readContest(folder),
    signer: fastSigner(secretKey),
    profile: sandbox.profile,
    deterministic: true,
    listen: [LOOPBACK],
    announce: [],
    nowMs: Date.now(),
  });
  const settings = await loadSettings({
    flags: { dataDirectory, name: "laptop", listen: LOOPBACK },
    environment: { DIKAST_WARM_UP: "off", DIKAST_LOW_BATTERY: "0", DIKAST_INTERNET: "off" },
    workingDirectory: dataDirectory,
  });
  return await startNode({
    settings,
    secretKey,
    organized,
    role: "sage",
    contest: organized.contest,
    sages: [],
    token: null,
    store: new MemoryStore(),
    sandbox: async () => sandbox,
    logger: pino({ level: "silent" }),
    onFatal: (error) => assert.fail(error),
  });
}

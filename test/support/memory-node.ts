/**
 * A complete node for tests of handlers: the organizer's laptop, with one problem and a clock that the test moves. Its
 * store is in memory and its sandbox is the fake one. Everything else is what `startNode` puts together.
 */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { rmSync } from "node:fs";
import { mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import { pino } from "pino";
import { BundleFiles } from "../../src/node/bundles/index.ts";
import { loadSettings } from "../../src/node/config/index.ts";
import { fastSigner } from "../../src/node/identity/index.ts";
import { readContest } from "../../problems/packages/index.ts";
import { toBase64 } from "../../protocol/model/base64.ts";
import { encodeMessage } from "../../protocol/model/index.ts";
import { sealPayload } from "../../protocol/model/sealed-box.ts";
import { Activity } from "../../src/api/handlers/activity.ts";
import { entryTo, registrationOf, submissionOf } from "../../src/guest-client/messages.ts";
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

const isUsingFiles = () => process.getActiveResourcesInfo().some((kind) => /FSReq|CloseReq/.test(kind));

/** A signer that can also encrypt its submissions. */
export const guestNamed = (name) => ({ ...fastSigner(secretKeyFor(name)), secret: secretKeyFor(name) });

/** `yaml` is the text of contest.yaml. The contest has not started yet. */
export async function memoryNode(t, yaml) {
  const dataDirectory = await mkdtemp(path.join(tmpdir(), "dikast-node-"));
  const opened = new AsyncDisposableStack();
  t.after(async () => await opened.disposeAsync());
  opened.defer(async () => {
    await until("the last file is written", () => !isUsingFiles());
    rmSync(dataDirectory, { recursive: true, force: true, maxRetries: 3 });
  });
  const clock = virtualTime(t);
  const node = await settle(startSage(dataDirectory, yaml));
  opened.defer(async () => await settle(node.stop()));
  const options = { node, dataDirectory, version: "1", activity: new Activity() };
  const service = new NodeService(options);
  const guests = new GuestService(options, { isAnnounced: false });
  guests.open(["http://127.0.0.1:1"]);
  opened.defer(() => guests.close());

  /** Moves the clock until the condition holds. It is paused while files are read, however slow the disk is. */
  async function until(what, condition, stepMs = 10) {
    const deadline = process.uptime() + REAL_SECONDS_MAX;
    while (!condition()) {
      assert.ok(process.uptime() < deadline, `timed out: ${what}`);
      await clock.pass(isUsingFiles() ? 0 : stepMs);
    }
  }

  async function settle(promise) {
    let isSettled = false;
    void Promise.allSettled([promise]).then(() => (isSettled = true));
    await until("the node replies", () => isSettled);
    return await promise;
  }

  /** Calls an operation as the command line does. */
  const call = async (name, request = {}) => await settle(service.call(name, request, {}, "socket"));
  const asGuest =
    (session, address) =>
    async (name, request = {}) =>
      await settle(guests.call(name, request, { signal: t.signal, session, address }));
  const seal = (message) => toBase64(sealPayload(node.id, encodeMessage(message), randomBytes));

  /** Opens a guest's session. */
  async function browserOf(signer, device = "desk", address = "127.0.0.1") {
    const context = () => ({
      key: { signer, secret: signer.secret },
      contest: node.contest,
      manifest: node.manifest(),
      at: node.stateNow().now,
    });
    const entry = toBase64(encodeMessage(entryTo(context(), node.id)));
    const { session, ...entered } = await asGuest(null, address)("enter", { entry, device });
    const ask = asGuest(session, address);
    const events = [];
    return {
      session,
      entered,
      events,
      call: ask,
      register: async (name) =>
        await ask("register", { sealed: seal(registrationOf(context(), name, node.organized.token)) }),
      /** Returns the submission's id. The fake sandbox follows the source's `@FAKE@` lines. */
      async submit(source) {
        const program = { problem: "sum", language: "cpp", filename: "a.cpp", source: btoa(source) };
        return (await ask("present", { sealed: seal(submissionOf(context(), program).message) })).submission;
      },
      /** Collects the page's events until the returned function is called. */
      listen() {
        const stop = guests.listen(session, (event) => events.push(event), false, address);
        opened.defer(stop);
        return stop;
      },
    };
  }

  return {
    ...options,
    guests,
    until,
    settle,
    call,
    seal,
    browserOf,
    pass: async (ms) => {
      const endMs = Date.now() + ms;
      await until("the time passes", () => Date.now() >= endMs, STEP_MS);
    },
    /** Registers these guests under their names, and starts the contest. */
    start: async (signers = {}) => {
      for (const [name, signer] of Object.entries(signers)) await (await browserOf(signer)).register(name);
      await call("open-contest");
      await until("the problem opens", () => node.status().blocks > 0 && node.problems()[0].state === "open", 100);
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

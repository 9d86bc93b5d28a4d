/**
 * A complete node for tests of handlers: the organizer's laptop, with one problem and a clock that the test moves. Its
 * store is in memory and its sandbox is the fake one. Everything else is what `startNode` puts together.
 */
import assert from "node:assert/strict";
import crypto, { randomBytes } from "node:crypto";
import { rmSync } from "node:fs";
import { mkdtemp } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { pino } from "pino";
import { BundleFiles } from "../../src/node/bundles/index.ts";
import { loadSettings } from "../../src/node/config/index.ts";
import { fastSigner } from "../../src/node/identity/index.ts";
import { readContest } from "../../problems/packages/index.ts";
import { toBase64 } from "../../protocol/model/base64.ts";
import { encodeMessage, hashOfText } from "../../protocol/model/index.ts";
import { sealPayload } from "../../protocol/model/sealed-box.ts";
import { Activity } from "../../src/api/handlers/activity.ts";
import { knownKey } from "../../src/guest-client/key.ts";
import { entryTo, questionOf, registrationOf, startOf, submissionOf } from "../../src/guest-client/messages.ts";
import { FakeSandbox } from "../../sandbox/index.ts";
import { GuestService, NodeService } from "../../src/api/service/index.ts";
import { organize } from "../../src/node/organizer/index.ts";
import { startNode } from "../../src/node/runtime/index.ts";
import { section } from "../../src/node/store/index.ts";
import { secretKeyFor } from "./keys.ts";
import { MemoryStore } from "./memory-store.ts";
import { publicYaml } from "./public-settings.ts";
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
const SECRET_KEY = secretKeyFor("memory node");
const LOOPBACK = "/ip4/127.0.0.1/tcp/0";
/** After a longer step, the node would take itself to have been asleep. */
const STEP_MS = 500;
const REAL_SECONDS_MAX = 60;
const NAP_MS = 0.2;
const NEVER_CHANGED = new Int32Array(new SharedArrayBuffer(4));

const isUsingFiles = () => process.getActiveResourcesInfo().some((kind) => /FSReq|CloseReq/.test(kind));

/** Node does not list the keys that its other threads are deriving. */
let deriving = 0;
const { pbkdf2 } = crypto;
crypto.pbkdf2 = (...args) => {
  deriving += 1;
  pbkdf2(...args.slice(0, -1), (...outcome) => {
    deriving -= 1;
    args.at(-1)(...outcome);
  });
};
syncBuiltinESMExports();

/** Leaves the processor to the disk's threads or the mail server. Timers cannot, because they are mocked. */
const nap = () => Atomics.wait(NEVER_CHANGED, 0, 0, NAP_MS);

/** A signer that can also encrypt its submissions. */
export const guestNamed = (name) => ({ ...fastSigner(secretKeyFor(name)), secret: secretKeyFor(name) });

/** Until the test ends, handlers see these fields in the node's state. Use it for what one node cannot cause. */
export function overrideState(t, node, fields) {
  const view = Object.create(node.state, Object.getOwnPropertyDescriptors(fields));
  t.mock.getter(node, "state", () => view);
}

const rooms = new WeakMap();

/** The nodes of one test share a clock, and stop before it does. */
function roomOf(t, startMs = Date.now()) {
  if (rooms.has(t)) return rooms.get(t);
  const opened = new AsyncDisposableStack();
  t.after(async () => await opened.disposeAsync());
  const clock = virtualTime(t, startMs);
  const mails = [];

  /** Moves the clock until the condition holds. It is paused while files are read or mail is sent, however slowly. */
  async function until(what, condition, stepMs = 10) {
    const deadline = process.uptime() + REAL_SECONDS_MAX;
    while (!condition()) {
      assert.ok(process.uptime() < deadline, `timed out: ${what}`);
      const isPaused = isUsingFiles() || deriving > 0 || mails.some(({ isSending }) => isSending);
      if (isPaused) nap();
      await clock.pass(isPaused ? 0 : stepMs);
    }
  }

  async function settle(promise) {
    let isSettled = false;
    void Promise.allSettled([promise]).then(() => (isSettled = true));
    await until("the node replies", () => isSettled);
    return await promise;
  }

  async function pass(ms) {
    const endMs = Date.now() + ms;
    await until("the time passes", () => Date.now() + STEP_MS > endMs, STEP_MS);
    await until("the time passes", () => Date.now() >= endMs, endMs - Date.now());
  }

  async function newDirectory() {
    const directory = await mkdtemp(path.join(tmpdir(), "dikast-node-"));
    opened.defer(async () => {
      await until("the last file is written", () => !isUsingFiles());
      rmSync(directory, { recursive: true, force: true, maxRetries: 3 });
    });
    return directory;
  }

  rooms.set(t, { opened, until, settle, pass, newDirectory, mails });
  return rooms.get(t);
}

/** Call this before the test's first node. */
export function startClockAt(t, atMs) {
  roomOf(t, atMs);
}

/** `yaml` is the text of contest.yaml, and `files` are added to its folder. The contest has not started yet. */
export async function memoryNode(t, yaml, files = {}) {
  const { newDirectory, settle } = roomOf(t);
  const dataDirectory = await newDirectory();
  const organized = await settle(organizeIn(dataDirectory, { "contest.yaml": publicYaml(yaml), ...PROBLEM, ...files }));
  return await run(t, dataDirectory, { role: "sage", organized, contest: organized.contest, store: new MemoryStore() });
}

/** A contestant's node that has reached no one, and so knows nothing of its contest. */
export async function joiningNode(t) {
  const sages = [{ id: guestNamed("absent sage").id, addresses: [] }];
  const given = { role: "participant", contest: hashOfText("unknown contest"), sages, store: new MemoryStore() };
  return await run(t, await roomOf(t).newDirectory(), given);
}

/** A node that has stored the log of a `ContestLogBuilder`, and has opened it for reading under that key's name. */
export async function readingNode(t, { contest, writes, at, audit }, name) {
  const store = new MemoryStore();
  await section(store, "machine/").write(writes);
  const { organizer } = audit.ledger.basis.manifest;
  const role = guestNamed(name).id === organizer ? "sage" : "participant";
  const sages = [{ id: organizer, addresses: [] }];
  const given = { role, contest, sages, store, secretKey: secretKeyFor(name), isReadOnly: true };
  return await run(t, await roomOf(t, at).newDirectory(), given);
}

const presented = (message) => ({ message: toBase64(encodeMessage(message)) });

async function run(t, dataDirectory, given) {
  const { until, settle, pass } = roomOf(t);
  const opened = roomOf(t).opened.use(new AsyncDisposableStack());
  const node = await settle(startIn(dataDirectory, given));
  roomOf(t).mails.push(node.organizing.mail);
  opened.defer(async () => await settle(node.stop()));
  const options = { node, dataDirectory, version: "1", activity: new Activity() };
  const service = new NodeService(options);
  const guests = new GuestService(options, { isAnnounced: false });
  guests.open(["http://127.0.0.1:1"]);
  opened.defer(() => guests.close());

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
      key: {
        signer,
        secret: signer.secret,
        login: signer.login,
        box: signer.box,
        readingSecrets: signer.readingSecrets ?? [signer.secret],
      },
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
      register: async (name, division) =>
        await ask("register", { sealed: seal(registrationOf(context(), name, node.organized.token, false, division)) }),
      pressStart: async () => await ask("present", presented(startOf(context()))),
      askJury: async (text) =>
        await ask("present", presented(questionOf(context(), [node.id], { problem: null, text }))),
      /** Returns the submission's id. The fake sandbox follows the source's `@FAKE@` lines. */
      async submit(source) {
        const program = { problem: "sum", language: "cpp", filename: "a.cpp", source: btoa(source) };
        return (await ask("present", presented(submissionOf(context(), program).message))).submission;
      },
      /** Collects the page's events until the returned function is called. */
      listen() {
        const stop = guests.listen(session, (event) => events.push(event), false, address);
        opened.defer(stop);
        return stop;
      },
    };
  }

  /** The keys that the team's current password unlocks. */
  function guestOf({ team }) {
    const { key, loginKey } = node.organizing.roster.recordOf(team.id).login;
    const { secret, login, box, readingSecrets } = knownKey(loginKey === null ? key : `${key}.${loginKey}`);
    return { ...fastSigner(secret), secret, login, box, readingSecrets };
  }

  return {
    ...options,
    service,
    guests,
    until,
    settle,
    call,
    seal,
    browserOf,
    pass,
    /** Moves the clock to this time after the start. The state's own clock follows only with an event. */
    passTo: async (ms) => {
      await pass(node.status().startsAt + ms - Date.now());
      node.command({ type: "status" }, () => {});
      await until("the node reads its clock", () => node.state.now >= Date.now(), 0);
    },
    judged: async (id) =>
      await until("it is judged", () => node.state.live.ledger.submissions.get(id)?.phase === "settled", 50),
    /** Adds a team to the roster. A name has the same login in every contest. */
    enroll: async (name) =>
      guestOf(await call("roster-add", { name, username: name.toLowerCase(), password: `${name}'s password` })),
    resetLogin: async ({ id }) => guestOf(await call("roster-reset", { team: id })),
    /** Stops the node, and returns a new one with its store. */
    restart: async ({ afterMs = 0, isReadOnly = false } = {}) => {
      await opened.disposeAsync();
      await pass(afterMs);
      return await run(t, dataDirectory, { ...given, isReadOnly });
    },
    /** Registers these guests under their names, and starts the contest. */
    start: async (signers = {}) => {
      for (const [name, signer] of Object.entries(signers)) await (await browserOf(signer)).register(name);
      await call("open-contest");
      await until("the problem opens", () => node.status().blocks > 0 && node.problems()[0].state === "open", 100);
    },
  };
}

async function organizeIn(dataDirectory, files) {
  const folder = await writeTree(path.join(dataDirectory, "source"), files);
  const organized = await organize({
    dataDirectory,
    files: new BundleFiles(path.join(dataDirectory, "bundles")),
    contest: await readContest(folder),
    signer: fastSigner(SECRET_KEY),
    profile: new FakeSandbox().profile,
    deterministic: true,
    listen: [LOOPBACK],
    announce: [],
    nowMs: Date.now(),
  });
  // No one dials this node, and another test could take a fixed port before it starts or restarts.
  return { ...organized, listen: [LOOPBACK] };
}

async function startIn(dataDirectory, given) {
  const sandbox = new FakeSandbox();
  const settings = await loadSettings({
    flags: { dataDirectory, name: "laptop", listen: LOOPBACK },
    environment: { DIKAST_WARM_UP: "off", DIKAST_LOW_BATTERY: "0", DIKAST_INTERNET: "off" },
    workingDirectory: dataDirectory,
  });
  return await startNode({
    settings,
    secretKey: SECRET_KEY,
    sages: [],
    token: null,
    ...given,
    sandbox: async () => sandbox,
    logger: pino({ level: "silent" }),
    onFatal: (error) => assert.fail(error),
  });
}

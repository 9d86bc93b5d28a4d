/**
 * Runs whole machines in the test's process, in virtual time. The product is unchanged: what is replaced is the system
 * below it, namely its processes, sockets, database and clock. Files are real.
 *
 * ```ts
 * const world = await openWorld(t);
 * const [laptop, spare] = [world.machine("laptop"), world.machine("spare")];
 * const { contest } = await laptop.start(["sage", folder]);
 * await spare.start(["join", (await laptop.call(contest, "standby-invite")).invite]);
 * await world.settled();
 * ```
 *
 * Time moves only when nothing else can happen, and then straight to the next timer.
 */
import assert from "node:assert/strict";
import { AsyncResource } from "node:async_hooks";
import { once } from "node:events";
import { mkdir } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import path from "node:path";
import { setImmediate } from "node:timers/promises";
import { writeClientManifest } from "../../../src/servers/page/client-build.ts";
import { delay } from "../../../system/clock/index.ts";
import { logToConsole, setFailureLog } from "../../../system/errors/index.ts";
import { Machine } from "../../src/host/machine.ts";
import { temporaryDirectory } from "../directories.ts";
import { settled } from "../settled.ts";
import { Background } from "./background.ts";
import { Clock, REAL } from "./clock.ts";
import { currentWorld, looking, setCurrentWorld } from "./current.ts";
import { installFastCurve } from "./curve.ts";
import { fetchOverHttp } from "./fetch.ts";
import { installFiles } from "./files.ts";
import { Patches } from "./patches.ts";
import { installProcesses, WorldProcess } from "./processes.ts";
import { installRandom, SEEDED_START_MS } from "./random.ts";
import { forbidSleeping } from "./sleeping.ts";
import { Sockets } from "./sockets.ts";
import { installStorage } from "./storage.ts";

/** A test hangs if this much time passes without its starting a command, or calling `pass` or `settled`. */
const HANG_MS = 20 * 60_000;
/** In real time. Building the page can keep a world busy for a minute on a loaded machine. */
const BUSY_MS_MAX = 180_000;
const UNTIL_MS = 120_000;
/** An endless chain of brief timers, such as an animation, would never let the world rest. */
const REST_MS_MAX = 100;
/** A world has no sandbox processes, and its nodes do not mind the real machine's battery. */
const ENVIRONMENT = { DIKAST_SANDBOX: "fake", DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0", DIKAST_LOW_BATTERY: "0" };

/**
 * Call this first in a test. Until the test ends, `start` from `command.ts` starts its processes here. A suite calls it
 * without `t`, and closes the world itself. With a `seed`, the date, keys, ids and jitter are the same in each run.
 * Without `buildsPage`, the servers send the page's HTML but no script.
 */
export async function openWorld(t, { seed, buildsPage = false } = {}) {
  assert.equal(currentWorld(), undefined, "tests with a world cannot run concurrently");
  let removeDirectory;
  const directory = await temporaryDirectory({ after: (remove) => (removeDirectory = remove) });
  const page = buildsPage ? undefined : await emptyPageIn(directory);
  const world = new World(directory, { seed, page, removeDirectory });
  if (t === undefined) return world;

  // The test's other clean-ups may still need the world's time and sockets.
  const cleanUps = [];
  // A mock of something that the world has replaced must end first, or it would bring the replacement back.
  t.after(async () => await world.close([...cleanUps, () => t.mock?.reset()]));
  t.after = (cleanUp) => void cleanUps.push(cleanUp);
  return world;
}

/** Building the real one takes longer than most tests. */
async function emptyPageIn(directory) {
  const folder = path.join(directory, ".page");
  await mkdir(folder);
  await writeClientManifest(folder, { script: "", imports: [], styles: [], files: [] });
  return folder;
}

/** A `Machine` is named by its data directory, and any other place by a string. */
const nameOf = (machine) => machine.root ?? machine;

/** A process as `settled` takes it. One that ends meanwhile has nothing left to do. */
const partOf = (each) => ({
  name: path.basename(each.machine),
  process: { exitCode: null, signalCode: null },
  probe: (request) => (each.state === "ended" ? { reports: [], printedBytes: 0 } : each.probe(request)),
  stdout: () => "",
  stderr: () => "",
});

/** A world that is never idle cannot even be closed. The runner fails the file, and starts another process. */
function abandon() {
  console.error(`The world's time has stalled. Node is busy with: ${process.getActiveResourcesInfo().join(", ")}`);
  process.exit(1);
}

class World {
  /** Counts what `noteEvent` is told. */
  events = 0;
  sockets = new Sockets((one, other) => this.#delayBetween(one?.machine, other?.machine));
  #background = new Background();
  #patches = new Patches();
  #processes = new Map();
  #idleActions = [];
  #waiters = new Set();
  /** The machines that are cut off, each with the group that it can still reach. */
  #groups = new Map();
  #delays = new Map();
  #removeDirectory;
  #hangsAtMs = HANG_MS;
  #context = new AsyncResource("World");

  constructor(directory, { seed, page, removeDirectory }) {
    this.directory = directory;
    this.#removeDirectory = removeDirectory;
    this.clock = new Clock(seed === undefined ? REAL.now() : SEEDED_START_MS);
    if (seed !== undefined) installRandom(this.#patches, seed);
    if (seed !== undefined) installFiles(this.#patches);
    if (page !== undefined) this.#patches.setVariable("DIKAST_DEV_PAGE", page);
    setCurrentWorld(this);
    for (const part of [this.clock, this.sockets, this.#background]) part.install(this.#patches);
    installProcesses(this.#patches, this.#processes);
    installStorage(this.#patches);
    forbidSleeping(this.#patches);
    installFastCurve(this.#patches);
    this.#patches.set(globalThis, "fetch", fetchOverHttp);
    syncBuiltinESMExports();
    void this.#run();
  }

  /** A path in the world's temporary folder. */
  at(...parts) {
    return path.join(this.directory, ...parts);
  }

  machine(name) {
    return new Machine(this.at(name));
  }

  /**
   * Returns when the machines have nothing left to do, and agree on each contest's log and desk (`../settled.ts`).
   * The default is every process that is neither stopped nor cut off.
   */
  async settled(...machines) {
    this.#expect(0);
    await this.rest();
    const names = machines.map(nameOf);
    const isMeant = ({ machine }) => (names.length > 0 ? names.includes(machine) : !this.#groups.has(machine));
    await settled(
      ...[...this.#processes.values()].filter((each) => each.state === "running" && isMeant(each)).map(partOf),
    );
  }

  /** Returns when nothing is left to do now. Work that a brief timer has put off belongs to that. */
  async rest() {
    const lastMs = this.clock.elapsedMs + REST_MS_MAX;
    await this.#idle();
    while (this.clock.hasBriefTimer() && this.clock.elapsedMs < lastMs) await this.#fireDue();
  }

  /** The one way to wait: moves to the next timer, and runs until at rest. Returns false if none is due by `lastMs`. */
  async step(lastMs) {
    await this.#idle();
    if (this.clock.elapsedMs + this.clock.msToNextTimer() > lastMs) return false;
    await this.#fireDue();
    await this.rest();
    return true;
  }

  /**
   * Takes steps until `read` returns something truthy, and returns that. It fails when no timer is left within
   * `limitMs`. `read` is called once after each step in which something has happened. An error counts as "not yet".
   */
  async until(what, read, limitMs = UNTIL_MS) {
    this.#expect(limitMs);
    const lastMs = this.clock.elapsedMs + limitMs;
    await this.rest();
    for (;;) {
      const [{ value, reason }] = await Promise.allSettled([looking.run(true, async () => await read())]);
      if (value) return value;
      await this.rest();
      const { events } = this;
      if (!(await this.step(lastMs)))
        throw new Error(`not within ${limitMs} ms: ${what}: ${reason?.message ?? "no error"}`, { cause: reason });
      while (this.events === events && !this.clock.hasRealPace) if (!(await this.step(lastMs))) break;
    }
  }

  /** Lets the time pass, with every timer on its way. */
  async pass(ms) {
    this.#expect(ms);
    await delay(ms);
  }

  /** Moves the time at once, as if all machines had slept. Each timer that is overdue then fires once. */
  async jump(ms) {
    this.#expect(ms);
    await new Promise((resolve) => this.whenIdle(() => resolve(this.clock.moveTo(this.clock.elapsedMs + ms))));
    await delay(1);
  }

  /** These machines reach only each other. No one is told, and what is sent meanwhile arrives after `heal`. */
  cutOff(...machines) {
    for (const machine of machines) this.#groups.set(nameOf(machine), machines);
  }

  heal() {
    this.#groups.clear();
    this.sockets.deliver();
  }

  /** Delays everything that the machine sends or receives. */
  slowDown(machine, delayMs) {
    this.#delays.set(nameOf(machine), delayMs);
    this.sockets.deliver();
  }

  /** Sets the machine's system clock ahead of the others, or behind them. Its timers are not affected. */
  setClock(machine, offsetMs) {
    this.clock.offsets.set(nameOf(machine), offsetMs);
  }

  /** The test's own connections reach every machine. Those that `work` opens are on the line of `machine`. */
  on(machine, work) {
    return new WorldProcess(this, nameOf(machine), process.env).run(work);
  }

  /** Stops the time until a promise has settled that depends on something outside the world. Returns that promise. */
  outside(promise) {
    return this.#background.count(promise);
  }

  /** For `command.ts`. The process's machine is its data directory. */
  spawn(args, env) {
    this.#expect(0);
    const machine = args.includes("--data-dir") ? args[args.indexOf("--data-dir") + 1] : "";
    const child = new WorldProcess(this, machine, { ...ENVIRONMENT, ...env });
    this.#processes.set(child.pid, child);
    child.once("exit", () => this.#processes.delete(child.pid));
    void child.start(args);
    return child;
  }

  /** Runs `action` when everything waits for a timer, and before the time moves. */
  whenIdle(action) {
    this.#idleActions.push(AsyncResource.bind(action));
  }

  async close(cleanUps = []) {
    try {
      this.#expect(0);
      const living = [...this.#processes.values()];
      for (const child of living) child.kill("SIGKILL");
      await Promise.all(living.map((child) => once(child, "close")));
      for (const cleanUp of cleanUps) await cleanUp();
    } finally {
      await this.#idle();
      this.sockets.closeAllOf(undefined);
      setCurrentWorld(undefined);
      this.#patches.undo();
      setFailureLog(logToConsole);
      await this.#removeDirectory();
    }
  }

  #idle() {
    return new Promise((resolve) => this.whenIdle(resolve));
  }

  /** Waits until the world's loop has fired the next timer, and the others of the same moment. */
  async #fireDue() {
    const dueMs = this.clock.elapsedMs + this.clock.msToNextTimer();
    const isOver = () => this.clock.elapsedMs + this.clock.msToNextTimer() > dueMs;
    await new Promise((resolve) => this.#waiters.add({ isOver, resolve }));
  }

  #delayBetween(one, other) {
    if (one === undefined || other === undefined || one === other) return 0;
    if (this.#groups.get(one) !== this.#groups.get(other)) return Infinity;
    return (this.#delays.get(one) ?? 0) + (this.#delays.get(other) ?? 0);
  }

  #expect(ms) {
    this.#hangsAtMs = Math.max(this.#hangsAtMs, this.clock.elapsedMs + ms + HANG_MS);
  }

  async #run() {
    let idleMs = REAL.now();
    for (await setImmediate(); currentWorld() === this; await setImmediate()) {
      const state = this.#background.state();
      if (state === "idle") idleMs = REAL.now();
      if (REAL.now() - idleMs > BUSY_MS_MAX) abandon();
      if (state === "waiting") await REAL.delay(1);
      if (state === "idle") await this.#step();
    }
  }

  #step() {
    if (this.#idleActions.length > 0) return this.#idleActions.shift()();
    for (const child of this.#processes.values())
      if (child.returnedCode !== undefined && !this.#keepsAlive(child)) return child.exit(child.returnedCode);
    for (const waiter of this.#waiters) if (waiter.isOver()) return this.#waiters.delete(waiter) && waiter.resolve();
    const pauseMs = this.clock.catchUp();
    if (pauseMs > 0) return REAL.delay(pauseMs);
    if (this.clock.fireNext() && this.clock.elapsedMs < this.#hangsAtMs) return;

    // The runner fails the test in whose context an error is thrown.
    this.#expect(0);
    const hang = new Error("the test waits for something that never happens in its world");
    this.#context.runInAsyncScope(() => queueMicrotask(() => assert.fail(hang)));
  }

  #keepsAlive(child) {
    const isOwn = (timer) => timer.owner === child && timer.hasRef();
    return child.state !== "running" || this.clock.timers.values().some(isOwn) || this.sockets.keepsAlive(child);
  }
}

/** The world's time. It replaces Node's own clocks and timers, because libp2p and the fake sandbox use those. */
import { AsyncResource } from "node:async_hooks";
import fs from "node:fs";
import os from "node:os";
import timers from "node:timers/promises";
import { delay } from "../../../system/clock/index.ts";
import { currentProcess, currentWorld, looking, noteEvent } from "./current.ts";

export const REAL = { setTimeout, setInterval, clearTimeout, now: Date.now, delay: timers.setTimeout };

const DELAY_MS_MAX = 2 ** 31 - 1;
/** At the real pace, a request from outside may set an earlier timer during a pause. */
const PAUSE_MS_MAX = 20;
/** A timer up to this long only gives others a turn, or collects a batch. */
const BRIEF_MS = 50;
const FILE_TIME_DIVISOR = 1024;

class Timer {
  owner = currentProcess();
  #context = new AsyncResource("Timer");
  #isEvent = this.owner === undefined && looking.getStore() === undefined;
  #isReferenced = true;
  #isCleared = false;
  #clock;
  #work;
  #ms;
  #repeats;

  constructor(clock, work, ms, repeats) {
    [this.#clock, this.#work, this.#repeats] = [clock, work, repeats];
    this.#ms = ms >= 1 && ms <= DELAY_MS_MAX ? Math.trunc(ms) : 1;
    this.isBrief = !repeats && this.#ms <= BRIEF_MS;
    this.refresh();
  }

  fire() {
    this.#clock.timers.delete(this);
    if (this.#repeats) this.refresh();
    if (this.#isEvent) noteEvent();
    // An error must be as uncaught as a real timer's, and must not stop the world's loop.
    this.#context.runInAsyncScope(() => queueMicrotask(() => this.#isCleared || this.#work()));
  }

  refresh() {
    this.dueMs = this.#clock.elapsedMs + this.#ms;
    this.#clock.timers.delete(this);
    if (!this.#isCleared) this.#clock.timers.add(this);
    return this;
  }

  close() {
    this.#isCleared = true;
    this.#clock.timers.delete(this);
  }

  ref() {
    this.#isReferenced = true;
    return this;
  }

  unref() {
    this.#isReferenced = false;
    return this;
  }

  hasRef() {
    return this.#isReferenced;
  }
}

/** A module that is first loaded in a world may keep such a function, so it must work afterwards too. */
function scheduling(real, repeats) {
  return (work, ms, ...args) => {
    const clock = currentWorld()?.clock;
    return clock === undefined ? real(work, ms, ...args) : new Timer(clock, () => work(...args), ms, repeats);
  };
}

const clear = (timer) => (timer instanceof Timer ? timer.close() : REAL.clearTimeout(timer));

function timeoutSignal(ms) {
  const controller = new AbortController();
  setTimeout(() => controller.abort(new DOMException("The operation timed out", "TimeoutError")), ms).unref();
  return controller.signal;
}

const construct = (real, args, target) => Reflect.construct(real, args.length > 0 ? args : [Date.now()], target);

export class Clock {
  elapsedMs = 0;
  timers = new Set();
  /** How far each machine's system clock is ahead. */
  offsets = new Map();
  /** How far it may be ahead of the real time. */
  #aheadMs = Infinity;
  /** What this clock has shown since each real time. */
  #history;

  constructor(startMs) {
    this.#history = [{ realMs: REAL.now(), shownMs: startMs }];
  }

  install(patches) {
    const [dateMs, monotonicMs, uptime] = [this.#history[0].shownMs, Math.ceil(performance.now()), os.uptime()];
    const now = () => dateMs + this.elapsedMs + (this.offsets.get(currentProcess()?.machine) ?? 0);
    patches.set(Date, "now", () => (currentWorld()?.clock === this ? now() : REAL.now()));
    patches.set(globalThis, "Date", new Proxy(Date, { construct }));
    patches.set(performance, "now", () => monotonicMs + this.elapsedMs);
    patches.set(os, "uptime", () => uptime + this.elapsedMs / 1000);
    patches.set(globalThis, "setTimeout", scheduling(REAL.setTimeout, false));
    patches.set(globalThis, "setInterval", scheduling(REAL.setInterval, true));
    patches.set(globalThis, "clearTimeout", clear);
    patches.set(globalThis, "clearInterval", clear);
    patches.set(timers, "setTimeout", delay);
    patches.set(AbortSignal, "timeout", timeoutSignal);

    for (const name of ["statSync", "lstatSync", "fstatSync"])
      patches.wrap(fs, name, (stat, ...args) => this.#inOwnTime(stat(...args)));
    const restating = async (stat, ...args) => this.#inOwnTime(await stat(...args));
    for (const name of ["stat", "lstat"]) patches.wrap(fs.promises, name, restating);
  }

  /** The product compares the times of files with its clock. */
  #inOwnTime(stats) {
    for (const name of ["mtimeMs", "ctimeMs", "birthtimeMs"]) {
      const realMs = stats?.[name];
      if (typeof realMs !== "number" || realMs < this.#history[0].realMs || realMs > REAL.now() + 1) continue;
      const then = this.#history.findLast((each) => each.realMs <= realMs);
      // Two writes must get different times, even if the clock has not moved between them.
      stats[name] = then.shownMs + (realMs - then.realMs) / FILE_TIME_DIVISOR;
    }
    return stats;
  }

  moveTo(elapsedMs) {
    if (elapsedMs <= this.elapsedMs) return;
    this.elapsedMs = elapsedMs;
    this.#history.push({ realMs: REAL.now() + 1, shownMs: Date.now() });
  }

  /** From now on, it gains no more on the real time. Returns what it has gained so far. */
  keepRealPace() {
    if (this.#aheadMs === Infinity) this.#aheadMs = Math.max(0, Date.now() - REAL.now());
    return this.#aheadMs;
  }

  /** If the real pace does not allow the next timer yet, moves as far as it may, and returns how long to pause. */
  catchUp() {
    if (this.#aheadMs === Infinity) return 0;
    const allowedMs = this.elapsedMs + REAL.now() + this.#aheadMs - Date.now();
    const earlyMs = (this.#next()?.dueMs ?? Infinity) - allowedMs;
    if (earlyMs <= 0) return 0;
    this.moveTo(allowedMs);
    return Math.min(earlyMs, PAUSE_MS_MAX);
  }

  /** The earliest timer of a process that runs. */
  #next() {
    let next;
    for (const timer of this.timers) {
      const state = timer.owner?.state ?? "running";
      if (state === "ended") this.timers.delete(timer);
      if (state === "running" && (next === undefined || timer.dueMs < next.dueMs)) next = timer;
    }
    return next;
  }

  /** Then things also happen outside the world, at any moment. */
  get hasRealPace() {
    return this.#aheadMs !== Infinity;
  }

  hasBriefTimer() {
    return this.timers.values().some(({ isBrief, owner }) => isBrief && (owner?.state ?? "running") === "running");
  }

  msToNextTimer() {
    return (this.#next()?.dueMs ?? Infinity) - this.elapsedMs;
  }

  /** Moves to the next timer, and fires it. Returns false if there is none. */
  fireNext() {
    const next = this.#next();
    if (next === undefined) return false;
    this.moveTo(next.dueMs);
    next.fire();
    return true;
  }
}

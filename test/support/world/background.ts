/**
 * Knows whether Node is still doing something for the world in another thread or process. The world's time is paused
 * meanwhile, so a slow disk or a busy machine causes no timeout.
 */
import { ChildProcess } from "node:child_process";
import crypto from "node:crypto";
import channels from "node:diagnostics_channel";
import fs from "node:fs/promises";
import { createRequire } from "node:module";
import zlib from "node:zlib";
import { currentProcess } from "./current.ts";

/** Node lists these itself. Its other jobs in the thread pool are counted here. */
const LISTED = /Req|ProcessWrap/;
const CRYPTO_JOBS = ["pbkdf2", "scrypt", "hkdf", "generateKeyPair", "sign", "verify", "randomBytes"];

const level = createRequire(import.meta.url)("classic-level/binding.js");

export class Background {
  #jobs = new Set();
  /** What an earlier test has left running. */
  #inherited = 0;

  /** `ready` if a callback can run at once, and `waiting` if one will come on its own. */
  state() {
    const active = process.getActiveResourcesInfo();
    if (active.includes("Immediate")) return "ready";
    const listed = active.filter((type) => LISTED.test(type)).length;
    this.#inherited = Math.min(this.#inherited, listed);
    return this.#jobs.size > 0 || listed > this.#inherited ? "waiting" : "idle";
  }

  install(patches) {
    this.#inherited = process.getActiveResourcesInfo().filter((type) => type === "ProcessWrap").length;
    const counted = (call, ...args) => this.count(call(...args));
    for (const name of Object.keys(level)) if (typeof level[name] === "function") patches.wrap(level, name, counted);
    for (const name of Object.keys(SubtleCrypto.prototype)) patches.wrap(SubtleCrypto.prototype, name, counted);
    for (const name of CRYPTO_JOBS) patches.wrap(crypto, name, (call, ...args) => this.#countCallback(call, args));
    for (const create of [zlib.createGzip, zlib.createZstdCompress]) this.#countCompression(patches, create());
    this.#countLastOutput(patches);
    this.#closeAtExit(patches);
  }

  /** Returns its argument, which need not be a promise. */
  count(result) {
    if (result instanceof Promise) {
      const finish = () => this.#jobs.delete(result);
      this.#jobs.add(result);
      result.then(finish, finish);
    }
    return result;
  }

  #countCallback(call, args) {
    const callback = args.at(-1);
    if (typeof callback !== "function") return call(...args);
    const result = call(...args.slice(0, -1), (...outcome) => {
      this.#jobs.delete(args);
      callback(...outcome);
    });
    this.#jobs.add(args);
    return result;
  }

  /** A format's streams and functions write to such a handle, which then calls back or is closed. */
  #countCompression(patches, sample) {
    const jobs = this.#jobs;
    const handle = Object.getPrototypeOf(sample._handle);
    sample.close();
    const finishing = (callback) =>
      function (...args) {
        jobs.delete(this);
        return callback.apply(this, args);
      };
    patches.wrap(handle, "init", (init, ...args) => init(...args.map((each) => (each?.call ? finishing(each) : each))));
    patches.set(handle, "close", finishing(handle.close));
    patches.wrap(handle, "write", function (write, ...args) {
      jobs.add(this);
      return write(...args);
    });
  }

  /** Node stops listing a child process when it exits, but `execFile` also waits for the end of its pipes. */
  #countLastOutput(patches) {
    const jobs = this.#jobs;
    patches.wrap(ChildProcess.prototype, "spawn", function (spawn, ...args) {
      this.once("exit", () => jobs.add(this)).once("close", () => jobs.delete(this));
      return spawn(...args);
    });
  }

  /** The system closes a process's files, and so frees the lock of its store. */
  #closeAtExit(patches) {
    patches.wrap(level, "db_open", async (open, database, ...args) => {
      await open(database, ...args);
      currentProcess()?.held.set(database, () => level.db_close(database));
    });
    patches.wrap(level, "db_close", (close, database) => {
      currentProcess()?.held.delete(database);
      return close(database);
    });
    // A host that is killed would keep measuring the sockets of later tests.
    patches.wrap(channels, "subscribe", (subscribe, ...args) => {
      currentProcess()?.held.set(args, () => channels.unsubscribe(...args));
      subscribe(...args);
    });
    patches.wrap(fs, "open", async (open, ...args) => {
      const [file, held] = [await open(...args), currentProcess()?.held];
      held?.set(file, () => file.close());
      return file.once("close", () => held?.delete(file));
    });
  }
}

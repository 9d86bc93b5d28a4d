/**
 * TCP and local sockets in memory, in the place of `node:net`. All machines share one range of ports, as real processes
 * on loopback do. No connection leaves the test's process. `test/compliance/sockets.ts` holds them to the real ones.
 */
import { AsyncResource } from "node:async_hooks";
import dgram from "node:dgram";
import dns from "node:dns/promises";
import { existsSync, rmSync, writeFileSync } from "node:fs";
import http from "node:http";
import net from "node:net";
import { Duplex } from "node:stream";
import { currentProcess, noteEvent } from "./current.ts";

const LOOPBACK = "127.0.0.1";
const FIRST_FREE_PORT = 40_000;

function systemError(syscall, code, where = "") {
  return Object.assign(new Error(`${syscall} ${code} ${where}`.trim()), { code, syscall });
}

const familyOf = (address) => (address.includes(":") ? "IPv6" : "IPv4");

/** The arguments of `listen` and `connect` as options. */
function optionsIn([first, second]) {
  if (typeof first === "object") return first;
  if (typeof first === "string" && Number.isNaN(Number(first))) return { path: first };
  return { port: Number(first) || 0, host: typeof second === "string" ? second : undefined };
}

class MemorySocket extends Duplex {
  owner = currentProcess();
  isReferenced = true;
  connecting = false;
  bytesRead = 0;
  bytesWritten = 0;
  other;
  #sockets;
  #context = new AsyncResource("MemorySocket");
  /** What is on its way to this end, in order. */
  #arriving = [];
  #isScheduled = false;
  #idleTimer;

  constructor(sockets, { allowHalfOpen = false, signal }) {
    super({ allowHalfOpen, signal });
    this.#sockets = sockets;
    sockets.open.add(this);
  }

  /** `act` runs at this end, once the line and the process allow it. */
  arrive(act) {
    this.#arriving.push({ act, sentMs: performance.now() });
    this.deliver();
  }

  deliver() {
    if (this.#isScheduled || this.#arriving.length === 0) return;
    this.#isScheduled = true;
    this.#context.runInAsyncScope(() => setImmediate(() => this.#deliverDue()));
  }

  #deliverDue() {
    this.#isScheduled = false;
    while (this.#arriving.length > 0 && (this.owner?.state ?? "running") === "running") {
      const waitMs = this.#arriving[0].sentMs + this.#sockets.delayTo(this) - performance.now();
      if (waitMs === Infinity) return;
      if (waitMs > 0) return void setTimeout(() => this.deliver(), waitMs).unref();
      noteEvent();
      this.#arriving.shift().act();
    }
  }

  /** Tells the other end, and nothing else, because the process of this one has ended. */
  abandon() {
    this.#sockets.open.delete(this);
    this.#sendEnd();
  }

  #sendEnd() {
    const { other } = this;
    other?.arrive(() => {
      other.push(null);
      other.read(0);
    });
  }

  _read() {}

  _writev(chunks, done) {
    const [{ other }, bytes] = [this, Buffer.concat(chunks.map(({ chunk }) => chunk))];
    this.bytesWritten += bytes.length;
    this.#idleTimer?.refresh();
    if (other !== undefined && !this.#sockets.open.has(other))
      this.arrive(() => this.destroy(systemError("read", "ECONNRESET")));
    else other?.arrive(() => other.#receive(bytes));
    done();
  }

  #receive(bytes) {
    if (this.destroyed) return;
    this.bytesRead += bytes.length;
    this.#idleTimer?.refresh();
    this.push(bytes);
  }

  _final(done) {
    this.#sendEnd();
    done();
  }

  _destroy(error, done) {
    clearTimeout(this.#idleTimer);
    this.connecting = false;
    this.abandon();
    done(error);
  }

  get readyState() {
    if (this.connecting) return "opening";
    if (this.readable) return this.writable ? "open" : "readOnly";
    return this.writable ? "writeOnly" : "closed";
  }

  address() {
    return { address: this.localAddress, family: this.remoteFamily, port: this.localPort };
  }

  setTimeout(ms, onTimeout) {
    clearTimeout(this.#idleTimer);
    this.timeout = ms;
    const start = () => setTimeout(() => this.emit("timeout"), ms).unref();
    this.#idleTimer = ms > 0 && !this.destroyed ? this.#context.runInAsyncScope(start) : undefined;
    if (onTimeout !== undefined) this[ms > 0 ? "once" : "off"]("timeout", onTimeout);
    return this;
  }

  destroySoon() {
    if (this.writableFinished) this.destroy();
    else this.end().once("finish", () => this.destroy());
  }

  resetAndDestroy() {
    this.other?.arrive(() => this.other.destroy(systemError("read", "ECONNRESET")));
    return this.destroy();
  }

  setNoDelay() {
    return this;
  }

  setKeepAlive() {
    return this;
  }

  ref() {
    return Object.assign(this, { isReferenced: true });
  }

  unref() {
    return Object.assign(this, { isReferenced: false });
  }
}

export class Sockets {
  open = new Set();
  /** By server. */
  #listeners = new Map();
  #nextPort = FIRST_FREE_PORT;
  #delayBetween;

  /** `delayBetween` takes two processes, and returns `Infinity` while they are cut off from each other. */
  constructor(delayBetween) {
    this.#delayBetween = delayBetween;
  }

  delayTo(socket) {
    return socket.remotePort === undefined ? 0 : this.#delayBetween(socket.owner, socket.other?.owner);
  }

  /** After a line or a process has changed. */
  deliver() {
    for (const socket of this.open) socket.deliver();
  }

  keepsAlive(owner) {
    const listening = [...this.#listeners].filter(([server]) => !server._unref).map(([, listener]) => listener);
    return [...listening, ...[...this.open].filter((each) => each.isReferenced)].some((each) => each.owner === owner);
  }

  closeAllOf(owner) {
    for (const socket of this.open) if (socket.owner === owner) socket.abandon();
    for (const [server, listener] of this.#listeners) {
      if (listener.owner !== owner) continue;
      this.#listeners.delete(server);
      // An HTTP server has a timer inside Node.
      for (const key of Object.getOwnPropertySymbols(server))
        if (key.description === "http.server.connectionsCheckingInterval") clearInterval(server[key]);
    }
  }

  install(patches) {
    const [sockets, listeners, server] = [this, this.#listeners, net.Server.prototype];
    const connect = (...args) => this.#connect(args);
    patches.set(net, "connect", connect);
    patches.set(net, "createConnection", connect);
    patches.set(http.Agent.prototype, "createConnection", (options) => connect(options));
    patches.set(server, "listen", function (...args) {
      return sockets.#listen(this, args);
    });
    patches.wrap(server, "close", function (close, onClosed) {
      return listeners.has(this) ? sockets.#close(this, onClosed) : close(onClosed);
    });
    patches.wrap(server, "address", function (address) {
      return listeners.get(this)?.address ?? address();
    });
    patches.define(server, "listening", {
      get() {
        return listeners.has(this) || Boolean(this._handle);
      },
    });

    // The other ways out of the process lead nowhere.
    patches.set(net.Socket.prototype, "connect", function () {
      process.nextTick(() => this.destroy(systemError("connect", "ENETUNREACH")));
      return this;
    });
    patches.set(dgram.Socket.prototype, "send", (...args) => void args.at(-1)?.call?.(undefined, null));
    patches.set(dns, "lookup", async (host, { all = false } = {}) => {
      const address = host === "localhost" ? LOOPBACK : host;
      if (net.isIP(address) === 0) throw systemError("getaddrinfo", "ENOTFOUND", host);
      return all ? [{ address, family: net.isIP(address) }] : { address, family: net.isIP(address) };
    });
  }

  #listenerAt({ path, port }) {
    const isThere = ({ address }) => (path ? address === path : address.port === Number(port));
    return [...this.#listeners.values()].find(isThere);
  }

  #listen(server, args) {
    const { path, port, host = "::" } = optionsIn(args);
    if (typeof args.at(-1) === "function") server.once("listening", args.at(-1));
    if (path ? existsSync(path) : this.#listenerAt({ port }) !== undefined) {
      process.nextTick(() => server.emit("error", systemError("listen", "EADDRINUSE", path ?? `${host}:${port}`)));
      return server;
    }
    // An empty file stands for a local socket's own, which also outlasts a process that is killed.
    if (path) writeFileSync(path, "");
    const address = path ?? { address: host, family: familyOf(host), port: port || this.#nextPort++ };
    const context = new AsyncResource("MemoryListener");
    this.#listeners.set(server, { server, address, context, owner: currentProcess(), accepted: new Set() });
    process.nextTick(() => server.emit("listening"));
    return server;
  }

  #close(server, onClosed) {
    const { address, accepted } = this.#listeners.get(server);
    this.#listeners.delete(server);
    if (typeof address === "string") rmSync(address, { force: true });
    if (onClosed !== undefined) server.once("close", onClosed);
    const closing = [...accepted].map((socket) => new Promise((resolve) => socket.once("close", resolve)));
    void Promise.all(closing).then(() => process.nextTick(() => server.emit("close")));
    return server;
  }

  #connect(args) {
    const options = optionsIn(args);
    const near = Object.assign(new MemorySocket(this, options), { connecting: true });
    if (typeof args.at(-1) === "function") near.once("connect", args.at(-1));
    if (options.timeout > 0) near.setTimeout(options.timeout);
    const listener = options.path && !existsSync(options.path) ? undefined : this.#listenerAt(options);
    if (listener === undefined) {
      const code = options.path && !existsSync(options.path) ? "ENOENT" : "ECONNREFUSED";
      near.arrive(() => near.destroy(systemError("connect", code, options.path ?? `${options.host}:${options.port}`)));
      return near;
    }

    const { server, accepted, context } = listener;
    const far = context.runInAsyncScope(() => new MemorySocket(this, { allowHalfOpen: server.allowHalfOpen }));
    [near.other, far.other, far.server] = [far, near, server];
    if (!options.path) {
      const address = net.isIP(options.host ?? "") === 0 ? LOOPBACK : options.host;
      const both = { localAddress: address, remoteAddress: address, remoteFamily: familyOf(address) };
      const [own, listening] = [this.#nextPort++, listener.address.port];
      Object.assign(near, both, { localPort: own, remotePort: listening });
      Object.assign(far, both, { localPort: listening, remotePort: own });
    }
    far.arrive(() => {
      if (!server.listening || accepted.size >= server.maxConnections) return void far.destroy();
      accepted.add(far.once("close", () => accepted.delete(far)));
      server.emit("connection", far);
    });
    near.arrive(() => {
      if (near.destroyed) return;
      near.connecting = false;
      near.emit("connect");
      near.emit("ready");
    });
    return near;
  }
}

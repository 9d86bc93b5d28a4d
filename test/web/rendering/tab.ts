/** The part of Playwright's `Page` that tests of rules use. Each document that it loads is a new window. */
import assert from "node:assert/strict";
import { resolveObjectURL } from "node:buffer";
import { EventEmitter } from "node:events";
import { writeFile } from "node:fs/promises";
import { compileFunction } from "node:vm";
import { Storage } from "happy-dom";
import { currentWorld } from "../../support/world/current.ts";
import { chooseFiles, Finder, Locator, paste, pressKey } from "./locator.ts";
import { faultsIn, matches, shownText } from "./semantics.ts";
import { openWindow } from "./window.ts";

/** The world's time that an action takes. Components run their effects meanwhile. */
const ACTION_MS = 40;

const define = (object, name, value) => Object.defineProperty(object, name, { value, configurable: true });
const withoutHash = (address) => address.split("#")[0];

/** Runs a function or a script in the window's global scope. */
function runIn(window, code, argument) {
  const source = typeof code === "string" ? `eval(${JSON.stringify(code)})` : `(${code})(argument)`;
  return compileFunction(`with (scope) return ${source};`, ["scope", "argument"])(window, argument);
}

/** happy-dom fires some events at once that a browser queues, which is in the middle of the page's own update. */
function deferEvent(target, type) {
  const dispatch = target.dispatchEvent.bind(target);
  target.dispatchEvent = (event) => {
    if (event.type !== type || event.eventPhase !== 0) return dispatch(event);
    queueMicrotask(() => dispatch(event));
    return true;
  };
}

export class Tab extends Finder {
  #events = new EventEmitter();
  #context;
  #sessions = new Map();
  #scripts = [];
  #opened;
  #window;
  #loading = Promise.resolve();
  #loads = 0;
  #left = [];

  keyboard = {
    press: async (keys) => await this.#atFocus((element) => pressKey(element, keys)),
    insertText: async (text) => await this.#atFocus((element) => paste(element, text)),
  };

  constructor(context) {
    super();
    this.#context = context;
  }

  context = () => this.#context;
  url = () => this.#window?.location.href ?? "about:blank";
  on = (type, listener) => this.#events.on(type, listener);
  once = (type, listener) => this.#events.once(type, listener);
  emit = (type, event) => this.#events.emit(type, event);
  hasListener = (type) => this.#events.listenerCount(type) > 0;
  route = async (...rule) => await this.#context.route(...rule);
  unrouteAll = async () => await this.#context.unrouteAll();
  setDefaultTimeout = (ms) => this.#context.setDefaultTimeout(ms);
  addInitScript = async (script) => void this.#scripts.push(script);
  content = async () => await this.until("it has loaded", () => this.#window.document.documentElement.outerHTML);
  pause = async () => await currentWorld().pass(ACTION_MS);
  /** Stands in for axe and the checks of a layout. */
  markupFaults = async () => await this.until("it has loaded", () => faultsIn(this.#window.document));

  inside(what, find) {
    return new Locator(this, what, () => (this.#window === undefined ? [] : find(this.#window.document)));
  }

  /** Fails as soon as the page has thrown an error. */
  async until(what, read, limitMs = this.#context.limitMs) {
    const { errors } = this.#context;
    const found = await currentWorld()
      .until(what, () => errors.length > 0 || (this.#loads === 0 && read()), limitMs)
      .catch((error) => assert.fail(`${error.message}; ${this.url()} shows: ${this.#text()}`));
    assert.ifError(errors[0]);
    return found;
  }

  async evaluate(code, argument) {
    await this.until("it has loaded", () => true);
    return await runIn(this.#window, code, argument);
  }

  async waitForFunction(code, argument) {
    await this.until(String(code), () => runIn(this.#window, code, argument));
  }

  async goto(address) {
    await this.#navigate(address, { type: "navigate", referrer: "" });
    await this.pause();
  }

  async reload() {
    await this.#load(this.url(), { type: "reload", referrer: "" });
    await this.pause();
  }

  /** Goes back within the document. */
  async goBack() {
    this.#window.history.replaceState(null, "", this.#left.pop());
    this.#window.dispatchEvent(new this.#window.Event("popstate"));
    await this.pause();
  }

  async waitForURL(wanted) {
    const isThere = () => (wanted instanceof RegExp ? matches(this.url(), wanted) : wanted(new URL(this.url())));
    await this.until(`the address is ${wanted}`, isThere);
  }

  async waitForEvent(type, isMeant = () => true, limitMs = this.#context.limitMs) {
    const seen = [];
    const note = (event) => isMeant(event) && seen.push(event);
    this.#events.on(type, note);
    await this.until(`there is a ${type}`, () => seen.length > 0, limitMs).finally(() => this.#events.off(type, note));
    return seen[0];
  }

  waitForRequest = async (pattern, { timeout } = {}) =>
    await this.waitForEvent("request", (request) => pattern.test(request.url()), timeout);
  waitForResponse = async (pattern) => await this.waitForEvent("response", (reply) => pattern.test(reply.url()));

  async close({ runBeforeUnload = false } = {}) {
    if (runBeforeUnload && !this.#window.dispatchEvent(new this.#window.Event("beforeunload", { cancelable: true })))
      this.#ask("");
    await this.#load("about:blank");
    this.emit("close");
  }

  #text() {
    return this.#window && shownText(this.#window.document.body).replaceAll(/\s+/g, " ").slice(-1500);
  }

  async #atFocus(action) {
    action(await this.until("it has loaded", () => this.#window.document.activeElement));
    await this.pause();
  }

  async #navigate(address, arrival) {
    if (!address.includes("#") || withoutHash(address) !== withoutHash(this.url()))
      return await this.#load(address, arrival);
    this.#window.history.pushState(null, "", address);
    this.#window.dispatchEvent(new this.#window.Event("hashchange"));
  }

  #load(address, arrival) {
    this.#loads += 1;
    const loaded = this.#loading.then(async () => {
      if (this.#window !== undefined) {
        define(this.#window.document, "visibilityState", "hidden");
        define(this.#window.document, "hidden", true);
        this.#window.dispatchEvent(new this.#window.Event("pagehide"));
        this.#window.document.dispatchEvent(new this.#window.Event("visibilitychange", { bubbles: true }));
      }
      await this.#opened?.[Symbol.asyncDispose]();
      [this.#opened, this.#window, this.#left] = [undefined, undefined, []];
      if (address === "about:blank") return;
      this.#opened = await openWindow(address, {
        cookies: this.#context.serverCookies,
        send: async (url, init) => await this.#context.send(this, url, init),
        prepare: (window) => this.#prepare(window, arrival),
      });
      this.emit("load");
    });
    this.#loading = loaded.catch(() => {}).then(() => void (this.#loads -= 1));
    return loaded;
  }

  #prepare(window, { type, referrer }) {
    this.#window = window;
    const { document, history, location } = window;
    if (!this.#sessions.has(location.origin)) this.#sessions.set(location.origin, new Storage());
    define(window, "sessionStorage", this.#sessions.get(location.origin));
    this.#context.prepare(window);
    define(document, "referrer", referrer);
    const navigation = { type, name: location.href };
    const getEntriesByType = (kind) => (kind === "navigation" ? [navigation] : []);
    define(window, "performance", { now: () => performance.now(), getEntriesByType });

    const report = (error) => void (this.#window === window && this.#context.errors.push(error));
    window.addEventListener("error", ({ error }) => report(error));
    const leave = (address) =>
      void this.#navigate(new URL(address, location.href).href, { type: "navigate", referrer: location.href }).catch(
        () => {},
      );
    Object.assign(location, { assign: leave, replace: leave, reload: () => void this.reload().catch(() => {}) });
    Object.assign(window, { open: leave, confirm: (text) => this.#ask(text), print() {}, reportError: report });
    define(window, "console", { ...console, warn() {}, error: (...parts) => report(new Error(parts.join(" "))) });
    document.getAnimations = () => [];
    document.fonts = { load: async () => [] };
    deferEvent(document, "selectionchange");
    const createInSpace = document.createElementNS.bind(document);
    document.createElementNS = (space, name) => {
      const element = createInSpace(space, name);
      if (name === "dialog") deferEvent(element, "close");
      return element;
    };

    const [push, create] = [history.pushState.bind(history), document.createElement.bind(document)];
    history.pushState = (...entry) => {
      this.#left.push(location.href);
      push(...entry);
      this.emit("framenavigated", this);
    };
    // The page also clicks links and file inputs that it never adds to the document.
    const onClick = (event) => this.#offerFiles(event);
    window.addEventListener("click", onClick);
    document.createElement = (name) => {
      const element = create(name);
      if (name === "a" || name === "input") element.addEventListener("click", onClick);
      return element;
    };
    this.emit("framenavigated", this);
    for (const script of [...this.#context.scripts, ...this.#scripts]) runIn(window, script);
  }

  #ask(message) {
    let isAccepted = false;
    const accept = async () => void (isAccepted = true);
    this.emit("dialog", { message: () => message, accept, dismiss: async () => {} });
    return isAccepted;
  }

  #offerFiles(event) {
    const { target } = event;
    if (target.type === "file") this.emit("filechooser", { setFiles: async (files) => chooseFiles(target, files) });
    if (event.defaultPrevented || !target.hasAttribute?.("download")) return;
    event.preventDefault();
    const source = target.href.startsWith("blob:") ? resolveObjectURL(target.href) : this.#window.fetch(target.href);
    const bytes = Promise.resolve(source).then(async (body) => Buffer.from(await body.arrayBuffer()));
    this.emit("download", {
      suggestedFilename: () => target.getAttribute("download"),
      saveAs: async (file) => await writeFile(file, await bytes),
      createReadStream: async () => [await bytes],
    });
  }
}

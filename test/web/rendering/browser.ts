/** A world with pages behind Playwright's interface: windows in the small form, Chromium in the full one. */
import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { Storage } from "happy-dom";
import { sized } from "../../support/forms.ts";
import { openWorld } from "../../support/world/index.ts";
import { Tab } from "./tab.ts";

/** Call this in the place of `openWorld`. */
export async function openWorldWithPages(t) {
  if (sized(false, true)) {
    const { NO_BROWSER } = await import("../browser.ts");
    if (!NO_BROWSER) return await (await import("../../support/world/browser.ts")).openWorldWithBrowser(t);
  }
  const contexts = [];
  const browser = {
    newContext: async (options = {}) => contexts[contexts.push(new Profile(options)) - 1],
    newPage: async (options) => await (await browser.newContext(options)).newPage(),
    contexts: () => contexts,
    async close() {
      for (const context of contexts) await context.close();
      assert.ifError(contexts.flatMap(({ errors }) => errors)[0]);
    },
  };
  const world = await openWorld(t);
  t.after(async () => await browser.close());
  return { world, browser };
}

/** Playwright's `BrowserContext`: one user's storage, cookies and line. */
class Profile {
  limitMs = 60_000;
  /** What its pages have thrown or logged as an error. Any of it fails the test, so there is no event for it. */
  errors = [];
  scripts = [];
  serverCookies = new Map();
  #ownCookies = new Map();
  #storages = new Map();
  #tabs = [];
  #routes = [];
  #line = new AbortController();
  #locale;
  #ignoresCertificate;
  #events = new EventEmitter();
  #exposed = {};

  constructor({ locale = "en-US", ignoreHTTPSErrors = false }) {
    this.#ignoresCertificate = ignoreHTTPSErrors;
    this.#locale = locale;
  }

  pages = () => this.#tabs;
  on = (type, listener) => this.#events.on(type, listener);
  exposeFunction = async (name, work) => void (this.#exposed[name] = work);
  setDefaultTimeout = (ms) => void (this.limitMs = ms);
  addInitScript = async (script) => void this.scripts.push(script);
  route = async (pattern, handle, { times = Infinity } = {}) => void this.#routes.unshift({ pattern, handle, times });
  unrouteAll = async () => void (this.#routes = []);

  async newPage() {
    const tab = new Tab(this);
    this.#tabs.push(tab);
    this.#events.emit("page", tab);
    return tab;
  }

  async close() {
    for (const tab of this.#tabs) await tab.close();
  }

  async setOffline(isOffline) {
    if (isOffline) this.#line.abort(new TypeError("Failed to fetch"));
    else this.#line = new AbortController();
    for (const tab of this.#tabs.filter((each) => each.url() !== "about:blank"))
      await tab.evaluate((type) => dispatchEvent(new Event(type)), isOffline ? "offline" : "online");
  }

  prepare(window) {
    Object.assign(window, this.#exposed);
    const { origin } = window.location;
    if (!this.#storages.has(origin)) this.#storages.set(origin, new Storage());
    Object.defineProperty(window, "localStorage", { value: this.#storages.get(origin) });
    Object.defineProperties(window.navigator, {
      // happy-dom has null, which no browser has.
      locks: { value: undefined },
      language: { value: this.#locale },
      languages: { value: [this.#locale] },
      onLine: { get: () => !this.#line.signal.aborted },
    });
    Object.defineProperty(window.document, "cookie", {
      get: () => [...this.#ownCookies.values()].join("; "),
      set: (cookie) => {
        const [name] = cookie.split("=");
        if (/max-age=0\b/i.test(cookie)) this.#ownCookies.delete(name);
        else this.#ownCookies.set(name, cookie.split(";")[0]);
      },
    });
  }

  async send(tab, url, init) {
    const request = { url: () => url.href, method: () => init.method ?? "GET", postData: () => init.body ?? null };
    tab.emit("request", request);
    const signal = AbortSignal.any([init.signal, this.#line.signal]);
    const pass = async () => await fetch(url, { ...init, signal, ignoresCertificate: this.#ignoresCertificate });
    const route = this.#routes.find(({ pattern, times }) => times > 0 && pattern.test(url.href));
    if (route !== undefined) route.times -= 1;
    const response = await (route === undefined ? pass() : answerOf(route.handle, request, pass, signal));
    if (request.method() === "POST" && tab.hasListener("requestfinished")) {
      const text = response.clone().text();
      const finished = {
        headers: () => Object.fromEntries(init.headers),
        response: async () => ({ text: () => text }),
      };
      text.then(
        () => tab.emit("requestfinished", { ...request, ...finished }),
        () => {},
      );
    }
    tab.emit("response", { url: request.url, ok: () => response.ok, request: () => request });
    return response;
  }
}

function answerOf(handle, request, pass, signal) {
  return new Promise((resolve, reject) => {
    signal.addEventListener("abort", () => reject(signal.reason));
    handle({
      request: () => request,
      continue: async () => resolve(pass()),
      abort: async () => reject(new TypeError("Failed to fetch")),
      fulfill: async ({ status, body, json }) =>
        resolve(json === undefined ? new Response(body, { status }) : Response.json(json, { status })),
    });
  });
}

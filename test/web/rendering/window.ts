/**
 * Runs the real page in happy-dom, against real servers on loopback. That takes a fraction of Chromium's time, but
 * there is no layout, worker or WebRTC.
 */
import assert from "node:assert/strict";
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { Script } from "node:vm";
import { build, stop } from "esbuild";
import { GlobalWindow } from "happy-dom";
import { clientBuildOptions } from "../../../src/servers/page/client-build.ts";
import { eventually } from "../../support/eventually.ts";
import { currentWorld } from "../../support/world/current.ts";
import { paste, pressKey } from "./locator.ts";

const ROOT = path.resolve(import.meta.dirname, "../../..");
/** From this path, `npm test -- FILE` learns that these tests load the page's files. */
const ENTRY = "../../../web/main.tsx";
/** Node's fetch needs Node's own classes. */
const FROM_NODE = { AbortController, AbortSignal, Blob, File, Headers, Response, TransformStream, URL };

/** It is larger than the rest of the page, and needs a canvas. */
const WITHOUT_PDF_VIEWER = {
  name: "without-pdf-viewer",
  setup(bundler) {
    bundler.onLoad({ filter: /pdfjs-dist/ }, () => ({ contents: "module.exports = {};" }));
  },
};

let compiled;

/** The bundled code as one function, whose global scope is its argument. */
async function compile(input) {
  const options = clientBuildOptions(ROOT, "unused", "node");
  const { outputFiles } = await build({
    ...options,
    ...input,
    define: { ...options.define, "import.meta.url": "location.href" },
    loader: { ...options.loader, ".css": "empty" },
    plugins: [WITHOUT_PDF_VIEWER, ...options.plugins],
    splitting: false,
    minify: false,
    metafile: false,
    write: false,
  });
  await stop();

  const { text } = outputFiles.find((file) => file.path.endsWith(".js"));
  const code = `(scope) => { with (scope) return (async () => { "use strict"; ${text}\n})(); }`;
  return new Script(code, { filename: "page.js" }).runInThisContext();
}

/** Follows redirects itself, because they set the cookies. */
function fetchWithCookies(origin, closed, cookies, send) {
  return async function request(address, init = {}) {
    const url = new URL(address, origin);
    assert.ok(currentWorld() || url.hostname === "127.0.0.1", "a test's page may reach only loopback");
    const headers = new Headers(init.headers);
    headers.set("cookie", [...cookies.values()].join("; "));
    headers.set("sec-fetch-site", "same-origin");
    if (init.method === "POST") headers.set("origin", origin);

    const signal = AbortSignal.any([init.keepalive ? [] : closed, init.signal ?? []].flat());
    const response = await send(url, { ...init, headers, signal, redirect: "manual" });
    for (const cookie of response.headers.getSetCookie()) cookies.set(cookie.split("=")[0], cookie.split(";")[0]);

    const next = response.headers.get("location");
    if (next === null) return Object.assign(response, { address: url.href });
    const target = new URL(next, url);
    target.hash ||= url.hash;
    return await request(target, init);
  };
}

/** happy-dom has no `EventSource`. */
function eventSourceOver(request) {
  return class extends EventTarget {
    #closing = new AbortController();

    constructor(address) {
      super();
      const fail = () => this.#closing.signal.aborted || this.dispatchEvent(new Event("error"));
      this.#read(address).then(fail, fail);
    }

    close() {
      this.#closing.abort();
    }

    async #read(address) {
      const response = await request(address, { signal: this.#closing.signal });
      let rest = "";
      for await (const text of response.body.pipeThrough(new TextDecoderStream())) {
        const lines = (rest + text).split("\n");
        rest = lines.pop();
        for (const line of lines.filter((candidate) => candidate.startsWith("data:")))
          this.dispatchEvent(new MessageEvent("message", { data: line.slice("data:".length) }));
      }
    }
  };
}

/** Each window has a storage of its own, so it has no other tab to talk to. */
class SilentChannel extends EventTarget {
  postMessage() {}
  close() {}
}

/** There is no layout, and some views draw nothing without a width. */
class LaptopWidth {
  observe(element) {
    Object.defineProperty(element, "clientWidth", { value: 1280, configurable: true });
  }

  unobserve() {}
  disconnect() {}
}

const textOf = (element) => element.textContent.replaceAll(/\s+/g, " ").trim();

/** Returns the exports of these files of `web/`, which run in an empty window and use the test's timers. */
export async function pageModules(t, ...files) {
  const imports = files.map((file, index) => `import * as m${index} from "./web/${file}";`);
  const contents = `${imports.join("")} Object.assign(exported, ${files.map((_, index) => `m${index}`).join()});`;
  const run = await compile({ entryPoints: [], stdin: { contents, resolveDir: ROOT } });

  const window = new GlobalWindow({ url: "http://127.0.0.1/" });
  t.after(async () => await window.happyDOM.close());
  Object.assign(window, FROM_NODE, {
    BroadcastChannel: SilentChannel,
    clearTimeout: (timer) => clearTimeout(timer),
    exported: {},
    globalThis: window,
    setTimeout: (work, ms) => setTimeout(() => work(), ms),
  });
  await run(window);
  return window.exported;
}

/** happy-dom keeps the real clocks and timers, which a world's time would outrun. */
function timersUntil(closed) {
  const whileOpen = (start) => (work, ms) => start(() => closed.aborted || work(), ms);
  return {
    setTimeout: whileOpen(setTimeout),
    setInterval: whileOpen(setInterval),
    clearTimeout,
    clearInterval,
    Date,
    performance,
  };
}

/** Requests that match `held` get no reply, as on a slow link. `prepare` gets the window before the page does. */
export async function openWindow(link, { held, prepare, cookies = new Map(), send = fetch } = {}) {
  const run = await (compiled ??= compile({ entryPoints: [path.join(import.meta.dirname, ENTRY)] }));
  const closing = new AbortController();
  const request = fetchWithCookies(new URL(link).origin, closing.signal, cookies, send);
  const response = await request(link, { headers: { accept: "text/html" } });
  assert.equal(response.status, 200);

  const errors = [];
  const device = { prefersReducedMotion: "reduce" };
  const settings = { disableCSSFileLoading: true, disableJavaScriptFileLoading: true, device };
  const window = new GlobalWindow({ url: response.address, settings });
  const { document } = window;
  document.write((await response.text()).replaceAll(/<script.*?<\/script>|<link.*?>/gs, ""));
  window.addEventListener("error", ({ error }) => errors.push(error));
  Object.assign(window, FROM_NODE, {
    BroadcastChannel: SilentChannel,
    EventSource: eventSourceOver(request),
    fetch: async (address, init) => await (held?.test(address) ? new Promise(() => {}) : request(address, init)),
    ResizeObserver: LaptopWidth,
    globalThis: window,
    reportError: (error) => errors.push(error),
    ...(currentWorld() && timersUntil(closing.signal)),
  });
  let hasLeft = false;
  for (const name of ["assign", "replace", "reload"]) {
    const leave = window.location[name].bind(window.location);
    window.location[name] = (address) => {
      hasLeft = true;
      if (address !== undefined) leave(address);
    };
  }
  prepare?.(window);
  await run(window);

  const matching = (selector, text) =>
    [...document.querySelectorAll(selector)].find((element) => textOf(element).includes(text));

  /** Waits for an element that contains this text. */
  const find = async (selector, text = "") =>
    await waitFor(`${selector} shows "${text}"`, () => matching(selector, text));

  async function waitFor(what, read) {
    try {
      await eventually(what, () => errors.length > 0 || Boolean(read()));
    } catch (error) {
      assert.fail(`${error.message}; the page has: ${textOf(document.body).slice(0, 2000)}`);
    }
    assert.ifError(errors[0]);
    return read();
  }

  /** The control with this label, or else with one that contains it. */
  const field = async (label) =>
    await waitFor(`a field "${label}"`, () => {
      const around = matching("label", label);
      return (
        document.querySelector(`[aria-label="${label}"]`) ?? around?.control ?? around?.querySelector("input, textarea")
      );
    });

  async function close() {
    if (closing.signal.aborted) return;
    await window.happyDOM.close();
    closing.abort();
  }

  return {
    document,
    find,
    field,
    gone: async (selector, text) => await waitFor(`no ${selector} shows "${text}"`, () => !matching(selector, text)),
    click: async (text) => (await find(":is(a, button):not([disabled])", text)).click(),
    /** Presses the button of exactly this name. `within` is a selector or an element. */
    async press(name, within = "body") {
      const buttons = () => [
        ...(typeof within === "string"
          ? document.querySelectorAll(`${within} button`)
          : within.querySelectorAll("button")),
      ];
      const isMeant = (button) => !button.disabled && (button.getAttribute("aria-label") ?? textOf(button)) === name;
      (await waitFor(`a button "${name}"`, () => buttons().find(isMeant))).click();
    },
    async fill(label, value) {
      const control = await field(label);
      control.value = value;
      control.dispatchEvent(new window.Event("input", { bubbles: true }));
      await delay(0);
    },
    async choose(label, value) {
      const list = await field(label);
      list.value = value;
      for (const type of ["input", "change"]) list.dispatchEvent(new window.Event(type, { bubbles: true }));
      await delay(0);
    },
    /** Replaces the editor's text. */
    async write(text) {
      const editor = await find(".editor-pane .cm-content");
      pressKey(editor, "Control+a");
      paste(editor, text);
      await delay(0);
    },
    /** Waits until the page leaves or reloads. happy-dom loads no other document, so a new window gets its storage. */
    async follow() {
      await waitFor("it leaves", () => hasLeft);
      function copyStorage(next) {
        for (const kind of ["localStorage", "sessionStorage"])
          for (const [name, text] of Object.entries(window[kind])) next[kind].setItem(name, text);
        for (const cookie of document.cookie.split("; ")) next.document.cookie = `${cookie}; path=/`;
      }
      const next = await openWindow(window.location.href, { prepare: copyStorage, cookies });
      await close();
      return next;
    },
    /** Follows a link to this path. */
    go: (href) => document.body.appendChild(Object.assign(document.createElement("a"), { href })).click(),
    [Symbol.asyncDispose]: close,
  };
}

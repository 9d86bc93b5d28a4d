/** A `Sandbox` that lives in a real browser. Its page comes from a plain server, under a sub-path. */
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import path from "node:path";
import { build } from "esbuild";
import { WebSocketServer } from "ws";
import { browserHost } from "../../../sandbox/browser/bundling/index.ts";
import { toolchainFiles } from "../../../sandbox/index.ts";
import { PACK_LANGUAGES } from "../../../protocol/model/language-table.ts";
import { pageHeaders } from "../../../src/servers/http/headers.ts";
import { testPack } from "../../sandbox/packs/test-pack.ts";
import { NO_BROWSER, startFullBrowser } from "../browser.ts";
import { ENGINES } from "../engines/drivers.ts";
import { decode, encode } from "./wire.ts";

/** Under a name, the page is not a secure context, like one from a classroom's host. */
async function startChromium(t) {
  const browser = await startFullBrowser("--host-resolver-rules=MAP classroom.test 127.0.0.1");
  t.after(() => browser.close());
  const page = await browser.newPage();
  return { goto: (url) => page.goto(url.replace("127.0.0.1", "classroom.test")) };
}

export const CHROMIUM = { name: "Chromium", skip: NO_BROWSER, start: startChromium };

/** `BROWSERS=Firefox,WebKit` chooses some. */
export const BROWSERS = [CHROMIUM, ...ENGINES].filter(({ name }) => process.env["BROWSERS"]?.includes(name) ?? true);

const prepared = new Map();
const paths = new Map();

async function manifestOf(language) {
  const pack = PACK_LANGUAGES.includes(language) ? await testPack(language) : undefined;
  const files = await toolchainFiles(language, { pack });
  for (const [name, file] of files.paths) paths.set(name, file);
  return JSON.stringify(files.manifest);
}

async function contentOf(url) {
  const name = path.posix.basename(url.pathname);
  if (name === "contest") return '<!doctype html><script type="module" src="page.js"></script>';
  if (name === "file")
    return await readFile(path.join(url.searchParams.get("directory"), url.searchParams.get("name")));
  if (name === "page.js") {
    const entryPoints = [path.join(import.meta.dirname, "page.ts")];
    const built = await build({ entryPoints, bundle: true, write: false, format: "esm", plugins: [browserHost()] });
    return built.outputFiles[0].contents;
  }
  if (!name.endsWith(".json")) return await readFile(paths.get(name));
  if (!prepared.has(name)) prepared.set(name, manifestOf(path.parse(name).name));
  return await prepared.get(name);
}

export async function openRemoteSandbox(browser) {
  const cleanups = [];
  /** `tamper` may change a response, or throw to refuse it. */
  const site = { requests: [], tamper: (_name, content) => content };
  // oxlint-disable-next-line typescript/no-misused-promises -- a rejection fails the test
  const server = createServer(async ({ url }, response) => {
    site.requests.push(url);
    try {
      const content = site.tamper(url, await contentOf(new URL(url, "http://site")));
      const type = url.endsWith(".js") ? "text/javascript" : url.endsWith("/") ? "text/html" : "text/plain";
      const policy = pageHeaders(undefined, "'self' http: ws:")["content-security-policy"];
      response.writeHead(200, { "content-type": type, "content-security-policy": policy }).end(content);
    } catch (error) {
      if (error.code?.startsWith("DIKAST")) console.error(error);
      response.writeHead(404).end();
    }
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const connected = once(new WebSocketServer({ server }), "connection");
  const origin = `http://127.0.0.1:${server.address().port}`;
  const driver = await browser.start({ after: (cleanup) => cleanups.push(cleanup) });
  await driver.goto(`${origin}/contest/`);
  const [socket] = await connected;
  const listeners = [];
  socket.on("message", (data) => {
    const message = decode(String(data));
    listeners[message.id](message);
  });
  socket.on("close", () => {
    for (const listener of listeners) listener({ error: "the page has crashed or closed" });
  });

  const call = (method, args, { signal, onProgress, onTest } = {}) =>
    new Promise((resolve, reject) => {
      if (socket.readyState !== socket.OPEN) throw new Error("the page has gone");
      const id = listeners.length;
      listeners.push(({ progress, report, result, profile, error }) => {
        if (progress) return onProgress?.(progress);
        if (report) return onTest(report);
        if (error) return reject(signal?.aborted ? signal.reason : new Error(error));
        sandbox.profile = profile;
        resolve(result);
      });
      const abort = () => socket.send(encode({ id, method: "abort" }));
      socket.send(encode({ id, method, args, reports: onTest !== undefined, isAborted: signal?.aborted }));
      signal?.addEventListener("abort", abort);
    });
  const sandbox = {
    profile: undefined,
    site,
    origin,
    call,
    judge: (task, options) => call("judge", [task], options),
    run: (task, options) => call("run", [task], options),
    prepare: (problem, directory, options) => call("prepare", [problem, directory], options),
    warm: (languages, options) => call("warm", [languages], options),
    async close() {
      socket.terminate();
      for (const cleanup of cleanups) await cleanup();
      server.closeAllConnections();
      server.close();
    },
  };
  await call("download", [["javascript"]]);
  return sandbox;
}

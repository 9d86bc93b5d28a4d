/**
 * Drives Debian's Firefox (WebDriver BiDi) and WebKitGTK (classic WebDriver). Playwright works only with its own
 * patched builds of these two, which are not in any package registry.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import path from "node:path";
import type { TestContext } from "node:test";
import { freePort } from "../../support/ports.ts";
import { temporaryDirectory } from "../../support/directories.ts";
import { eventually } from "../../support/eventually.ts";

export interface Driver {
  goto(url: string): Promise<void>;
  /** The expression's value must survive JSON. */
  evaluate(expression: string): Promise<unknown>;
  /** Input sources with their actions, as WebDriver defines them. */
  act(actions: readonly object[]): Promise<void>;
  /** A PNG in base64. */
  screenshot(): Promise<string>;
}

const FIREFOX = "/usr/bin/firefox-esr";
const WEBKIT = "/usr/bin/WebKitWebDriver";
const XVFB = "/usr/bin/Xvfb";
const START_MS_MAX = 120_000;
const WINDOW = { width: 1280, height: 800 };

const missing = (...programs: string[]) => {
  const absent = programs.find((program) => !existsSync(program));
  return absent === undefined ? false : `there is no ${absent}`;
};

export const ENGINES = [
  { name: "Firefox", skip: missing(FIREFOX), start: startFirefox },
  { name: "WebKit", skip: missing(WEBKIT, XVFB), start: startWebKit },
];

/** Without name resolution, Firefox cannot reach its maker's services. The page is at 127.0.0.1. */
const FIREFOX_PREFERENCES = {
  "network.dns.disabled": true,
  "network.trr.mode": 5,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
};

async function startFirefox(t: TestContext): Promise<Driver> {
  const started: ChildProcess[] = [];
  t.after(() => stopAll(started));
  const profile = await temporaryDirectory(t);
  const lines = Object.entries(FIREFOX_PREFERENCES).map(([name, value]) => `user_pref("${name}", ${value});`);
  await writeFile(path.join(profile, "user.js"), lines.join("\n"));
  const args = ["--headless", "--no-remote", "--profile", profile, "--remote-debugging-port", "0"];
  const log = launch(started, FIREFOX, args, { HOME: profile });
  const address = () => /WebDriver BiDi listening on (\S+)/.exec(log())?.[1];
  await eventually("Firefox listens", () => address() !== undefined, START_MS_MAX);
  const socket = new WebSocket(`${address()}/session`);
  await once(socket, "open");
  const pending = new Map<number, (reply: Record<string, unknown>) => void>();
  socket.addEventListener("message", ({ data }) => {
    const reply = JSON.parse(String(data));
    pending.get(reply.id)?.(reply);
  });
  const send = async <Result>(method: string, params: object) => {
    const id = pending.size;
    const reply = await new Promise<Record<string, unknown>>((resolve) => {
      pending.set(id, resolve);
      socket.send(JSON.stringify({ id, method, params }));
    });
    if (reply["type"] === "error") throw new Error(`${method}: ${String(reply["message"])}`);
    return reply["result"] as Result;
  };
  await send("session.new", { capabilities: {} });
  const { context } = await send<{ context: string }>("browsingContext.create", { type: "tab" });
  await send("browsingContext.setViewport", { context, viewport: WINDOW });
  return {
    goto: (url) => send("browsingContext.navigate", { context, url, wait: "complete" }),
    act: (actions) => send("input.performActions", { context, actions }),
    screenshot: async () => (await send<{ data: string }>("browsingContext.captureScreenshot", { context })).data,
    async evaluate(code) {
      const params = { expression: `JSON.stringify((${code}) ?? null)`, target: { context }, awaitPromise: false };
      const reply = await send<{ result?: { value: string }; exceptionDetails?: object }>("script.evaluate", params);
      if (reply.result === undefined) throw new Error(JSON.stringify(reply.exceptionDetails));
      return JSON.parse(reply.result.value);
    },
  };
}

async function startWebKit(t: TestContext): Promise<Driver> {
  const started: ChildProcess[] = [];
  t.after(() => stopAll(started));
  const home = await temporaryDirectory(t);
  const display = launch(started, XVFB, ["-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1280x900x24"], {});
  const number = () => /^(\d+)\n/m.exec(display())?.[1];
  await eventually("the display is ready", () => number() !== undefined, START_MS_MAX);
  const port = await freePort();
  // Otherwise GTK starts a session bus and an accessibility bus, which leave the process group and outlive the test.
  const withoutBuses = { DBUS_SESSION_BUS_ADDRESS: "disabled:", NO_AT_BRIDGE: "1", GTK_A11Y: "none" };
  const environment = { HOME: home, DISPLAY: `:${number()}`, WEBKIT_DISABLE_COMPOSITING_MODE: "1", ...withoutBuses };
  launch(started, WEBKIT, [`--port=${port}`], environment);
  const send = async <Result>(route: string, body?: object) => {
    const options = body === undefined ? {} : { method: "POST", body: JSON.stringify(body) };
    const response = await fetch(`http://127.0.0.1:${port}${route}`, options);
    const { value } = (await response.json()) as { value: Result };
    if (!response.ok) throw new Error(`${route}: ${JSON.stringify(value)}`);
    return value;
  };
  await eventually("WebKit's driver listens", () => send("/status").then(Boolean, () => false), START_MS_MAX);
  const session = `/session/${(await send<{ sessionId: string }>("/session", { capabilities: {} })).sessionId}`;
  await send(`${session}/window/rect`, WINDOW);
  return {
    goto: (url) => send(`${session}/url`, { url }),
    act: (actions) => send(`${session}/actions`, { actions }),
    screenshot: () => send(`${session}/screenshot`),
    evaluate: (code) => send(`${session}/execute/sync`, { script: `return (${code})`, args: [] }),
  };
}

/** Starts a program in its own process group, and returns a function that reads its output so far. */
function launch(started: ChildProcess[], program: string, args: string[], environment: Record<string, string>) {
  const child = spawn(program, args, { detached: true, env: { ...process.env, ...environment } });
  started.push(child);
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (bytes) => (output += String(bytes)));
  return () => output;
}

async function stopAll(started: ChildProcess[]) {
  for (const child of started.toReversed()) {
    if (child.pid === undefined || child.exitCode !== null) continue;
    process.kill(-child.pid, child.spawnfile === XVFB ? "SIGTERM" : "SIGKILL");
    await once(child, "exit");
  }
}

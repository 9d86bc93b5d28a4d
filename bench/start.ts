/**
 * `npm start` as a newcomer sees it: the time to the page's address, to the page itself, and to a contest that takes
 * submissions. Limits: 2 s for something to see, 10 s for the contest. The first start after a change of the sources
 * builds the page and the nodes' bundle: it is told apart.
 *
 *     node bench/start.ts [starts]
 */
import { spawn } from "node:child_process";
import { loadavg } from "node:os";
import path from "node:path";
import { createInterface } from "node:readline";
import { median } from "./support/statistics.ts";

const ROOT = path.resolve(import.meta.dirname, "..");
const starts = Number(process.argv[2] ?? 5);

interface Started {
  readonly addressMs: number;
  readonly pageMs: number;
  readonly readyMs: number;
}

async function startOnce(): Promise<Started> {
  const from = performance.now();
  const child = spawn("npm", ["start", "--", "--json", "--no-open"], {
    cwd: ROOT,
    stdio: ["ignore", "pipe", "inherit"],
    env: { ...process.env, DIKAST_NEARBY: "off" },
  });
  const ended = new Promise((resolve) => child.on("exit", resolve));
  let [addressMs, readyMs] = [Number.NaN, Number.NaN];
  let page = Promise.resolve(Number.NaN);
  for await (const line of createInterface({ input: child.stdout })) {
    if (!line.startsWith("{")) continue;
    const event = JSON.parse(line) as { readonly type: string; readonly address?: string };
    if (event.type === "page") {
      addressMs = performance.now() - from;
      page = load(event.address ?? "").then(() => performance.now() - from);
    }
    if (event.type !== "ready") continue;
    readyMs = performance.now() - from;
    child.stdout.resume();
    break;
  }
  child.kill("SIGTERM");
  await ended;
  return { addressMs, pageMs: await page, readyMs };
}

/** As a browser does: the address with its token leads to the page, which names its script. */
async function load(address: string): Promise<void> {
  const welcome = await fetch(address, { redirect: "manual" });
  const headers = { cookie: welcome.headers.get("set-cookie")?.split(";")[0] ?? "" };
  const html = await (await fetch(new URL("/", address), { headers })).text();
  const script = /src="([^"]+)"/.exec(html)?.[1];
  if (script === undefined) throw new Error(`no page at ${address}`);
  await (await fetch(new URL(script, address), { headers })).arrayBuffer();
}

const inSeconds = (ms: number): string => (ms / 1000).toFixed(2).padStart(8);
const told = (what: string, { addressMs, pageMs, readyMs }: Started): void =>
  console.log(`${what.padEnd(8)}${[addressMs, pageMs, readyMs].map(inSeconds).join("")}   ${loadavg()[0]?.toFixed(1)}`);

console.log("s to     address    page   ready   load");
told("first", await startOnce());
const all: Started[] = [];
for (let count = 0; count < starts; count += 1) {
  all.push(await startOnce());
  told(`${count + 2}`, all.at(-1) as Started);
}
const medianOf = (key: keyof Started): number => median(all.map((each) => each[key]));
told("median", { addressMs: medianOf("addressMs"), pageMs: medianOf("pageMs"), readyMs: medianOf("readyMs") });

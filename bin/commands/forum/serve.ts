/** `dikast forum serve`. */
import { readFile } from "node:fs/promises";
import { isIP } from "node:net";
import process from "node:process";
import { type Command, InvalidArgumentError } from "commander";
import { SETTINGS } from "../../../src/node/config/index.ts";
import { lockDirectory } from "../../../src/node/store/index.ts";
import { changeRules, type ForumOptions, serveForum } from "../../../src/servers/forum/index.ts";
import { CommandError, print, printable, printJson, printNote, usageError } from "../../support/output.ts";
import { loadForum } from "./owner.ts";
import { preventSleep } from "../../../system/platform/index.ts";

const PORT = 8090;

interface ServeOptions {
  readonly port: number;
  readonly address?: string;
  readonly title?: string;
  readonly trustedProxies?: string;
  readonly tlsCert?: string;
  readonly tlsKey?: string;
  readonly json?: true;
}

export function registerServe(forum: Command): void {
  forum
    .command("serve")
    .description("serve a forum until it is stopped")
    .argument("<folder>", "where the forum keeps its entries; it is created if it does not exist")
    .option("--port <number>", "the port of its page, or 0 for any free one", portNumber, PORT)
    .option("--address <ip>", "listen only on this address (default: all)", ipAddress)
    .option("--title <text>", "the page's heading, which is kept for later starts")
    .option("--trusted-proxies <ranges>", "the reverse proxies whose X-Forwarded-For header is believed", proxyRanges)
    .option("--tls-cert <file>", "a certificate (PEM) with which the forum is served over HTTPS")
    .option("--tls-key <file>", "the certificate's private key, if it is in a separate file")
    .option("--json", "print JSON Lines")
    .addHelpText("after", '\nExample:\n  dikast forum serve forum/ --title "Weekly rounds"\n')
    .action(serve);
}

async function serve(folder: string, options: ServeOptions): Promise<void> {
  const { port, address, title, trustedProxies = "", json } = options;
  const tls = await tlsOf(options);
  await changeRules(folder, () => (title === undefined ? {} : { title }));
  const lock = await lockDirectory(folder);
  try {
    const store = await loadForum(folder);
    const seen = new Set(store.listed().map(({ entry }) => entry.contest));
    const onPosted: ForumOptions["onPosted"] = ({ contest, name, creator }) => {
      if (json) printJson({ type: "posted", contest, name, creator });
      else if (!seen.has(contest)) print(`${creator} has posted ${printable(name)} (${contest.slice(0, 12)})`);
      seen.add(contest);
    };
    const forum = await serveForum({ store, address, port, tls, trustedProxies, onPosted }).catch(listenFailed);
    const host = address === undefined ? "localhost" : address.includes(":") ? `[${address}]` : address;
    const url = `${tls === undefined ? "http" : "https"}://${host}:${forum.port}/`;
    const { isOpen, allowed } = store.rules;
    if (json) printJson({ type: "ready", url });
    else print(`the forum is at ${url}; press Ctrl-C to stop it`);
    if (!json && !isOpen && Object.keys(allowed).length === 0)
      print(`no one may post yet; allow an organizer with: dikast forum allow ${folder} NODE_ID`);
    const allowSleep = stayAwake();
    await new Promise((resolve) => {
      for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.once(signal, resolve);
    });
    allowSleep?.();
    await forum.close();
  } finally {
    await lock.release();
  }
}

/** Contestants find their invites here. */
function stayAwake(): (() => void) | undefined {
  if (SETTINGS.keepAwake.read(process.env[SETTINGS.keepAwake.variable] ?? "") === "off") return undefined;
  return preventSleep((reason) => {
    if (process.stderr.isTTY)
      printNote(`warning: cannot keep this machine awake (${reason}); turn off automatic sleep\n`);
  });
}

function listenFailed(error: NodeJS.ErrnoException): never {
  if (error.code === "EADDRINUSE")
    throw new CommandError("DIKAST_PORT_TAKEN", "the forum's port is already in use; choose another with --port");
  throw new CommandError("DIKAST_LISTEN_FAILED", `the forum cannot listen: ${error.message}`);
}

async function tlsOf({ tlsCert, tlsKey }: ServeOptions): Promise<ForumOptions["tls"]> {
  if (tlsCert !== undefined)
    return { cert: await readFile(tlsCert, "utf8"), key: await readFile(tlsKey ?? tlsCert, "utf8") };
  if (tlsKey !== undefined) throw usageError("--tls-key needs --tls-cert");
  return undefined;
}

function portNumber(text: string): number {
  if (/^\d{1,5}$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new InvalidArgumentError("Expected a port from 0 to 65535.");
}

function ipAddress(text: string): string {
  if (isIP(text) !== 0) return text;
  throw new InvalidArgumentError("Expected an IP address.");
}

function proxyRanges(text: string): string {
  const ranges = SETTINGS.trustedProxies.read(text);
  if (ranges !== undefined) return ranges;
  throw new InvalidArgumentError(`Expected ${SETTINGS.trustedProxies.expected}.`);
}

/**
 * A contest of real processes with the fake sandbox, run from any checkout. The sage and its standbys share the guests.
 * This process runs the guests with that checkout's client, and retries nothing itself.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";
import type * as Api from "../../src/api/client/index.ts";
import type * as GuestClient from "../../src/guest-client/index.ts";
import { eventually } from "../../test/support/eventually.ts";
import { publicYaml } from "../../test/support/public-settings.ts";
import { PACKAGE, writeTree } from "../../test/support/trees.ts";
import { useLightBrowser } from "./light-browser.ts";

const START_MS_MAX = 120_000;
const RECONNECT_MS = 1000;
const JOINING_AT_ONCE = 20;

export interface Setup {
  readonly checkout: string;
  readonly nodes: number;
  readonly standbys: number;
  readonly guests: number;
  /** A folder for a processor profile of each node. */
  readonly profile: string | undefined;
}

/** The times are those of `performance.now()` at the guest, and infinite until they have come. */
export interface Sent {
  readonly sentAt: number;
  receiptAt: number;
  verdictAt: number;
  /** The code of the error with which the client gave it up. */
  lostWith?: string;
}

export interface Contest {
  /** The processes by role. */
  readonly roles: () => Promise<Readonly<Record<"guests" | "host" | "leader" | "members", readonly number[]>>>;
  readonly blocks: () => Promise<number>;
  /** The verdicts that the organizer's machines still have to run again. */
  readonly unconfirmed: () => Promise<number>;
  readonly sageDirectory: string;
  readonly unjudged: ReadonlySet<Sent>;
  readonly submit: () => Sent;
  /** Lets the nodes write their profiles. */
  readonly stop: () => Promise<unknown>;
}

interface Ready {
  readonly node: string;
  readonly invite: string;
  readonly guests: readonly string[];
}

function ignore(): void {}

async function load<T>({ checkout }: Setup, file: string): Promise<T> {
  return (await import(pathToFileURL(path.join(checkout, file)).href)) as T;
}

export function profileFlags({ profile }: Setup): readonly string[] {
  return profile === undefined ? [] : ["--cpu-prof", "--cpu-prof-interval=2000", `--cpu-prof-dir=${profile}`];
}

/** The nodes and their files last until this process exits. */
async function startNodes(setup: Setup) {
  const directory = mkdtempSync(path.join(tmpdir(), "dikast-peak-"));
  const children: ChildProcess[] = [];
  process.on("exit", () => {
    for (const child of children) child.kill("SIGKILL");
    rmSync(directory, { recursive: true, force: true, maxRetries: 3 });
  });
  const start = async (name: string, command: readonly string[]): Promise<Ready & { readonly pid: number }> => {
    const flags = ["--json", "--stop-with-input", "--web", "off", "--sandbox", "fake", "--slots", "16"];
    const places = ["--listen", "/ip4/127.0.0.1/tcp/0", "--data-dir", path.join(directory, name)];
    const args = [...profileFlags(setup), path.join(setup.checkout, "bin/main.ts"), ...command, ...flags, ...places];
    const env = { ...process.env, DIKAST_NEARBY: "off" };
    const child = spawn(process.execPath, args, { env, stdio: ["pipe", "pipe", "inherit"] });
    children.push(child);
    const lines = createInterface({ input: child.stdout });
    for await (const line of lines) {
      if (!line.startsWith('{"type":"ready"')) continue;
      lines.close();
      setImmediate(() => child.stdout.resume());
      return { ...(JSON.parse(line) as Ready), pid: child.pid as number };
    }
    throw new Error(`${name} exited before it was ready`);
  };
  const contest = await writeTree(path.join(directory, "contest"), {
    ...Object.fromEntries(Object.entries(PACKAGE).map(([name, content]) => [`hello/${name}`, content])),
    "contest.yaml": publicYaml(
      "name: Peak\nproblems: [hello]\nregistration: open\ncluster_size: 3\nsession_length: 1h\n",
    ),
  });
  const sage = await start("sage", ["sage", "--contest", contest, "--guests", "127.0.0.1:0"]);
  const names = Array.from({ length: setup.nodes }, (_, index) => `n${index + 1}`);
  const nodes = await Promise.all(names.map((name) => start(name, ["join", sage.invite, "--name", name])));
  const sageDirectory = path.join(directory, "sage");
  const api = await (await load<typeof Api>(setup, "src/api/client/index.ts")).connectApi(sageDirectory);
  const standbys = await Promise.all(
    Array.from({ length: setup.standbys }, async (_, index) => {
      const { invite } = await api.call("standby-invite", {});
      return await start(`standby${index + 1}`, ["join", invite, "--guests", "127.0.0.1:0"]);
    }),
  );
  const stop = (): Promise<unknown> =>
    Promise.all(children.filter((child) => child.kill()).map((child) => once(child, "exit")));
  return { hosts: [sage, ...standbys], nodes, api, stop, sageDirectory };
}

/** Returns the function that submits as this guest. */
async function joinGuest(client: typeof GuestClient, address: string, name: string, unjudged: Set<Sent>) {
  const stored = new Map<string, string>();
  const storage = {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, text: string) => void stored.set(key, text),
    removeItem: (key: string) => void stored.delete(key),
  };
  const guest = await client.openGuest({ address, storage, checks: false, isPaged: true });
  await guest.register(name, null);
  type View = GuestClient.Guest["unsent"]["value"][number];
  const [own, views] = [new Map<string, Sent>(), new Map<string, View>()];
  const note = (view: View): void => {
    const sent = own.get(view.submission);
    // An event can overtake the reply that names the submission.
    if (sent === undefined) return void views.set(view.submission, view);
    if (view.receivedAt !== null) sent.receiptAt = Math.min(sent.receiptAt, performance.now());
    if (view.verdict !== null && unjudged.delete(sent)) sent.verdictAt = performance.now();
  };
  const listen = (): unknown =>
    guest.listen(
      (event) => {
        if (event.type === "submission") note(event.submission);
        // As the page does after it has reconnected.
        if (event.type === "hello" && own.size > 0)
          guest.ask("submissions", { of: guest.id }, ignore).then((reply) => reply.submissions.forEach(note), ignore);
      },
      () => setTimeout(listen, RECONNECT_MS),
    );
  listen();
  return async (sent: Sent, source: string): Promise<void> => {
    try {
      const program = { problem: "hello", language: "python3", filename: "a.py", source: btoa(source) } as const;
      const { submission } = await guest.ask("submit", program, ignore);
      own.set(submission, sent);
      const early = views.get(submission);
      if (early !== undefined) note(early);
    } catch (error) {
      sent.lostWith = (error as { readonly code?: string }).code ?? String(error);
      unjudged.delete(sent);
    }
  };
}

export async function startContest(setup: Setup, onStage: (stage: string) => unknown): Promise<Contest> {
  useLightBrowser();
  await load(setup, "src/node/identity/system-hash.ts");
  const [client, { hosts, nodes, api, stop, sageDirectory }] = await Promise.all([
    load<typeof GuestClient>(setup, "src/guest-client/index.ts"),
    startNodes(setup),
  ]);
  const status = async () => (await api.request({ type: "status" })).status;
  const areRegistered = async (): Promise<boolean> => {
    const listed = JSON.stringify((await api.call("machines", {})).machines);
    return nodes.every(({ node }) => listed.includes(node));
  };
  await eventually("the nodes are registered", areRegistered, START_MS_MAX);
  onStage("the nodes are up");
  const unjudged = new Set<Sent>();
  const originOf = (guest: number): string => new URL(hosts[guest % hosts.length]?.guests[0] ?? "").origin;
  const guests: Awaited<ReturnType<typeof joinGuest>>[] = [];
  while (guests.length < setup.guests) {
    const length = Math.min(JOINING_AT_ONCE, setup.guests - guests.length);
    const numbers = Array.from({ length }, (_, index) => guests.length + index);
    const joining = numbers.map((number) => joinGuest(client, originOf(number), `guest ${number}`, unjudged));
    guests.push(...(await Promise.all(joining)));
  }
  onStage("the guests have registered");
  await api.call("open-contest", { inMs: 1000 });
  await eventually("a leader is elected", async () => (await status()).blocks > 0, START_MS_MAX);

  let serial = 0;
  const submit = (): Sent => {
    const sent = { sentAt: performance.now(), receiptAt: Infinity, verdictAt: Infinity };
    unjudged.add(sent);
    serial += 1;
    void guests[serial % guests.length]?.(sent, `# ${serial}\n# @FAKE@ print hello\n`);
    return sent;
  };
  const roles: Contest["roles"] = async () => {
    const { central } = await status();
    const leader = nodes.filter(({ node }) => node === central?.leader).map(({ pid }) => pid);
    const members = nodes.map(({ pid }) => pid).filter((pid) => !leader.includes(pid));
    return { guests: [process.pid], host: hosts.map(({ pid }) => pid), leader, members };
  };
  // The first verdict waits for the problem to be downloaded and opened.
  const first = submit();
  await eventually("the first verdict", () => unjudged.size === 0, START_MS_MAX);
  if (first.lostWith !== undefined) throw new Error(`the first submission was refused: ${first.lostWith}`);
  onStage("the first verdict has come");
  const blocks = async (): Promise<number> => (await status()).blocks;
  const unconfirmed = async (): Promise<number> =>
    (await status()).judged - (await api.call("confirmations", {})).confirmed;
  return { roles, blocks, unconfirmed, sageDirectory, unjudged, submit, stop };
}

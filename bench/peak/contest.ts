/**
 * A contest of real processes with the fake sandbox, run from any checkout. This process is the sage, and the host of
 * the guests who submit.
 */
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { pathToFileURL } from "node:url";
import type * as Children from "../../bin/demo/child.ts";
import type * as Sandboxes from "../../sandbox/index.ts";
import type { Notice } from "../../sessions/index.ts";
import type * as Service from "../../src/api/service/index.ts";
import type * as Model from "../../src/model/index.ts";
import type * as Identity from "../../src/node/identity/index.ts";
import { eventually } from "../../test/support/eventually.ts";
import type * as Networks from "../../test/support/live-network.ts";
import { PACKAGE, writeTree } from "../../test/support/trees.ts";

/** Enough that none of them meets the limit of one submission a second. */
const GUESTS = 3000;
const START_MS_MAX = 120_000;

/** The times are those of `performance.now()`, and infinite until they have come. */
export interface Sent {
  readonly message: Model.SignedMessage;
  readonly sentAt: number;
  receiptAt: number;
  verdictAt: number;
}

export interface Contest {
  /** The host comes first. */
  readonly pids: readonly number[];
  readonly unjudged: ReadonlyMap<string, Sent>;
  /** What the host had no room for. A browser would keep these and try again. */
  readonly refused: Sent[];
  readonly leaderPid: () => number | undefined;
  readonly submit: () => Sent;
  readonly present: (sent: Sent) => void;
  readonly submissionBytes: number;
}

async function codeOf(checkout: string) {
  const load = async <T>(file: string): Promise<T> =>
    (await import(pathToFileURL(path.join(checkout, file)).href)) as T;
  return {
    ...(await load<typeof Children>("bin/demo/child.ts")),
    ...(await load<typeof Sandboxes>("sandbox/index.ts")),
    ...(await load<typeof Service>("src/api/service/index.ts")),
    ...(await load<typeof Model>("src/model/index.ts")),
    ...(await load<typeof Identity>("src/node/identity/index.ts")),
    ...(await load<typeof Networks>("test/support/live-network.ts")),
  };
}
type Code = Awaited<ReturnType<typeof codeOf>>;

/** Waits for a node's `ready` line, and discards its output from then on. */
async function idIn(output: Readable): Promise<unknown> {
  const lines = createInterface({ input: output });
  for await (const line of lines) {
    if (!line.startsWith('{"type":"ready"')) continue;
    lines.close();
    setImmediate(() => output.resume());
    return (JSON.parse(line) as { readonly node: string }).node;
  }
  throw new Error("a node exited before it was ready");
}

/** The nodes and their files last until this process exits. */
async function startNodes(code: Code, count: number, onNotice: (notice: Notice) => void) {
  const directory = mkdtempSync(path.join(tmpdir(), "dikast-peak-"));
  const files = Object.fromEntries(Object.entries(PACKAGE).map(([name, content]) => [`hello/${name}`, content]));
  const contest = await writeTree(path.join(directory, "contest"), {
    ...files,
    "contest.yaml": "name: Peak\nproblems: [hello]\nregistration: open\n",
  });
  let registered = 0;
  const network = await code.LiveNetwork.start({
    directory,
    contest,
    participants: 0,
    clusterSize: 3,
    sandbox: new code.FakeSandbox(),
    isOpenedByHand: true,
    onNotice(_, notice) {
      if (notice.type === "admitted") registered += 1;
      onNotice(notice as Notice);
    },
  });
  const sage = network.node("sage");
  const children = Array.from({ length: count }, (_, index) => {
    const name = `n${index + 1}`;
    const flags = ["--json", "--stop-with-input", "--web", "off", "--sandbox", "fake", "--slots", "16", "--name", name];
    const places = ["--listen", "/ip4/127.0.0.1/tcp/0", "--data-dir", path.join(directory, name)];
    const args = ["join", code.inviteOf(sage) ?? "", ...flags, ...places];
    const env = { ...process.env, DIKAST_NEARBY: "off" };
    return spawn(process.execPath, [code.entry("main"), ...args], { env, stdio: ["pipe", "pipe", "inherit"] });
  });
  process.on("exit", () => {
    for (const child of children) child.kill("SIGKILL");
    rmSync(directory, { recursive: true, force: true, maxRetries: 3 });
  });
  const ids = await Promise.all(children.map(({ stdout }) => idIn(stdout)));
  await eventually("the nodes are registered", () => registered >= count, START_MS_MAX);
  const pids = children.map(({ pid }) => pid as number);
  return { sage, pids: [process.pid, ...pids], leaderPid: () => pids[ids.indexOf(sage.status().central?.leader)] };
}

export async function startContest(checkout: string, nodes: number): Promise<Contest> {
  const code = await codeOf(checkout);
  const unjudged = new Map<string, Sent>();
  const refused: Sent[] = [];
  const { sage, pids, leaderPid } = await startNodes(code, nodes, (notice) => {
    if (notice.type !== "submission-accepted" && notice.type !== "verdict-settled") return;
    const sent = unjudged.get(notice.submission);
    if (sent !== undefined) sent[notice.type === "verdict-settled" ? "verdictAt" : "receiptAt"] = performance.now();
    if (notice.type === "verdict-settled") unjudged.delete(notice.submission);
  });
  const guests = Array.from({ length: GUESTS }, () => code.fastSigner(randomBytes(32)));
  const teams = guests.map(({ id }, index) => ({ id, displayName: `guest ${index}` }));
  sage.command({ type: "enroll", teams } as never, () => undefined);
  sage.command({ type: "open-contest", inMs: null } as never, () => undefined);
  await eventually("a leader is elected", () => sage.status().blocks > 0, START_MS_MAX);

  const present = (sent: Sent): void => {
    const taken = sage.command({ type: "present", message: sent.message } as never, (reply) => {
      if ((reply as { readonly type: string }).type === "failed") refused.push(sent);
    });
    if (taken === undefined) refused.push(sent);
  };
  let serial = 0;
  const submit = (): Sent => {
    serial += 1;
    const source = new TextEncoder().encode(`# ${serial}\n# @FAKE@ print hello\n`);
    const program = { problem: "hello", language: "python3", filename: "a.py", companions: [], source } as const;
    const body = code.encodeBody("submission", { ...program, nonce: new Uint8Array(16), at: Date.now() });
    const message = code.signMessage(guests[serial % GUESTS] as Model.Signer, sage.contest, "submission", body);
    const sent = { message, sentAt: performance.now(), receiptAt: Infinity, verdictAt: Infinity };
    unjudged.set(code.submissionIdOf(message), sent);
    present(sent);
    return sent;
  };
  // The first verdict waits for the problem to be downloaded and opened.
  const submissionBytes = code.encodeMessage(submit().message).length;
  await eventually("the first verdict", () => unjudged.size === 0, START_MS_MAX);
  return { pids, unjudged, refused, leaderPid, submit, present, submissionBytes };
}

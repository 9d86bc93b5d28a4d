/** A contest of nodes in one process, with the fake sandbox and secrets that are easy to search for. */
import assert from "node:assert/strict";
import { createReadStream } from "node:fs";
import path from "node:path";
import type { TestContext } from "node:test";
import { FakeSandbox, type Sandbox } from "../../../../sandbox/index.ts";
import type { AdminCommand, SubmissionView } from "../../../../sessions/index.ts";
import { GuestService, NodeService } from "../../../../src/api/service/index.ts";
import { auditArchive, type AuditOptions, exportArchive, reexecute } from "../../../../src/archive/index.ts";
import { hashIdOf } from "../../../../src/clics/index.ts";
import type { SignedMessage } from "../../../../protocol/model/index.ts";
import { fastVerifier } from "../../../../src/node/identity/index.ts";
import { saveKeys } from "../../../../src/node/packing/index.ts";
import { serveGuests } from "../../../../src/servers/guests/index.ts";
import { NodeBackend, serveTools, TokenBook } from "../../../../src/servers/integrations/index.ts";
import { newToken, SCOPES } from "../../../../src/servers/integrations/tokens/index.ts";
import { openGuest } from "../../../../src/guest-client/index.ts";
import { basic, onFailure } from "../../servers/integrations/rig.ts";
import { eventually } from "../../../support/eventually.ts";
import { writeFolder } from "../../../support/folders.ts";
import { LiveNetwork } from "../../../support/live-network.ts";

/** The hidden answer of each problem, and the answer of the final test. */
export const ANSWERS = { a: "918273646", b: "564738292", final: "135792469" };
export const RIGHT = "# @FAKE@ sum\n";
export const WRONG = "# @FAKE@ print 3\n";
const WAIT_MS = 90_000;
/** No time passes in a world while a guest asks, and a refusal for the rate would hide what a search looks for. */
const LIMITS = { ofGuest: { burst: 10_000, perSecond: 1_000 } };

async function until(what: string, isMet: () => boolean | Promise<boolean>): Promise<void> {
  await eventually(what, isMet, WAIT_MS);
}

export function problemFiles(id: "a" | "b", folder = "contest"): Record<string, string> {
  return {
    [`${folder}/${id}/problem.yaml`]: `name: Sum ${id}\nlimits:\n  time_limit: 1\n`,
    [`${folder}/${id}/problem_statement/problem.en.tex`]: "\\problemname{Sum}\nAdd $a$ and $b$.\n",
    [`${folder}/${id}/data/sample/1.in`]: "1 2\n",
    [`${folder}/${id}/data/sample/1.ans`]: "3\n",
    [`${folder}/${id}/data/secret/1.in`]: `${Number(ANSWERS[id]) - 1} 1\n`,
    [`${folder}/${id}/data/secret/1.ans`]: `${ANSWERS[id]}\n`,
  };
}

export async function startContest(
  t: TestContext,
  yaml: string,
  participants: number,
  more = {},
  sandbox: Sandbox = new FakeSandbox(),
  networkOptions = {},
) {
  const folder = await writeFolder({
    "contest/contest.yaml": `name: Secrets\nproblems: [a, b]\nchecks_percent: 0\n${yaml}`,
    ...problemFiles("a"),
    ...problemFiles("b"),
    ...more,
  });
  const root = folder.directory;
  const received = new Map<string, SignedMessage[]>();
  const network = await LiveNetwork.start({
    directory: root,
    contest: path.join(root, "contest"),
    participants,
    clusterSize: 1,
    sessionMs: 4000,
    sandbox,
    isOpenedByHand: true,
    onMessage: (name, message) => void (received.get(name)?.push(message) ?? received.set(name, [message])),
    ...networkOptions,
  });
  const closers: (() => unknown)[] = [];
  t.after(async () => {
    for (const close of closers) await close();
    await network.stopAll();
    await folder[Symbol.asyncDispose]();
  });
  await until("all are registered", () =>
    network.names.every((name) => network.node(name).status().phase === "waiting"),
  );
  const api = (name: string) =>
    new NodeService({ node: network.node(name), dataDirectory: path.join(root, name), version: "1" });
  const ledger = (name: string) => network.node(name).state.live?.ledger ?? assert.fail(`${name} has no ledger`);
  // The guests here are no pages, so they never report that they have delivered everything.
  const order = async (wish: AdminCommand, at = "sage") =>
    await api(at).ask("order", { wish, force: wish.type === "finalize" });
  return {
    root,
    network,
    received,
    api,
    ledger,
    order,
    until,
    async open(): Promise<void> {
      await api("sage").ask("open-contest", {});
      await network.elected();
    },
    /** Waits until a node has every encrypted bundle. */
    async fetched(name: string): Promise<void> {
      const { archived, state } = network.node(name);
      for (const { sealedBundle, secretTests, finalTests } of state.manifest?.problems ?? [])
        for (const bundle of [sealedBundle, secretTests?.bundle, finalTests?.bundle])
          await until("the bundles are there", async () => !bundle || (await archived.files.isComplete(bundle)));
    },
    judged: async (name: string, problem: string, source: string): Promise<SubmissionView> => {
      return await network.verdict(name, await network.submit(name, problem, "python3", source));
    },
    /** Shortens the contest so that it ends in a moment. */
    async end(at = "sage"): Promise<void> {
      const { endsAt } = network.node(at).status();
      await order({ type: "extend", byMs: Date.now() + 2500 - (endsAt ?? 0) }, at);
      await until("the contest ends", () => network.node(at).status().phase === "ended");
    },
    /** Writes what `dikast contest keys --out` would. */
    async keyFile(): Promise<string> {
      const file = path.join(root, "keys.json");
      await saveKeys(
        file,
        new Map(network.node("sage").organized?.problemKeys.map(({ problem, key }) => [problem, key])),
      );
      return file;
    },
    /** Serves the Contest API at a node. Returns the contest's URL, and the headers of a token with every scope. */
    async contestApiAt(name: string) {
      const [node, directory] = [network.node(name), path.join(root, name)];
      const backend = new NodeBackend({ node, service: api(name), version: "1" });
      const tokens = new TokenBook(directory);
      const server = await serveTools({ address: "127.0.0.1", port: 0, backend, tokens, onFailure });
      closers.push(async () => await server.close());
      const token = await newToken(directory, { name: "all", scopes: SCOPES, expiresAt: null }, Date.now());
      return { url: `${server.url}api/contests/${hashIdOf(node.contest)}`, headers: basic(token) };
    },
    async guestAt(host: string) {
      const dataDirectory = path.join(root, host);
      const desk = new GuestService({ node: network.node(host), dataDirectory, version: "1" });
      const files = async () => ({ directory: dataDirectory, script: "", imports: [], styles: [], files: [] });
      const server = await serveGuests({ address: "127.0.0.1", port: 0, client: { files }, desk, limits: LIMITS });
      closers.push(async () => await server.close());
      const address = `http://127.0.0.1:${server.port}`;
      desk.open([address]);
      const stored = new Map<string, string>();
      const storage = {
        getItem: (name: string) => stored.get(name) ?? null,
        setItem: (name: string, text: string) => void stored.set(name, text),
        removeItem: (name: string) => void stored.delete(name),
      };
      const guest = await openGuest({ address, storage, checks: false });
      await guest.register(`guest of ${host}`, null);
      return Object.assign(guest, { hostUrl: address });
    },
    /** Exports the archive at a sage, audits it, and judges every submission that can be decrypted again. */
    async audit(at = "sage", keys?: AuditOptions["keys"]) {
      await until("the sage has all sources", () => network.node(at).state.live?.uncollected.size === 0);
      const directory = path.join(root, `audit-${(audits += 1)}`);
      const file = `${directory}.dikast-archive`;
      const write = async () => await exportArchive(network.node(at).archived, file, { sources: true, bundles: true });
      await until("the archive is written", async () => await write().then(Boolean, () => false));
      const result = await auditArchive(createReadStream(file), {
        verifier: fastVerifier,
        directory,
        reexecute: "all",
        keys,
      });
      if (!result.ok) assert.fail(result.fault.reason);
      const outcomes: string[] = [];
      for await (const { outcome } of reexecute(sandbox, result.audited.kept)) outcomes.push(outcome);
      return { ...result.audited, outcomes, file };
    },
  };
}

let audits = 0;

/**
 * Runs several demo participants in one process, so that code is loaded and optimized only once.
 * Arguments: the evaluator's socket (or `fake`), then a name and a data directory for each node. The process reads the
 * invite from standard input and prints `ready` with the node ids. It exits when its input ends or a node fails; the
 * demo then restarts each node in its own process. Every further input line is a `CrowdRequest`.
 */
import path from "node:path";
import process from "node:process";
import { createInterface } from "node:readline";
import { currentTime } from "../../system/clock/index.ts";
import { handledElsewhere } from "../../system/errors/index.ts";
import { isConcealed } from "../../protocol/model/sealed-verdict.ts";
import { serveApi } from "../../src/servers/socket/index.ts";
import { loadSettings, saveMembership } from "../../src/node/config/index.ts";
import { fastSigner, loadOrCreateKey } from "../../src/node/identity/index.ts";
import { openLog, openSandbox, type RunningNode, startNode } from "../../src/node/runtime/index.ts";
import { lockDirectory, openStore } from "../../src/node/store/index.ts";
import { openInvite } from "../support/invites.ts";
import { printJson } from "../support/output.ts";
import { version } from "../../src/host/version.ts";
import { placeTask } from "../../protocol/ledger/scheduling/placement.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import type { CrowdRequest, KilledLeader } from "./crowd-members.ts";
import { Liars } from "./lies.ts";
import { riggedResults } from "./rigging.ts";

type Invite = ReturnType<typeof openInvite>;

interface Member {
  readonly node: RunningNode;
  stop(): Promise<void>;
  /** Checks and kills in one step, so that no verdict or election can come in between. */
  killIfLeading(whileJudging: boolean): KilledLeader | undefined;
  /** Starts a killed node again from its data directory. */
  restartIfKilled(): Promise<Member>;
}

/** Opens what does not need the invite; then waits for it. */
async function join(name: string, dataDirectory: string, evaluator: string, invited: Promise<Invite>): Promise<Member> {
  const lock = await lockDirectory(dataDirectory);
  const secretKey = await loadOrCreateKey(dataDirectory);
  const sandboxOf = evaluator === "fake" ? { sandbox: "fake" } : { evaluator };
  const flags = {
    dataDirectory,
    name,
    listen: "/ip4/127.0.0.1/tcp/0",
    relay: "never",
    web: "off",
    nearby: "off",
    keepAwake: "off",
  };
  const settings = await loadSettings({
    flags: { ...flags, ...sandboxOf },
    environment: process.env,
    workingDirectory: process.cwd(),
  });
  const log = openLog(dataDirectory, settings.logLevel, { node: fastSigner(secretKey).id.slice(-6) });
  const store = await openStore(path.join(dataDirectory, "store"));
  const membership = { role: "participant", ...(await invited) } as const;
  const sandbox = openSandbox(settings);
  sandbox.catch(handledElsewhere); // The first evaluation that needs the sandbox reports the error.
  const node = await startNode({
    ...membership,
    settings,
    secretKey,
    store,
    logger: log.logger,
    sandbox: () => sandbox,
    alterOutcome: async (request, outcome) => await liars.alter(name, request, outcome),
    onFatal: fail,
  });
  applySplit(node);
  await saveMembership(dataDirectory, { ...membership, displayName: name, usedAt: currentTime() });
  const api = await serveApi({ node, dataDirectory, version: version(), pageAddress: () => null, onStop: end });
  const release = async (): Promise<void> => {
    await store.close();
    await lock.release();
    log.close();
  };
  let killed: Promise<void> | undefined;
  return {
    node,
    async stop() {
      if (killed !== undefined) return await killed;
      await api.close();
      await node.stop();
      await release();
    },
    killIfLeading(whileJudging) {
      if (killed !== undefined) return undefined;
      const { isCentralLeader, central, pending, undelivered } = node.status();
      // The demo may not know the id of an undelivered submission yet, and would submit it a second time.
      if (!isCentralLeader || central === null || undelivered > 0) return undefined;
      if (whileJudging && pending === 0) return undefined;
      // The node's views would hide other participants' verdicts while the scoreboard is frozen.
      const submissions = [...(node.state.live?.ledger.submissions.values() ?? [])].map(({ id, at, verdict }) => ({
        submission: id,
        receivedAt: at,
        settledAt: verdict?.at ?? null,
        verdict: verdict === null || isConcealed(verdict.statement) ? null : verdict.statement.verdict,
      }));
      const at = currentTime();
      killed = Promise.all([node.crash(), api.close()]).then(release).catch(fail);
      return { name, at, term: central.term, pending, submissions };
    },
    async restartIfKilled() {
      if (killed === undefined) return this;
      await killed;
      return await join(name, dataDirectory, evaluator, invited);
    },
  };
}

function applySplit(node: RunningNode): void {
  node.block(sides[0].includes(node.id) ? sides[1] : sides[0]);
}

async function onLine(line: string): Promise<void> {
  if (!line.startsWith("{")) return invite.resolve(openInvite(line));
  const { id, request } = JSON.parse(line) as { readonly id: number; readonly request: CrowdRequest };
  printJson({ type: "reply", id, reply: await answer(request) });
}

async function answer(request: CrowdRequest): Promise<unknown> {
  switch (request.type) {
    case "kill-leader": {
      let killed: KilledLeader | undefined;
      for (const member of await Promise.all(joining)) killed ??= member.killIfLeading(request.whileJudging);
      return killed;
    }
    case "restart":
      joining = joining.map(async (member) => await (await member).restartIfKilled());
      await Promise.all(joining);
      return undefined;
    case "add": {
      const member = join(request.name, request.directory, evaluator, invite.promise);
      joining.push(member);
      return (await member).node.id;
    }
    case "hold-results":
      return liars.hold();
    case "lie":
      return liars.set(request.names, request.submission);
    case "rig-results": {
      const organizer = fastSigner(await loadOrCreateKey(request.organizer));
      for (const { node } of await Promise.all(joining)) {
        const { live } = node.state;
        if (live === null || live.ledger.facts.final !== null || !node.status().isCentralLeader) continue;
        for (const message of riggedResults(live.ledger, live.chain.committed.head, organizer)) node.receive(message);
      }
      return undefined;
    }
    case "split":
      sides = request.sides;
      for (const { node } of await Promise.all(joining)) applySplit(node);
      return undefined;
    case "place": {
      // A node that is dead or cut off has an old log.
      const ledgers = (await Promise.all(joining)).flatMap(({ node }) => node.state.live?.ledger ?? []);
      const [newest] = ledgers.toSorted((a, b) => b.blockAt - a.blockAt);
      return newest && request.tasks.map((task) => placeTask(newest, task, currentTime()) ?? null);
    }
  }
}

function fail(error: unknown): void {
  process.stderr.write(`dikast: ${error instanceof Error ? error.message : String(error)}\n`);
  process.exit(1);
}

const liars = new Liars();
let sides: readonly [readonly NodeId[], readonly NodeId[]] = [[], []];
const invite = Promise.withResolvers<Invite>();
const ended = Promise.withResolvers<void>();
const end = (): void => ended.resolve();
createInterface({ input: process.stdin })
  .on("line", (line) => void onLine(line).catch(fail))
  .on("close", end);
// An unhandled rejection in a library must not stop several nodes.
process.on("unhandledRejection", (error) => process.stderr.write(`${String(error)}\n`));

const [evaluator = "fake", ...places] = process.argv.slice(2);
let joining = Array.from({ length: places.length / 2 }, (_, index) => {
  const [name = "", directory = ""] = places.slice(2 * index);
  return join(name, directory, evaluator, invite.promise);
});
const members = await Promise.race([Promise.all(joining), ended.promise]).catch(fail);
if (Array.isArray(members)) {
  printJson({ type: "ready", nodes: members.map(({ node }) => node.id) });
  await ended.promise;
  await Promise.allSettled(joining.map(async (member) => await (await member).stop()));
}
process.exit();

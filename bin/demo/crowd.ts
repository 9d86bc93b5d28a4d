/**
 * Several participants of the demo in one process: what a node loads is loaded once, and what one has made quick is quick for all.
 * Arguments: the evaluator's socket (or `fake`), then the data directories, each with its node's name. Reads the invite; says `ready`
 * with the nodes' ids when all are up; ends when its input does, or when one of them fails: the demo starts each again by itself.
 */
import path from "node:path";
import process from "node:process";
import { createInterface } from "node:readline";
import { serveApi } from "../../src/servers/socket/index.ts";
import { loadSettings, saveMembership } from "../../src/node/config/index.ts";
import { fastSigner, loadOrCreateKey } from "../../src/node/identity/index.ts";
import { openLog, openSandbox, startNode } from "../../src/node/runtime/index.ts";
import { lockDirectory, openStore } from "../../src/node/store/index.ts";
import { openInvite } from "../support/invites.ts";
import { printJson } from "../support/output.ts";
import { version } from "../support/version.ts";

type Invite = ReturnType<typeof openInvite>;

interface Member {
  readonly id: string;
  stop(): Promise<void>;
}

/** Opens what does not need the invite; then waits for it. */
async function join(name: string, dataDirectory: string, evaluator: string, invited: Promise<Invite>): Promise<Member> {
  const lock = await lockDirectory(dataDirectory);
  const secretKey = await loadOrCreateKey(dataDirectory);
  const sandboxOf = evaluator === "fake" ? { sandbox: "fake" } : { evaluator };
  const flags = { dataDirectory, name, listen: "/ip4/127.0.0.1/tcp/0", relay: "never", web: "off", nearby: "off" };
  const settings = await loadSettings({
    flags: { ...flags, ...sandboxOf },
    environment: process.env,
    workingDirectory: process.cwd(),
  });
  const log = openLog(dataDirectory, settings.logLevel, { node: fastSigner(secretKey).id.slice(-6) });
  const store = await openStore(path.join(dataDirectory, "store"));
  const membership = { role: "participant", ...(await invited) } as const;
  const sandbox = openSandbox(settings);
  sandbox.catch(() => undefined); // Told to the first judging that needs it.
  const node = await startNode({
    ...membership,
    settings,
    secretKey,
    store,
    logger: log.logger,
    sandbox: () => sandbox,
    onFatal: fail,
  });
  await saveMembership(dataDirectory, { ...membership, displayName: name, usedAt: Date.now() });
  const api = await serveApi({ node, dataDirectory, version: version(), pageAddress: () => null, onStop: end });
  return {
    id: node.id,
    async stop() {
      await api.close();
      await node.stop();
      await store.close();
      await lock.release();
      log.flush();
    },
  };
}

function fail(error: unknown): void {
  process.stderr.write(`dikast: ${error instanceof Error ? error.message : String(error)}\n`);
  process.exit(1);
}

const invite = Promise.withResolvers<Invite>();
const ended = Promise.withResolvers<void>();
const end = (): void => ended.resolve();
createInterface({ input: process.stdin })
  .on("line", (line) => invite.resolve(openInvite(line)))
  .on("close", end);
// A library's forgotten promise must not end three nodes.
process.on("unhandledRejection", (error) => process.stderr.write(`${String(error)}\n`));

const [evaluator = "fake", ...places] = process.argv.slice(2);
const joining = Array.from({ length: places.length / 2 }, (_, index) => {
  const [name = "", directory = ""] = places.slice(2 * index);
  return join(name, directory, evaluator, invite.promise);
});
const members = await Promise.race([Promise.all(joining), ended.promise]).catch(fail);
if (Array.isArray(members)) {
  printJson({ type: "ready", nodes: members.map(({ id }) => id) });
  await ended.promise;
  await Promise.allSettled(members.map((member) => member.stop()));
}
process.exit();

/**
 * What a node needs in a large contest, as a real process: `node bench/one-node.ts [--members 10000] [--submissions
 * 10000] [--json]`. A contest is made as its log would be and stored as a member's data directory. `dikast join` opens
 * it, with its network, page and sandbox; when it has settled, the system says how much of it is resident, and the
 * process what of it it needs once garbage is collected. Beside it stands the same node in a contest of ten. It runs
 * the package that `npm run build` made, as people install it, or the sources where there is none: reading TypeScript
 * takes 18 MB. `--data-dir DIR` keeps the directory, and uses it again; `--board` asks for the board first.
 */
import { existsSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { parseArgs } from "node:util";
import { saveMembership } from "../src/node/config/index.ts";
import { KEY_FILE } from "../src/node/identity/key-file.ts";
import { toHex } from "../protocol/model/index.ts";
import { writeAtomic } from "../system/files/index.ts";
import { openStore, section } from "../src/node/store/index.ts";
import { lineOf, run, start } from "../test/support/command.ts";
import { secretKeyFor } from "../test/support/keys.ts";
import { end, memoryOf, tellsMemory } from "./days/processes.ts";

const { values } = parseArgs({
  options: {
    members: { type: "string", default: "10000" },
    submissions: { type: "string", default: "10000" },
    "settle-seconds": { type: "string", default: "30" },
    "data-dir": { type: "string" },
    board: { type: "boolean", default: false },
    json: { type: "boolean", default: false },
  },
});
const BUILT = path.resolve(import.meta.dirname, "../dist/bin/main.js");
const isBuilt = existsSync(BUILT);
/** Problems per contest. */
const PROBLEMS = 10;
const PER_BLOCK = 20;
/** A block of receipts and one of verdicts. */
const BATCH_MS = 1000;
/** A long one: the node opens it while it runs, also when the directory is used again. */
const DURATION_MS = 30 * 24 * 3_600_000;

interface Measured {
  readonly program: "package" | "sources";
  readonly members: number;
  readonly submissions: number;
  /** From the command to its page, its place in the contest and its network. */
  readonly readyMs: number;
  readonly boardMs: number | null;
  /** As the system counts it, nothing forced. */
  readonly residentMb: number;
  readonly residentMaxMb: number;
  /** The same after garbage is collected, and JavaScript's objects in it. */
  readonly neededMb: number;
  readonly objectsMb: number;
}

const mb = (bytes: number): number => Math.round(bytes / 1e5) / 10;

async function make(directory: string, members: number, submissions: number): Promise<void> {
  const { ContestLogBuilder } = await import("../test/support/contest-maker.ts");
  const { plainProblem } = await import("../sim/contest/plain-manifest.ts");
  const startsAt = Date.now() - Math.ceil(submissions / PER_BLOCK) * BATCH_MS - 60_000;
  const problems = Array.from({ length: PROBLEMS }, (_, index) =>
    plainProblem(`problem-${index}`, { label: String.fromCodePoint(65 + index) }),
  );
  const { contest, writes, audit } = new ContestLogBuilder({
    participants: members,
    submissions,
    perBlock: PER_BLOCK,
    startsAt,
    manifest: { problems, durationMs: DURATION_MS, sessionMs: DURATION_MS },
    verdict: (index) => (index % 3 === 0 ? "AC" : "WA"),
  });
  mkdirSync(directory, { recursive: true });
  await writeAtomic(path.join(directory, KEY_FILE), `${toHex(secretKeyFor("made 0"))}\n`, { mode: 0o600 });
  const { manifest } = audit.ledger.basis;
  const sages = manifest.sages.map(({ id }) => ({ id, addresses: [] }));
  await saveMembership(directory, { role: "participant", contest: contest as never, sages, token: null });
  const store = await openStore(path.join(directory, "store"));
  await section(store, "machine/").write(writes);
  await store.close();
}

async function measure(directory: string, members: number, submissions: number): Promise<Measured> {
  const told = path.join(directory, "memory.json");
  const beganMs = performance.now();
  const node = start(
    ["join", "--data-dir", directory, "--json", "--no-open"],
    { DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0", ...tellsMemory(told) },
    600_000,
    [],
    isBuilt ? BUILT : undefined,
  );
  try {
    await lineOf(node, "ready", 120_000);
    const readyMs = Math.round(performance.now() - beganMs);
    const boardMs = values.board ? await askForBoard(directory) : null;
    await new Promise((resolve) => setTimeout(resolve, Number(values["settle-seconds"]) * 1000));
    const { resident, residentMax, needed, objects } = await memoryOf(node, told);
    return {
      program: isBuilt ? "package" : "sources",
      members,
      submissions,
      readyMs,
      boardMs,
      residentMb: mb(resident),
      residentMaxMb: mb(residentMax),
      neededMb: mb(needed),
      objectsMb: mb(objects),
    };
  } finally {
    await end(node, "SIGTERM");
  }
}

async function askForBoard(directory: string): Promise<number> {
  const askedMs = performance.now();
  const board = await run("board", "--json", "--data-dir", directory);
  if (board.code !== 0) throw new Error(board.stderr);
  return Math.round(performance.now() - askedMs);
}

const kept = values["data-dir"];
const root = kept ?? mkdtempSync(path.join(tmpdir(), "dikast-one-node-"));
const sizes = [
  [10, 10],
  [Number(values.members), Number(values.submissions)],
] as const;
for (const [members, submissions] of sizes) {
  const directory = path.join(root, `${members}-${submissions}`);
  if (!existsSync(directory)) await make(directory, members, submissions);
  const measured = await measure(directory, members, submissions);
  process.stdout.write(
    values.json
      ? `${JSON.stringify(measured)}\n`
      : `${members} members, ${submissions} submissions: ${measured.residentMb} MB resident (${measured.residentMaxMb} at most), ${measured.neededMb} of them needed, ${measured.objectsMb} for objects; ready after ${measured.readyMs} ms${measured.boardMs === null ? "" : `, the board after ${measured.boardMs}`}\n`,
  );
}
if (kept === undefined) rmSync(root, { recursive: true });

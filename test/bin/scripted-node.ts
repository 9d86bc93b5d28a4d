/** A node with scripted answers behind the real socket, for tests of what commands print. */
import { type TestContext } from "node:test";
import { serveApi } from "../../src/servers/socket/index.ts";
import type { Board } from "../../protocol/contest/index.ts";
import { type ContestId, hashOf, type Manifest, nobleSigner, PROTOCOL } from "../../protocol/model/index.ts";
import { answerReads, serviceNode } from "../support/service-node.ts";
import { secretKeyFor } from "../support/keys.ts";

export const CONTEST = hashOf(new Uint8Array()) as ContestId;
export const BOARD: Board = {
  rules: "icpc",
  frozen: false,
  problems: [{ id: "sum", label: "A", name: "Sum" }],
  rows: [
    {
      rank: 1,
      team: nobleSigner(secretKeyFor("team")).id,
      displayName: "=cmd()<script>",
      solved: 1,
      penaltyMinutes: 5,
      pointsMicros: 0,
      cells: [
        {
          problem: "sum",
          attempts: 1,
          pending: 0,
          solved: true,
          first: true,
          minutes: 5,
          penaltyMinutes: 5,
          pointsMicros: 0,
        },
      ],
    },
  ],
};

export const SAGE = nobleSigner(secretKeyFor("other sage")).id;
const REGISTRATIONS = ["Ada", "Bob"].map((displayName) => ({
  node: nobleSigner(secretKeyFor(displayName)).id,
  displayName,
  role: "participant",
  at: 0,
  admittedBy: SAGE,
  removed: false,
  reason: null,
}));

/** As it is in the log. The evaluator's details arrive a moment later. */
export const REFUSED_BY_COMPILER = {
  submission: hashOf(new Uint8Array([1])),
  phase: "settled",
  problem: "sum",
  language: "cpp",
  verdict: "CE",
  voters: ["a", "b"],
  cluster: 2,
  attempt: 1,
  scoreMicros: 0,
  costMax: 0,
  memoryBytesMax: 0,
  tests: null,
  compileLog: null,
  progress: null,
  refusal: null,
  practice: false,
  rejudging: false,
  receivedAt: 0,
};
export const SLOW = {
  ...REFUSED_BY_COMPILER,
  submission: hashOf(new Uint8Array([2])),
  verdict: "TLE",
  scoreMicros: 300_000,
  costMax: 2500,
  memoryBytesMax: 3 * 2 ** 20,
  compileLog: "",
  tests: [
    { id: "secret/01", verdict: "AC", cost: 1000, memoryBytes: 1 },
    { id: "secret/02", verdict: "TLE", cost: 2500, memoryBytes: 1 },
  ],
};

const DEAD_LETTER = {
  phase: "dead-letter",
  verdict: "JE",
  voters: [],
  cluster: 0,
  attempt: 4,
  tests: null,
  memoryBytesMax: null,
  compileLog: null,
  progress: null,
  refusal: null,
  practice: false,
};

const QUEUED = {
  submission: hashOf(new Uint8Array([3])),
  phase: "queued",
  problem: "sum",
  language: "c",
  verdict: null,
  refusal: "too many at once",
  rejudging: false,
  receivedAt: null,
  sentAt: 0,
};

const MANIFEST = {
  protocol: PROTOCOL,
  judgeProfile: CONTEST,
  rules: { type: "ioi" },
  problems: [{ id: "sum", pointsMicros: 100_000_000, fullScoreMicros: 1_000_000 }],
} as unknown as Manifest;

const STATUS = {
  name: "Spring",
  node: SAGE,
  phase: "running",
  session: 3,
  cluster: null,
  central: null,
  startsAt: null,
  endsAt: null,
  clock: { offsetMs: -4, uncertaintyMs: 7 },
};

interface Command {
  readonly type: string;
  readonly [key: string]: unknown;
}

/** A node in `directory`, and what it was asked. */
export async function nodeIn(
  context: TestContext,
  directory: string,
  board: Board | null,
  submission: unknown = DEAD_LETTER,
): Promise<Command[]> {
  const asked: Command[] = [];
  let looks = 0;
  const node = serviceNode({
    id: nobleSigner(secretKeyFor("node")).id,
    contest: CONTEST,
    manifest: () => MANIFEST,
    command: (body, reply) => {
      asked.push(body);
      if (body.type === "board") reply({ type: "board", board }, true);
      if (body.type === "status") reply({ type: "status", status: STATUS }, true);
      if (body.type === "life") reply({ type: "life", life: { pausedFor: "" } }, true);
      if (body.type === "watch") reply({ type: "submission", submission }, true);
      if (body.type === "submission") {
        looks += 1;
        const compileLog = looks > 2 ? "sum.cpp:1:12: error: expected '}'\u001b[2J" : null;
        reply({ type: "submission", submission: { ...REFUSED_BY_COMPILER, compileLog } }, true);
      }
      if (body.type === "submissions")
        reply({ type: "submissions", submissions: [SLOW, REFUSED_BY_COMPILER, { ...DEAD_LETTER, ...QUEUED }] }, true);
      if (body.type === "open-contest") reply({ type: "opening" }, true);
      if (body.type === "registrations") reply({ type: "registrations", registrations: REGISTRATIONS }, true);
      if (body.type === "peers")
        reply({ type: "peers", peers: [{ peer: SAGE, displayName: "sage", role: "sage" }] }, true);
      if (body.type === "submit") reply({ type: "submitted", submission: CONTEST }, true);
      return () => undefined;
    },
    transferAuthority: async (to) => {
      asked.push({ type: "transfer", to });
      return to === SAGE
        ? { type: "transferred", to, seats: [] }
        : { type: "failed", code: "no-authority", reason: "no sage" };
    },
    problemNamed: (text) => (text === "sum" ? "sum" : undefined),
  });
  const server = await serveApi({ node, dataDirectory: directory, version: "1", onStop: () => undefined });
  answerReads(server.service, node);
  context.after(async () => await server.close());
  return asked;
}

/** What the server for tools knows of a contest that a test makes up, block by block. */
import type { NodeService } from "../../src/api/service/index.ts";
import { pastIn, storedSource } from "../../src/archive/index.ts";
import type { Appearance } from "../../protocol/contest/index.ts";
import type { Knowledge, Role } from "../../src/clics/index.ts";
import type { Hash, ProblemLimits, SourceFile } from "../../protocol/model/index.ts";
import type { Status } from "../../sessions/index.ts";
import type { NodeNotice } from "../../src/node/runtime/index.ts";
import type { ContestNow, NodeReadings, ToolsBackend } from "../../src/servers/integrations/index.ts";
import type { ContestLogBuilder } from "./contest-maker.ts";
import { MemoryStore } from "./memory-store.ts";

const LIMITS = { timeMs: 1500, memoryMiB: 256, outputMiB: 8, codeKiB: 64 } as ProblemLimits;

/** The appearance of the made-up teams `p0`, `p1`, …, as contest.yaml would give it. */
const MADE_APPEARANCE: Appearance = {
  formalName: "The Spring Contest",
  medals: { gold: 1, silver: 1, bronze: 2 },
  problems: { sum: { uuid: "0f8fad5b-d9cb-469f-a165-70867728950e", color: "gold", rgb: "#ffd700" } },
  organizations: [{ id: "kit", name: "KIT", country: "DEU", teams: ["*1", "*2"] }],
  groups: [{ id: "guests", name: "Guests", teams: ["*3"] }],
};

/** The knowledge of a node on which all problems are open and each submission's tests are known. */
export function madeKnowledge(role: Role): Knowledge {
  return {
    limits: new Map([
      ["sum", LIMITS],
      ["a-problem-whose-short-name-is-longer-than-identifiers-may-be", LIMITS],
    ]),
    costPerVirtualMs: 3,
    testsOf: () => [
      { id: "sample/1", verdict: "AC", cost: 100, memoryBytes: 1 },
      { id: "secret/1", verdict: "RE", cost: 1000, memoryBytes: 1 },
    ],
    hasSource: () => role === "admin",
    isComing: () => false,
    appearance: MADE_APPEARANCE,
  };
}

export class MadeBackend implements ToolsBackend {
  readonly version = "1.2.3";
  readonly maker: ContestLogBuilder;
  readonly #role: Role;
  readonly #listeners = new Set<(notice: NodeNotice) => void>();
  readonly service: Pick<NodeService, "ask">;
  /** What a test wants `readings` to say. */
  changed: Partial<NodeReadings> = {};

  /** `role`: whose node it is. */
  constructor(maker: ContestLogBuilder, role: Role, service: Pick<NodeService, "ask"> = NO_SERVICE) {
    this.maker = maker;
    this.#role = role;
    this.service = service;
  }

  /** One is the server's own, which counts what happens. */
  get listeners(): number {
    return this.#listeners.size;
  }

  contest(): ContestNow {
    const { ledger, chain } = this.maker.audit;
    const { index, hash } = chain.committed.head;
    return { ledger, at: this.maker.at, blocks: index + 1, head: hash };
  }

  async past(blocks: number): Promise<ContestNow | undefined> {
    const past = await pastIn(await this.#store(), blocks);
    return past && { ...past, at: past.ledger.blockAt, blocks };
  }

  isOrganizers(): boolean {
    return this.#role === "admin";
  }

  knowledge(): Knowledge {
    return madeKnowledge(this.#role);
  }

  async sources(submission: Hash): Promise<readonly SourceFile[] | undefined> {
    return await storedSource(await this.#store(), submission);
  }

  listen(listener: (notice: NodeNotice) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Something happens in the contest. */
  async happen(
    what: (maker: ContestLogBuilder) => void,
    notice: NodeNotice = { type: "board-changed" },
  ): Promise<void> {
    what(this.maker);
    for (const listener of this.#listeners) listener(notice);
  }

  async readings(): Promise<NodeReadings> {
    const { administration, receipts, judged, pending } = this.maker.audit.ledger;
    return {
      status: { ...QUIET_STATUS, judged, pending: pending.size },
      receipts,
      oldestWaitingMs: 0,
      deadLetters: administration.deadLetters.size,
      peers: { connected: 2, known: 3 },
      problems: { open: 2 },
      diskFreeBytes: 2 ** 30,
      diskWarning: null,
      counters: {
        network: { sent: 1, received: 2, published: 3, gossiped: 4, dropped: 0, malformed: 0 },
        driver: { events: 9, effects: 9, inboxDropped: 0, accepted: 7, ignored: 1, rejected: 0 },
      },
      ...this.changed,
    };
  }

  async #store(): Promise<MemoryStore> {
    const store = new MemoryStore();
    await store.write(this.maker.writes);
    return store;
  }
}

/** The status of a node whose contest is running and has its leaders. */
export const QUIET_STATUS = {
  phase: "running",
  endsAt: 1_000_000,
  paused: false,
  frozen: false,
  registered: 3,
  cluster: { index: 0, members: [], leader: "ada", isElecting: false },
  central: { leader: "ada", term: 0 },
  blocks: 12,
  outbox: 0,
  evaluating: 1,
  queued: 0,
  isClusterLeader: true,
  isCentralLeader: false,
  clock: { offsetMs: -1500, uncertaintyMs: 3 },
} as unknown as Status;

const NO_SERVICE: Pick<NodeService, "ask"> = {
  ask: async () => {
    throw new Error("this node has no service");
  },
};

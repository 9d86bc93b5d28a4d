/** A running node as the integrations server sees it. */
import { statfs } from "node:fs/promises";
import { currentTime, monotonicTime } from "../../../system/clock/index.ts";
import { FILE_ERRORS, logRoutine, SYSTEM_ERRORS } from "../../../system/errors/index.ts";
import { isCollected, logOf, plannedContestOf, testsOf } from "../../../sessions/index.ts";
import type { NodeService } from "../../api/service/index.ts";
import type { Appearance } from "../../../protocol/contest/index.ts";
import { mayOrder } from "../../../protocol/ledger/administration/authority.ts";
import { currentRevision, testsAt } from "../../../protocol/ledger/secrecy/tests.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { type Hash, type ProblemLimits, type ListedMember, type SourceFile } from "../../../protocol/model/index.ts";
import { lowestTimeLimitMs } from "../../../protocol/model/problem.ts";
import type { Knowledge } from "../../clics/index.ts";
import type { NodeNotice, RunningNode } from "../../node/runtime/index.ts";
import type { ContestNow, NodeReadings, ToolsBackend } from "./backend.ts";
import { needsPeers, type ProbedNode, whyStillStarting } from "./conditions.ts";

export type ToolsNode = Pick<
  RunningNode,
  | "id"
  | "contest"
  | "state"
  | "status"
  | "manifest"
  | "organized"
  | "profile"
  | "archived"
  | "subscribe"
  | "problems"
  | "statement"
  | "testCount"
  | "command"
  | "peers"
  | "counters"
  | "diskWarning"
  | "settings"
> &
  ProbedNode &
  Partial<Pick<RunningNode, "damage" | "named" | "organizing">>;

export interface NodeBackendOptions {
  readonly node: ToolsNode;
  readonly service: Pick<NodeService, "ask">;
  readonly version: string;
}

const APPEARANCE_MS = 10_000;
const REGISTERING: ReadonlySet<string> = new Set(["admitted", "removed", "contest-known"]);

export class NodeBackend implements ToolsBackend {
  readonly version: string;
  readonly service: Pick<NodeService, "ask">;
  readonly #node: ToolsNode;
  readonly #limits = new Map<string, ProblemLimits>();
  readonly #testCounts = new Map<string, number>();
  readonly #asked = new Set<string>();
  /** A stand-in ledger until the roster is known. */
  #planned: { readonly manifest: object; readonly ledger: Ledger } | undefined;
  #registered: readonly ListedMember[] = [];
  #appearance: Appearance | null = null;
  #appearanceAtMs = Number.NEGATIVE_INFINITY;
  #hasStarted = false;

  constructor({ node, service, version }: NodeBackendOptions) {
    this.#node = node;
    this.service = service;
    this.version = version;
    node.subscribe(({ type }) => {
      if (REGISTERING.has(type)) this.#readRegistered();
      if (type === "lobby-changed") this.#planned = undefined;
      // A problem's tests and limits may have been replaced.
      if (type === "contest-changed" || type === "problem-changed") this.#asked.clear();
    });
    this.#readRegistered();
    this.#readAppearance();
  }

  contest(): ContestNow | null {
    const { clock } = this.#node.status();
    const log = logOf(this.#node.state);
    const ledger = log?.ledger ?? this.#plan();
    if (ledger === null) return null;
    const at = Math.max(currentTime() + clock.offsetMs, ledger.blockAt);
    return { ledger, at, blocks: (log?.head.index ?? -1) + 1, head: log?.head.hash ?? this.#node.contest };
  }

  async past(blocks: number): Promise<ContestNow | undefined> {
    // The archive code loads when the first client resumes.
    const { pastIn } = await import("../../archive/index.ts");
    const past = await pastIn(this.#node.archived.store, blocks);
    return past && { ...past, at: past.ledger.blockAt, blocks };
  }

  isOrganizers(): boolean {
    const log = logOf(this.#node.state);
    return log === null ? this.#node.organized !== undefined : mayOrder(log.ledger, this.#node.id);
  }

  knowledge(): Knowledge {
    for (const { id, state } of this.#node.problems()) if (state === "open") this.#readLimits(id);
    const isOrganizers = this.isOrganizers();
    this.#readAppearance();
    const problems = this.#node.problems();
    return {
      limits: this.#limits,
      titles: new Map((this.#node.named?.(problems) ?? problems).map(({ id, name }) => [id, name])),
      testCounts: this.#testCounts,
      costPerVirtualMs: this.#node.profile.costPerVirtualMs,
      testsOf: (submission) => testsOf(this.#node.state, submission),
      appearance: this.#appearance,
      externalIdOf: (team) => this.#node.organizing?.roster.recordOf(team)?.externalId || undefined,
      hasSource: (submission) => isOrganizers && isCollected(this.#node.state, submission),
      isComing: (submission) => isOrganizers && !isCollected(this.#node.state, submission),
    };
  }

  async sources(submission: Hash): Promise<readonly SourceFile[] | undefined> {
    const { storedSource } = await import("../../archive/index.ts");
    return await storedSource(this.#node.archived.store, submission, this.#node.archived.open);
  }

  listen(listener: (notice: NodeNotice) => void): () => void {
    return this.#node.subscribe(listener);
  }

  async readings(): Promise<NodeReadings> {
    const node = this.#node;
    const now = this.contest();
    const [oldest] = now?.ledger.pending.values() ?? [];
    const peers = node.peers();
    const problems: Record<string, number> = {};
    for (const { state } of node.problems()) problems[state] = (problems[state] ?? 0) + 1;
    const disk = await statfs(node.settings.dataDirectory).catch(
      logRoutine(SYSTEM_ERRORS, "read the free disk space", null),
    );
    return {
      status: node.status(),
      receipts: now?.ledger.receipts ?? 0,
      oldestWaitingMs: now === null || oldest === undefined ? 0 : Math.max(0, now.at - oldest.at),
      deadLetters: now?.ledger.administration.deadLetters.size ?? 0,
      peers: { connected: peers.filter(({ connected }) => connected).length, known: peers.length },
      needsPeers: now === null || needsPeers(now.ledger, node.id, node.state.slots),
      problems,
      diskFreeBytes: disk === null ? null : disk.bavail * disk.bsize,
      diskWarning: node.diskWarning(),
      isDamaged: node.damage?.view()?.isRepairing === true,
      counters: node.counters(),
    };
  }

  async whyNotReady(): Promise<string | null> {
    if (this.#node.state.stopping !== null) return "this node is stopping";
    // It can no longer pass guests' requests on, so a load balancer must not send it any.
    if (this.#node.state.joining.seats?.wasRemoved(this.#node.id) === true) return "this machine has been removed";
    // A later download, as of replaced tests, would take all nodes out of service at once.
    if (this.#hasStarted) return null;
    const reason = await whyStillStarting(this.#node);
    if (reason === null) this.#hasStarted = true;
    return reason;
  }

  #plan(): Ledger | null {
    const manifest = this.#node.manifest();
    if (manifest === null) return null;
    if (this.#planned?.manifest !== manifest)
      this.#planned = { manifest, ledger: plannedContestOf(this.#node.state, manifest, this.#registered) };
    return this.#planned.ledger;
  }

  /** Only a sage knows the participants before the roster is signed. */
  #readRegistered(): void {
    if (this.#node.organized === undefined || logOf(this.#node.state) !== null) return;
    this.#node.command({ type: "registrations" }, (body) => {
      const { registrations = [] } = body as { readonly registrations?: readonly Registration[] };
      this.#registered = registrations.filter(({ removed }) => !removed).map(memberOf);
      this.#planned = undefined;
    });
  }

  /** A restarted sage reads the contest's folder again shortly after it starts. */
  #readAppearance(): void {
    const nowMs = monotonicTime();
    if (nowMs - this.#appearanceAtMs < APPEARANCE_MS) return;
    this.#appearanceAtMs = nowMs;
    void this.#node.archived.appearance().then((found) => (this.#appearance = found));
  }

  #readLimits(problem: string): void {
    if (this.#asked.has(problem)) return;
    this.#asked.add(problem);
    const ledger = this.#node.state.live?.ledger;
    const revision = ledger === undefined ? 0 : currentRevision(ledger, problem);
    this.#node
      .testCount({ problem, revision, bundle: ledger && testsAt(ledger, problem).secretTests?.bundle })
      .then(
        (count) => void this.#testCounts.set(problem, count),
        logRoutine([FILE_ERRORS, "TimeoutError"], "count a problem's tests"),
      );
    this.#node.statement(problem).then(
      (text) => {
        const { problems = [], languages = [] } = this.#node.manifest() ?? {};
        const offered = problems.find(({ id }) => id === problem)?.languages ?? languages;
        this.#limits.set(problem, { ...text.limits, timeMs: lowestTimeLimitMs(text, offered) });
      },
      // The next request retries.
      (error: unknown) => {
        logRoutine(FILE_ERRORS, "read a problem's limits")(error);
        this.#asked.delete(problem);
      },
    );
  }
}

interface Registration {
  readonly node: ListedMember["id"];
  readonly displayName: string;
  readonly role: ListedMember["role"];
  readonly removed: boolean;
}

function memberOf({ node, displayName, role }: Registration): ListedMember {
  const capabilities = { languages: [], judgeProfile: "" as Hash, slots: 0 };
  return { id: node, displayName, role, capabilities, region: "" };
}

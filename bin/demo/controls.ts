/** What the buttons of the demo's page do to the real nodes. */
import { delay, monotonicTime, setTimeout } from "../../system/clock/index.ts";
import { DIKAST_ERRORS, FILE_ERRORS, logRoutine } from "../../system/errors/index.ts";
import {
  type Control,
  type ControlOutcome,
  CONTROLS,
  type DemoState,
  type Obstacle,
} from "../../src/api/operations/demo.ts";
import type { Hash, NodeId, Verdict } from "../../protocol/model/index.ts";
import { submit } from "./campaign.ts";
import { cheat } from "./cheating.ts";
import { clustersForLie, deceive } from "./deception.ts";
import { overviewOf, waitFor } from "./log-reader.ts";
import type { Narrator } from "./narrator.ts";
import type { DemoNetwork } from "./network.ts";
import type { NodeProcess } from "./node-process.ts";
import { describeOutcome } from "./report.ts";
import type { Examples } from "./examples.ts";
import type { NetworkOverview } from "../../src/api/views/index.ts";
import { CLUSTER_SIZE_MIN } from "../../protocol/ledger/clusters/cluster-map.ts";

/** How long a control waits for a leader or a cluster that it can act on. */
const TARGET_MS_MAX = 15_000;
/** Long enough to be seen. It then restarts even without a successor, because the election may need its vote. */
const DEAD_MS = 4_000;
/** A split that the visitor forgets about ends automatically. */
const SPLIT_MS_MAX = 60_000;
/** A lie is over in a moment, and the page's animation of it comes later. */
const LIAR_MARK_MS = 3_000;
/** The page asks for the controls' state several times a second. */
const OVERVIEW_MS = 500;
/** These run one at a time, because each would otherwise be credited with what another has caused. */
const EXPERIMENTS: readonly Control[] = ["kill-leader", "lying-judge", "lying-cluster", "split", "heal", "cheat"];
const UNAVAILABLE = { type: "unavailable" } as const;
const TIMEOUT = { type: "timeout" } as const;

export class Controls {
  readonly #network: DemoNetwork;
  readonly #narrator: Narrator;
  readonly #examples: Examples;
  /** In the order of the presses. */
  readonly #presses = new Map<Control, ControlOutcome | null>();
  readonly #killed = new Set<NodeId>();
  #lying: readonly NodeId[] = [];
  #cutOff: readonly NodeId[] = [];
  /** What a machine submitted while it was cut off. */
  #stranded: Promise<Hash | undefined> | undefined;
  #healTimer: NodeJS.Timeout | undefined;
  readonly #excluded = new Set<NodeId>();
  #overview: NetworkOverview | undefined;
  #overviewMs = Number.NEGATIVE_INFINITY;

  constructor(network: DemoNetwork, narrator: Narrator, examples: Examples) {
    this.#network = network;
    this.#narrator = narrator;
    this.#examples = examples;
  }

  get state(): DemoState {
    const presses = [...this.#presses].map(([control, outcome]) => ({ control, outcome }));
    const obstacles = Object.fromEntries(CONTROLS.map((control) => [control, this.#obstacleTo(control)]));
    const machines = {
      excluded: [...this.#excluded],
      killed: [...this.#killed],
      lying: this.#lying,
      cutOff: this.#cutOff,
    };
    return { type: "demo", presses, obstacles, ...machines };
  }

  /** Reads the clusters again, on which the obstacles depend. */
  async refresh(isForced = false): Promise<void> {
    if (!isForced && monotonicTime() - this.#overviewMs < OVERVIEW_MS) return;
    this.#overviewMs = monotonicTime();
    this.#overview = await overviewOf(this.#network).catch(
      logRoutine(FILE_ERRORS, "refresh the overview", this.#overview),
    );
  }

  /** Returns false if the machine was known to be excluded. */
  noteExcluded(node: NodeId): boolean {
    const isNew = !this.#excluded.has(node);
    this.#excluded.add(node);
    return isNew;
  }

  isExcluded(node: NodeId | undefined): boolean {
    return node !== undefined && this.#excluded.has(node);
  }

  stop(): void {
    clearTimeout(this.#healTimer);
  }

  #obstacleTo(control: Control): Obstacle | undefined {
    if (this.#presses.get("cheat")?.type === "caught") return "over";
    if (control === "submit") return this.#examples.language === undefined ? "exhausted" : undefined;
    if (control === "heal" || this.#presses.get(control) === null) return undefined;
    if (!this.#network.isControllable) return "exhausted";
    if (this.#cutOff.length > 0) return "split";
    if (this.#killed.size > 0 || EXPERIMENTS.some((each) => this.#presses.get(each) === null)) return "busy";
    const overview = this.#overview;
    if (control === "kill-leader" || control === "cheat" || overview === undefined) return undefined;
    if (control === "split") return overview.clusters.length === 0 ? "clusters" : undefined;
    if (this.#examples.wrong() === undefined || overview.board?.frozen === true) return "exhausted";
    const by = control === "lying-judge" ? "judge" : "cluster";
    if (clustersForLie(this.#network, overview, { by }).length > 0) return undefined;
    const honest = this.#network.participants.length - this.#excluded.size;
    return honest < 2 * CLUSTER_SIZE_MIN ? "exhausted" : "clusters";
  }

  /** Whether the visitor is following a submission, from which others would distract. */
  get isShowingSubmission(): boolean {
    return (["submit", "lying-judge", "lying-cluster", "cheat"] as const).some(
      (each) => this.#presses.get(each) === null,
    );
  }

  isReachable(node: NodeId | undefined): boolean {
    return node !== undefined && !this.#killed.has(node) && !this.#cutOff.includes(node);
  }

  press(control: Control): void {
    if (this.#presses.get(control) === null || this.#obstacleTo(control) !== undefined) return;
    if (control === "heal" && this.#cutOff.length === 0) return;
    this.#presses.delete(control);
    this.#presses.set(control, null);
    void this.#run(control)
      .catch((error: unknown) => {
        this.#narrator.say(`${control} failed: ${(error as Error).message}`);
        return UNAVAILABLE;
      })
      .then(async (outcome) => {
        await this.refresh(true);
        this.#presses.set(control, outcome);
        this.#narrator.say(describeOutcome(outcome));
        this.#narrator.event("control", { control, outcome });
      });
  }

  async #run(control: Control): Promise<ControlOutcome> {
    switch (control) {
      case "submit":
        return await this.#submitExample();
      case "kill-leader":
        return await this.#killLeader();
      case "lying-judge":
        return await this.#lie("judge");
      case "lying-cluster":
        return await this.#lie("cluster");
      case "split":
        return await this.#split();
      case "heal":
        return await this.#heal();
      case "cheat":
        return await cheat(this.#network);
    }
  }

  async #submitAs(node: NodeProcess | undefined): Promise<Hash | undefined> {
    const attempt = node && this.#examples.next(node.name, "right");
    return node && attempt && (await submit(attempt, node));
  }

  async #submitExample(): Promise<ControlOutcome> {
    const submission = await this.#submitAs(this.#network.participants[0]);
    if (submission === undefined) return UNAVAILABLE;
    const judged = await this.#verdictOf(submission);
    return judged === undefined ? TIMEOUT : { type: "judged", submission, ...judged };
  }

  /** Unlike the timeline, this also works during a freeze. */
  async #verdictOf(submission: Hash): Promise<{ verdict: Verdict; judges: readonly string[] } | undefined> {
    return await waitFor(async () => {
      const reply = await this.#network.sage.request({ type: "submission", submission });
      if (reply.type === "failed" || reply.submission.verdict === null) return undefined;
      return { verdict: reply.submission.verdict, judges: this.#names(reply.submission.voters) };
    });
  }

  async #killLeader(): Promise<ControlOutcome> {
    const network = this.#network;
    const restart = Promise.withResolvers<void>();
    const killed = await waitFor(async () => await network.killLeader(restart.promise, false), TARGET_MS_MAX);
    const node = network.participants.find(({ name }) => name === killed?.name);
    if (killed === undefined || node?.id === undefined) return UNAVAILABLE;
    const { id } = node;
    this.#killed.add(id);
    this.#narrator.say(`killed the central leader, ${killed.name}`);
    void delay(DEAD_MS).then(async () => {
      restart.resolve();
      await node.ready().catch(logRoutine(DIKAST_ERRORS, "restart a node"));
      this.#killed.delete(id);
    });
    const elected = await waitFor(async () =>
      (await overviewOf(network))?.events.find((event) => event.type === "elected" && event.term > killed.term),
    );
    if (elected?.type !== "elected") return TIMEOUT;
    const electionMs = Math.max(0, elected.at - killed.at);
    return { type: "elected", killed: killed.name, leader: network.nameOf(elected.node), electionMs };
  }

  async #lie(by: "judge" | "cluster"): Promise<ControlOutcome> {
    const attempt = this.#examples.wrong();
    if (attempt === undefined) return UNAVAILABLE;
    const isReachable = (node: NodeId): boolean => this.isReachable(node);
    const onLying = (liars: readonly NodeId[]): void => void (this.#lying = liars);
    return await deceive(this.#network, { by, attempt, isReachable, onLying, waitMs: TARGET_MS_MAX }).finally(() => {
      const liars = this.#lying;
      setTimeout(() => this.#lying === liars && onLying([]), LIAR_MARK_MS);
    });
  }

  async #split(): Promise<ControlOutcome> {
    const network = this.#network;
    const cutOff = await this.#minority();
    if (cutOff.length === 0) return UNAVAILABLE;
    this.#cutOff = cutOff;
    this.#healTimer = setTimeout(() => this.press("heal"), SPLIT_MS_MAX);
    await network.split(cutOff);
    this.#narrator.say(`cut off ${this.#names(cutOff).join(", ")} from the others`);
    this.#stranded = this.#submitAs(network.participants.find(({ id }) => id === cutOff[0])).catch(
      logRoutine(FILE_ERRORS, "submit from a node that is cut off"),
    );
    const submission = await this.#submitAs(await this.#submitterAvoiding(cutOff));
    if (submission === undefined) return UNAVAILABLE;
    const judged = await this.#verdictOf(submission);
    // If it was healed first, the verdict says nothing about the split.
    if (this.#cutOff !== cutOff) return { type: "split", submission: null, cutOff: this.#names(cutOff) };
    return judged === undefined ? TIMEOUT : { type: "split", submission, cutOff: this.#names(cutOff) };
  }

  /** As much of one cluster as the others can do without. They keep the visitor and a majority of the council. */
  async #minority(): Promise<readonly NodeId[]> {
    const { sage, participants } = this.#network;
    const { council } = (await sage.request({ type: "status" })).status;
    const clusters = (await overviewOf(this.#network))?.clusters ?? [];
    const machines = clusters.flatMap(({ members }) => members).length;
    const sides = clusters.map(({ members }) => {
      const others = members.filter((id) => id !== participants[0]?.id);
      const councillors = others.filter((id) => council.includes(id)).slice(0, minorityOf(council.length));
      return [...others.filter((id) => !council.includes(id)), ...councillors].slice(0, minorityOf(machines));
    });
    return sides.toSorted((a, b) => b.length - a.length)[0] ?? [];
  }

  /** The log learns of the split only after some seconds, and until then it still assigns tasks across it. */
  async #submitterAvoiding(cutOff: readonly NodeId[]): Promise<NodeProcess | undefined> {
    const network = this.#network;
    const language = this.#examples.language;
    const clusters = (await overviewOf(network))?.clusters ?? [];
    const ids = clusters.flatMap(({ members }) => members).filter((id) => this.isReachable(id));
    const places = language === undefined ? [] : await network.place(ids.map((id) => ({ submitter: id, language })));
    const whole = clusters.filter(({ members }) => members.every((id) => !cutOff.includes(id)));
    const suitable = ids.filter((_, position) => whole.some(({ index }) => index === places[position]));
    const choice = suitable.length > 0 ? suitable : ids;
    return network.participants.findLast(({ id }) => id !== undefined && choice.includes(id));
  }

  async #heal(): Promise<ControlOutcome> {
    clearTimeout(this.#healTimer);
    this.#cutOff = [];
    await this.#network.split([]);
    const stranded = await this.#stranded;
    if (stranded !== undefined && (await this.#verdictOf(stranded)) === undefined) return TIMEOUT;
    return (await waitFor(async () => await this.#commonLog())) ?? TIMEOUT;
  }

  async #commonLog(): Promise<ControlOutcome | undefined> {
    const replies = await Promise.all(
      this.#network.nodes.map(
        async (node) => await node.request({ type: "status" }).catch(logRoutine(FILE_ERRORS, "read a node's status")),
      ),
    );
    const [first] = replies;
    if (first === undefined || replies.some((reply) => reply?.status.head !== first.status.head)) return undefined;
    return { type: "healed", machines: replies.length, blocks: first.status.blocks };
  }

  #names(ids: readonly NodeId[]): string[] {
    return ids.map((id) => this.#network.nameOf(id));
  }
}

function minorityOf(count: number): number {
  return Math.floor((count - 1) / 2);
}

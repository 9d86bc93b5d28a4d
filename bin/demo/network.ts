/**
 * The demo's network: an evaluator, a sage and participants on loopback; participants share processes until one of them
 * dies.
 */
import { mkdirSync } from "node:fs";
import { availableParallelism } from "node:os";
import path from "node:path";
import { currentTime, setTimeout } from "../../system/clock/index.ts";
import { handledElsewhere } from "../../system/errors/index.ts";
import type { Placed } from "../../protocol/ledger/scheduling/placement.ts";
import { LANGUAGES, type NodeId } from "../../protocol/model/index.ts";
import type { Contest } from "../../problems/packages/index.ts";
import { CommandError } from "../support/output.ts";
import { Child } from "./child.ts";
import { Crowd, type CrowdRequest, type KilledLeader } from "./crowd-members.ts";
import { type AnyNotice, NodeProcess } from "./node-process.ts";

export interface DemoNetworkOptions {
  readonly directory: string;
  /** The program that nodes run. */
  readonly program: string;
  /** The program of the evaluator. */
  readonly evaluator: string;
  /** The program of several participants together. */
  readonly crowd: string;
  readonly contest: Contest;
  readonly participants: number;
  readonly clusterSize: number | undefined;
  readonly sessionMs: number | undefined;
  /** Zero picks a free port. */
  readonly port: number;
  readonly sandbox: "wasm" | "fake";
  /** It ends after the jury's solutions. */
  readonly once?: boolean;
  /** Called when the evaluator is ready for a language. */
  readonly onWarmed: (language: string, tookMs: number) => void;
  readonly onNotice: (node: NodeProcess, notice: AnyNotice) => void;
  readonly onDied: (node: NodeProcess, reason: string, startsAgain: boolean) => void;
}

/** Athenian names. Further participants get numbers. */
const NAMES = [
  "Solon",
  "Aspasia",
  "Lysias",
  "Phryne",
  "Nikias",
  "Korinna",
  "Kleon",
  "Thais",
  "Myron",
  "Diotima",
  "Kimon",
  "Hipparchia",
  "Perikles",
  "Agnodike",
  "Phidias",
  "Axiothea",
];

/** From the last registration to the start: time to learn the roster and to connect to each other. */
const LEAD_SECONDS = 1.5;

/** One process keeps up with this many participants. */
const SMALL_NETWORK = 9;
/** A delay that gives the processor to the evaluator and the sage first, because everything waits for them. */
const START_GAP_MS = 130;

export class DemoNetwork {
  readonly sage: NodeProcess;
  readonly participants: NodeProcess[];
  readonly directory: string;
  readonly program: string;
  /** Each central leader's term, with the time when the sage learned of its first committed block. */
  readonly terms: { readonly term: number; readonly at: number }[] = [];
  readonly #crowds: readonly Crowd[];
  readonly #makeParticipant: (name: string, crowd: Crowd | undefined) => NodeProcess;
  readonly #listeners = new Set<DemoNetworkOptions["onNotice"]>();
  readonly #evaluator: Child | undefined;
  readonly #warmed = new Map<string, PromiseWithResolvers<void>>();
  /** The languages that are loading, each with the step that it has reached. */
  readonly #loading = new Map<string, string>();
  #invite = Promise.withResolvers<string>();

  constructor(options: DemoNetworkOptions) {
    const { directory, participants } = options;
    this.directory = directory;
    this.program = options.program;
    this.#invite.promise.catch(handledElsewhere);
    const socket = path.join(directory, "evaluator.sock");
    const evaluatorArgs = [socket, `${slotsOf(availableParallelism())}`, ...(options.once ? ["once"] : [])];
    this.#evaluator =
      options.sandbox === "fake"
        ? undefined
        : new Child("the evaluator", options.evaluator, evaluatorArgs, {}, (line) => {
            if (line["type"] === "warming")
              return void this.#loading.set(line["language"] as string, line["step"] as string);
            this.#loading.delete(line["language"] as string);
            options.onWarmed(line["language"] as string, line["tookMs"] as number);
            this.#warmed.get(line["language"] as string)?.resolve();
          });
    const shared = [
      "--json",
      "--stop-with-input",
      // The demo serves one page for all.
      "--web",
      "off",
      "--nearby",
      "off",
      // All of them are on this machine.
      "--relay",
      "never",
      ...(options.sandbox === "fake" ? ["--sandbox", "fake"] : ["--evaluator", socket]),
    ];
    this.sage = this.#makeNode(options, "Sage", () => [
      "sage",
      ...shared,
      "--contest",
      options.contest.directory,
      "--listen",
      `/ip4/127.0.0.1/tcp/${options.port}`,
      "--rehearsal",
      "--open-at",
      `${participants}`,
      "--lead",
      `${LEAD_SECONDS}`,
      ...(options.clusterSize === undefined ? [] : ["--cluster-size", `${options.clusterSize}`]),
      ...(options.sessionMs === undefined ? [] : ["--session-length", `${options.sessionMs / 1000}`]),
    ]);
    const names = Array.from({ length: participants }, (_, index) => nameOf(index));
    const processes = crowdsOf(availableParallelism(), options);
    const crowds = Array.from({ length: Math.min(processes, participants) }, (_, first) => {
      const together = names.filter((_name, index) => index % processes === first);
      const places = together.flatMap((name) => [name, directoryOf(options, name)]);
      const judge = options.sandbox === "fake" ? "fake" : socket;
      return new Crowd(together, () => new Child("participants", options.crowd, [judge, ...places]));
    });
    this.#crowds = crowds;
    // Started while the sage still prepares; the invite follows.
    this.#invite.promise.then((invite) => crowds.forEach((crowd) => crowd.child.writeLine(invite)), handledElsewhere);
    this.#makeParticipant = (name, crowd) =>
      this.#makeNode(options, name, () => ["join", ...shared, "--listen", "/ip4/127.0.0.1/tcp/0"], crowd);
    this.participants = names.map((name, index) => this.#makeParticipant(name, crowds[index % processes]));
  }

  get nodes(): readonly NodeProcess[] {
    return [this.sage, ...this.participants];
  }

  /** Resolves when every process is up and knows the sage. @throws the error of the first process that failed */
  async ready(): Promise<void> {
    this.sage.start();
    setTimeout(() => this.participants.forEach((node) => node.start()), START_GAP_MS);
    try {
      const first = Promise.race([this.sage.ready(), failureOf(this.#evaluator)]);
      this.#invite.resolve((await first)["invite"] as string);
      await Promise.race([Promise.all(this.participants.map((node) => node.ready())), failureOf(this.#evaluator)]);
    } catch (error) {
      throw new CommandError("DIKAST_DEMO_START", `the network did not start: ${(error as Error).message}`);
    }
  }

  /** The languages that the sandbox can judge. */
  async languages(): Promise<readonly string[]> {
    return this.#evaluator === undefined ? LANGUAGES : ((await this.#evaluator.ready)["languages"] as string[]);
  }

  /** Begins to load compilers and runtimes. This slows the network's start down. */
  warm(languages: readonly string[]): void {
    const cold = languages.filter((language) => !this.#warmed.has(language));
    for (const language of cold) this.#warmed.set(language, Promise.withResolvers());
    if (cold.length > 0) this.#evaluator?.writeLine(`warm ${cold.join(" ")}`);
  }

  /** What the sandbox is loading. */
  loading(): string {
    return [...this.#loading.values()].join("; ") || "starting the sandbox";
  }

  /** Resolves when there is nothing to wait for before submitting in this language. */
  async warmed(language: string): Promise<void> {
    if (this.#evaluator === undefined || !(await this.languages()).includes(language)) return;
    await Promise.race([this.#warmed.get(language)?.promise, this.#evaluator.exited]);
  }

  /** See {@link Crowd.killLeader}. Killing its process would take other participants with it. */
  async killLeader(restart: Promise<void>, whileJudging = true): Promise<KilledLeader | undefined> {
    for (const crowd of this.#crowds) {
      const killed = await crowd.killLeader(restart, whileJudging);
      if (killed !== undefined) return killed;
    }
    return undefined;
  }

  /** No participant signs a result until {@link setLiars} is called. */
  async holdResults(): Promise<void> {
    await this.#askAll({ type: "hold-results" });
  }

  /** From now on exactly these participants sign Accepted for a wrong `submission`, or for every wrong one. */
  async setLiars(names: readonly string[], submission?: string): Promise<void> {
    await this.#askAll({ type: "lie", names, submission });
  }

  /** Gives the central leader final results that leave out the winner, signed with the organizer's key. */
  async rigResults(): Promise<void> {
    await this.#askAll({ type: "rig-results", organizer: this.sage.dataDirectory });
  }

  /** Cuts these participants off from all other nodes. An empty list heals the network. */
  async split(cutOff: readonly NodeId[]): Promise<void> {
    const others = this.nodes.flatMap(({ id }) => (id === undefined || cutOff.includes(id) ? [] : [id]));
    await this.#askAll({ type: "split", sides: [cutOff, others] });
  }

  /** The cluster that would get each task now. */
  async place(tasks: readonly Placed[]): Promise<readonly (number | null)[]> {
    return (await this.#crowds[0]?.ask<readonly (number | null)[]>({ type: "place", tasks })) ?? [];
  }

  /** False once a shared process has died, because nodes that run on their own cannot be made to misbehave. */
  get isControllable(): boolean {
    return this.#crowds.every(({ child }) => !child.hasExited);
  }

  /** Starts one more participant, who registers late. */
  addParticipant(): void {
    const { length } = this.participants;
    const crowd = this.#crowds[length % this.#crowds.length];
    const node = this.#makeParticipant(nameOf(length), crowd);
    crowd?.add(node.name, node.dataDirectory);
    this.participants.push(node);
    node.start();
  }

  nameOf(id: NodeId): string {
    return this.nodes.find((node) => node.id === id)?.name ?? `…${id.slice(-6)}`;
  }

  /** Passes on every node's notices until the returned function is called. */
  subscribe(listener: DemoNetworkOptions["onNotice"]): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async stop(): Promise<void> {
    this.#invite.reject(new Error("stopped"));
    await Promise.all(this.nodes.map((node) => node.stop()));
    await this.#evaluator?.stop();
  }

  /** Kills every process synchronously, for exit handlers. */
  kill(): void {
    for (const node of this.nodes) node.kill();
    this.#evaluator?.kill();
  }

  async #askAll(request: CrowdRequest): Promise<void> {
    await Promise.all(this.#crowds.map(async (crowd) => await crowd.ask(request)));
  }

  #makeNode(options: DemoNetworkOptions, name: string, args: () => readonly string[], crowd?: Crowd): NodeProcess {
    const dataDirectory = directoryOf(options, name);
    mkdirSync(dataDirectory, { recursive: true });
    return new NodeProcess({
      name,
      dataDirectory,
      spawn: (restart) =>
        crowd !== undefined && !(restart && crowd.child.hasExited)
          ? crowd.member(name)
          : new Child(name, options.program, [...args(), "--data-dir", dataDirectory, "--name", name]),
      onNotice: (node, notice) => {
        if (node === this.sage && notice.type === "block-committed" && notice.term > (this.terms.at(-1)?.term ?? -1))
          this.terms.push({ term: notice.term, at: currentTime() });
        options.onNotice(node, notice);
        for (const listener of this.#listeners) listener(node, notice);
      },
      onDied: (node, reason, startsAgain, isDeliberate) => {
        if (!isDeliberate) options.onDied(node, reason, startsAgain);
      },
    });
  }
}

function directoryOf({ directory }: DemoNetworkOptions, name: string): string {
  return path.join(directory, name.toLowerCase());
}

function nameOf(index: number): string {
  const name = NAMES[index % NAMES.length] as string;
  return index < NAMES.length ? name : `${name} ${Math.floor(index / NAMES.length) + 1}`;
}

/**
 * How many processes the participants share. More would load and optimize the same code again; fewer would leave cores
 * idle. In a campaign, the sandbox keeps one core busy.
 */
function crowdsOf(cores: number, { once, sandbox, participants }: DemoNetworkOptions): number {
  if (once === true && sandbox === "wasm" && cores <= 2 && participants <= SMALL_NETWORK) return 1;
  return Math.max(2, Math.min(4, cores));
}

/** The shared evaluator's workers: one per core, within the demo's memory budget. */
function slotsOf(cores: number): number {
  return Math.max(2, Math.min(4, cores));
}

/** Never resolves; rejects when the process ends. */
async function failureOf(child: Child | undefined): Promise<never> {
  if (child !== undefined) {
    await child.ready;
    await child.exited;
    throw new Error(`${child.name} has ended`);
  }
  return await new Promise<never>(() => {});
}

/**
 * Nodes of one small contest in the simulator's world: a message takes a millisecond, disks are quick, clocks agree.
 */
import type { SageConfig } from "../../../sage/index.ts";
import type {
  Notice,
  ParticipantCommand,
  ParticipantConfig,
  ParticipantReply,
  ParticipantState,
} from "../../../sessions/index.ts";
import {
  type Blueprint,
  CALM_NETWORK,
  EPOCH_MS,
  type Host,
  type Machine,
  type Observer,
  World,
} from "../../../sim/index.ts";
import { nodeMachine } from "../../../sessions/core/index.ts";
import type { EvaluationOutcome, EvaluationRequest, Event, Instant } from "../../../protocol/model/index.ts";
import { STARTS_AT } from "./contest.ts";

export interface TestNode {
  /** Asked at every start. */
  readonly config: () => ParticipantConfig;
  /** Read at every start. */
  readonly sage?: SageConfig | undefined;
}

interface TestMachine extends Machine {
  readonly participant: ParticipantState;
}

export interface TestWorldOptions {
  /** When the world begins; 10 ms before the contest unless given. */
  readonly beginsAt?: number;
  readonly judge?: (request: EvaluationRequest) => EvaluationOutcome;
  readonly judgingMs?: number;
}

function blueprintOf(node: TestNode): Blueprint {
  const { config } = node;
  return {
    id: config().signer.id,
    boot({ records }): TestMachine {
      const machine = nodeMachine(
        config(),
        node.sage ?? null,
        records.map(([key, value]) => ({ key, value })),
      );
      return {
        participant: machine.participant,
        step: (event) => machine.step(event),
        checkInvariants: () => machine.checkInvariants(),
      };
    },
  };
}

export class TestWorld {
  readonly world: World;
  readonly #beginsAt: number;

  constructor(nodes: readonly TestNode[], options: TestWorldOptions = {}) {
    const { beginsAt = STARTS_AT - 10, judge, judgingMs = 50 } = options;
    this.#beginsAt = beginsAt;
    this.world = new World(nodes.map(blueprintOf), {
      seed: 1,
      degree: nodes.length,
      network: { ...CALM_NETWORK, latency: { type: "constant", micros: 1000 } },
      clockOf: () => ({ offsetMs: beginsAt - EPOCH_MS, driftPpm: 0 }),
      evaluatorOf: () => ({
        costMicros: () => judgingMs * 1000,
        outcome: (request) => judge?.(request) ?? { type: "abstained", reason: "test" },
        concurrency: 100,
        progressSteps: 0,
      }),
    });
  }

  /** What all clocks read. */
  get now(): Instant {
    return (this.#beginsAt + Math.floor(this.world.now / 1000)) as Instant;
  }

  observe(observer: Observer): void {
    this.world.observers.push(observer);
  }

  onNotice(hear: (node: number, notice: Notice) => void): void {
    this.observe({ noticed: ({ index }, notice) => hear(index, notice as Notice) });
  }

  startAll(): void {
    for (const node of this.world.hosts.keys()) this.world.start(node);
  }

  run(untilMs: number): void {
    this.world.runUntil(Math.max(this.world.now, (untilMs - this.#beginsAt) * 1000));
  }

  wait(ms: number): void {
    this.world.runUntil(this.world.now + ms * 1000);
  }

  host(node: number): Host {
    const host = this.world.hosts[node];
    if (host === undefined) throw new RangeError(`there is no node ${node}`);
    return host;
  }

  state(node: number): ParticipantState {
    const { machine } = this.host(node);
    if (machine === undefined) throw new Error(`node ${node} is down`);
    return (machine as TestMachine).participant;
  }

  feed(node: number, event: Event): void {
    this.host(node).handle(() => event);
  }

  /** The answers; more may come while the world runs on. */
  command(node: number, command: ParticipantCommand | { readonly type: "registrations" }): readonly ParticipantReply[] {
    const replies: ParticipantReply[] = [];
    this.world.command(node, command, (reply) => void replies.push(reply as ParticipantReply));
    return replies;
  }
}

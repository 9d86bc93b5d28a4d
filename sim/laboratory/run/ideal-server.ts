/**
 * What the baselines share: a server on the first sage's machine, in the same world and under the same failures as
 * dikast. It is an ideal one. It restarts at once, and its clients retry tirelessly.
 */
import { drawLatency, type Host, type PlannedSubmission, type RandomStream } from "../../index.ts";
import type { Verdict } from "../../../protocol/model/index.ts";
import type { Watched } from "./gauge.ts";
import type { OpenRecord, SubmissionBook } from "./submission-book.ts";

const RETRY_MICROS = 100_000;

export class IdealServer {
  readonly host: Host;
  readonly #contest: Watched["contest"];
  readonly #book: SubmissionBook;
  readonly #random: RandomStream;

  constructor({ contest }: Watched, book: SubmissionBook) {
    this.host = contest.world.hosts[0] as Host;
    this.#contest = contest;
    this.#book = book;
    this.#random = contest.world.randomness.stream(-1, "laboratory/central");
  }

  /** Takes the place of `contest.begin()`. The machines are switched on, but dikast's own code hears nothing. */
  begin(onSubmission: (planned: PlannedSubmission) => void, onStarted?: () => void): void {
    const { world, scenario } = this.#contest;
    for (const host of world.hosts) {
      const inbound = ({ type }: { readonly type: string }): undefined => {
        if (host !== this.host || type !== "started") return;
        // The failures that aim at the leader hit the server.
        world.noticed(host, { type: "leading" });
        onStarted?.();
      };
      host.interceptors = [{ name: "central", inbound }];
      world.start(host.index);
    }
    for (const planned of scenario.workload) {
      const submit = (): void => {
        this.#book.made(planned, world.now / 1000);
        this.transmit(planned.node, () => onSubmission(planned));
      };
      world.at(planned.atMs * 1000, () => this.when(() => this.#isUp(planned.node), submit));
    }
  }

  isConnected(node: number): boolean {
    return this.#isUp(0) && this.#isUp(node) && !this.#contest.world.network.severed(0, node);
  }

  when(isReady: () => boolean, act: () => void): void {
    if (isReady()) act();
    else this.#contest.world.after(RETRY_MICROS, () => this.when(isReady, act));
  }

  /** Sends one message between the server and a node, in either direction, until it arrives. */
  transmit(node: number, arrive: () => void, isPossible = (): boolean => this.isConnected(node)): void {
    const { world, scenario } = this.#contest;
    const isSent = (): boolean => isPossible() && !this.#random.chance(scenario.loss);
    this.when(isSent, () => world.after(drawLatency(scenario.latency, node, 0, this.#random), arrive));
  }

  /** Records the verdict, and sends it to the submitter. */
  announce(planned: PlannedSubmission, verdict: Verdict): void {
    const { world } = this.#contest;
    const record = this.#book.recordOf.get(planned) as OpenRecord;
    const judgedMs = world.now / 1000;
    const hasLeft = (): boolean => this.#book.gone.has(planned.node);
    Object.assign(record, { verdict, lastVerdict: verdict });
    const arrive = (): void => {
      record.verdictMs = hasLeft() ? judgedMs : world.now / 1000;
      world.trace.addInteger(Math.round(world.now));
    };
    this.transmit(planned.node, arrive, () => this.isConnected(planned.node) || hasLeft());
  }

  #isUp(node: number): boolean {
    return this.#contest.world.hosts[node]?.status === "up";
  }
}

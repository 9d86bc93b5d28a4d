/** The demo without `--once`: a contest in which the other participants submit for as long as someone watches. */
import { availableParallelism } from "node:os";
import { delay } from "../../system/clock/index.ts";
import { FILE_ERRORS, logRoutine } from "../../system/errors/index.ts";
import type { Status } from "../../sessions/index.ts";
import { LANGUAGES } from "../../protocol/model/index.ts";
import { submit } from "./campaign.ts";
import { Controls } from "./controls.ts";
import { type Examples, randomOf } from "./examples.ts";
import { waitFor } from "./log-reader.ts";
import type { Narrator } from "./narrator.ts";
import type { DemoNetwork } from "./network.ts";
import type { NodeProcess } from "./node-process.ts";
import type { DemoPage } from "./page.ts";

/** One submission's animation ends before the next begins. */
const PACE_MS = 3_500;
const IDLE_POLL_MS = 200;
const RIGHT_SHARE = 0.6;
const OPENING: readonly ("right" | "wrong")[] = ["right", "wrong", "right"];
const OPENING_MS_MAX = 15_000;
/** On a slow machine, more would only lengthen the queue. */
const PENDING_MAX = 3;
/** With fewer cores, preparing clang would hold up the network. */
export const CORES_FOR_ALL_AT_ONCE = 4;
/** Each one is another node on this machine. */
const REPLACEMENTS_MAX = 12;

export class LiveDemo {
  readonly controls: Controls;
  readonly #network: DemoNetwork;
  readonly #narrator: Narrator;
  readonly #examples: Examples;
  #isStopped = false;

  constructor(network: DemoNetwork, narrator: Narrator, examples: Examples) {
    this.#network = network;
    this.#narrator = narrator;
    this.#examples = examples;
    this.controls = new Controls(network, narrator, examples);
  }

  /** Judges a few submissions, so that the page opens on a contest in progress and the terminal shows one too. */
  async open(): Promise<void> {
    const others = this.#network.participants.slice(1);
    const sent = await Promise.all(OPENING.map(async (kind, index) => await this.#submit(others[index], kind)));
    const count = sent.filter(Boolean).length;
    await waitFor(async () => ((await this.#status())?.judged ?? 0) >= count || undefined, OPENING_MS_MAX);
  }

  /** A liar is excluded for good, so a new participant joins for each. The next draws put them into clusters. */
  followExclusions(allowsLate: boolean): void {
    const network = this.#network;
    let replaced = 0;
    network.subscribe((_node, notice) => {
      if (notice.type !== "excluded" || !this.controls.noteExcluded(notice.node)) return;
      if (!allowsLate || replaced >= REPLACEMENTS_MAX || this.#isStopped || !network.isControllable) return;
      replaced += 1;
      network.addParticipant();
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.controls.stop();
  }

  async keepSubmitting(page: DemoPage): Promise<void> {
    const hasSpareCores = availableParallelism() >= CORES_FOR_ALL_AT_ONCE;
    for (; !this.#isStopped; await delay(IDLE_POLL_MS)) {
      // A visitor who has left the network's picture may be about to write a program.
      if (hasSpareCores || page.isElsewhere) this.#network.warm(LANGUAGES);
      if (!page.isOpen || this.controls.isShowingSubmission) continue;
      const status = await this.#status();
      if (status?.phase !== "running" || status.pending >= PENDING_MAX) continue;
      // A convicted machine may still compete, but a liar at the top of the scoreboard would tell the wrong story.
      const others = this.#network.participants
        .slice(1)
        .filter(({ id }) => this.controls.isReachable(id) && !this.controls.isExcluded(id));
      await this.#submit(randomOf(others), Math.random() < RIGHT_SHARE ? "right" : "wrong");
      await delay(PACE_MS);
    }
  }

  async #status(): Promise<Status | undefined> {
    return (
      await this.#network.sage.request({ type: "status" }).catch(logRoutine(FILE_ERRORS, "read the sage's status"))
    )?.status;
  }

  async #submit(node: NodeProcess | undefined, kind: "right" | "wrong"): Promise<boolean> {
    const attempt = node && this.#examples.next(node.name, kind);
    if (node === undefined || attempt === undefined) return false;
    try {
      await submit(attempt, node);
      return true;
    } catch (error) {
      this.#narrator.detail(`${node.name} could not submit: ${(error as Error).message}`);
      return false;
    }
  }
}

/** Kills the central leader during the campaign, times the election, and checks that nothing was lost. */
import { delay, monotonicTime } from "../../system/clock/index.ts";
import { FILE_ERRORS, logRoutine } from "../../system/errors/index.ts";
import { formatMs } from "../../protocol/model/format.ts";
import type { Hash } from "../../protocol/model/index.ts";
import { counted, styled } from "../support/output.ts";
import { VERDICT_MS_MAX } from "./campaign.ts";
import type { KilledLeader, LoggedSubmission } from "./crowd-members.ts";
import type { Narrator } from "./narrator.ts";
import type { DemoNetwork } from "./network.ts";
import type { NodeProcess } from "./node-process.ts";

/** Enough for ten rounds with the longest election timeout. */
const ELECTION_MS_MAX = 60_000;
const POLL_MS = 100;

export class FailOver {
  readonly #network: DemoNetwork;
  readonly #narrator: Narrator;
  /** Undefined while no leader has been killed. */
  #survived: Promise<boolean | undefined> = Promise.resolve(undefined);

  constructor(network: DemoNetwork, narrator: Narrator) {
    this.#network = network;
    this.#narrator = narrator;
  }

  /** Call this whenever a submission is being judged, because its verdict may come first. Only one leader is killed. */
  tryKill(): void {
    this.#survived = this.#survived.then(async (survived) => survived ?? (await this.#run()));
  }

  /** False if the killed leader was not replaced, or something was lost. */
  async finish(): Promise<boolean> {
    const survived = await this.#survived;
    if (survived === undefined)
      this.#narrator.say("no leader was killed: there was no chance while submissions were judged");
    return survived ?? true;
  }

  async #run(): Promise<boolean | undefined> {
    const narrator = this.#narrator;
    const restart = Promise.withResolvers<void>();
    const killed = await this.#network.killLeader(restart.promise);
    if (killed === undefined) return undefined;
    const { name, pending, submissions } = killed;
    const during = `while ${counted(pending, "submission is", "submissions are")} being judged`;
    narrator.say(styled(["yellow", "bold"], `killed the central leader, ${name}, ${during}`));
    narrator.event("leader-killed", { name, pending });
    const successor = await this.#successorOf(killed);
    // A cluster of three needs it to judge the submissions of its other two members.
    restart.resolve();
    if (successor === undefined) {
      narrator.say(styled(["red", "bold"], `no new leader was elected within ${formatMs(ELECTION_MS_MAX)}`));
      narrator.event("fail-over", { ok: false, killed: name, leader: null });
      return false;
    }
    // The sage follows the new leader by now, and only it may read every verdict.
    const { sage } = this.#network;
    const central = (await sage.request({ type: "status" }).catch(logRoutine(FILE_ERRORS, "read the sage's status")))
      ?.status.central;
    const leader = central ? narrator.names.node(central.leader) : "a new leader";
    const electionMs = Math.max(0, successor.at - killed.at);
    const lost = await lostOf(submissions, sage);
    const [ok, checked] = [lost.length === 0, submissions.length];
    const outcome = ok
      ? `nothing was lost (${counted(checked, "submission")} checked)`
      : `${lost.length} of ${counted(checked, "submission")} lost or left without a verdict`;
    narrator.say(
      styled([ok ? "green" : "red", "bold"], `${leader} was elected in ${formatMs(electionMs)}; ${outcome}`),
    );
    narrator.event("fail-over", { ok, killed: name, leader, electionMs, checked, lost });
    return ok;
  }

  async #successorOf(killed: KilledLeader): Promise<DemoNetwork["terms"][number] | undefined> {
    for (const endMs = monotonicTime() + ELECTION_MS_MAX; monotonicTime() < endMs; await delay(POLL_MS)) {
      const next = this.#network.terms.find(({ term }) => term > killed.term);
      if (next !== undefined) return next;
    }
    return undefined;
  }
}

/** The submissions whose receipt or verdict is missing or different in a node's log. Waits for the pending ones. */
export async function lostOf(
  submissions: readonly LoggedSubmission[],
  node: Pick<NodeProcess, "request">,
  waitMs = VERDICT_MS_MAX,
): Promise<readonly Hash[]> {
  const endMs = monotonicTime() + waitMs;
  const isKept = async (before: LoggedSubmission): Promise<boolean> => {
    for (; ; await delay(POLL_MS)) {
      const reply = await node
        .request({ type: "submission", submission: before.submission })
        .catch(logRoutine(FILE_ERRORS, "read a submission"));
      if (reply?.type === "failed") return false;
      if (reply !== undefined && reply.submission.verdict !== null) return isUnchanged(before, reply.submission);
      if (monotonicTime() > endMs) return false;
    }
  };
  const lost: Hash[] = [];
  for (const each of submissions) if (!(await isKept(each))) lost.push(each.submission);
  return lost;
}

function isUnchanged(before: LoggedSubmission, after: LoggedSubmission): boolean {
  // An attested time can move a receipt, but only to an earlier time.
  if ((after.receivedAt ?? Infinity) > (before.receivedAt ?? 0)) return false;
  if (before.settledAt === null) return true;
  // The leader cannot read an encrypted verdict.
  return after.settledAt === before.settledAt && (before.verdict === null || after.verdict === before.verdict);
}

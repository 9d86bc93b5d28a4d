/** Submits a wrong solution, makes one of its judges or all of them accept it, and reads what the log made of that. */
import type { ControlOutcome } from "../../src/api/operations/demo.ts";
import type { NetworkCluster, NetworkOverview } from "../../src/api/views/index.ts";
import { majorityOf } from "../../protocol/ledger/certificates/quorum.ts";
import { CLUSTER_SIZE_MIN } from "../../protocol/ledger/clusters/cluster-map.ts";
import type { Hash, NodeId } from "../../protocol/model/index.ts";
import { checked } from "../support/api.ts";
import { type Attempt, submit } from "./campaign.ts";
import { logged, overviewOf, waitFor } from "./log-reader.ts";
import type { DemoNetwork } from "./network.ts";
import type { NodeProcess } from "./node-process.ts";

export interface Deception {
  readonly by: "judge" | "cluster";
  readonly attempt: Attempt;
  /** Whether a participant is alive and on the sage's side of the network. */
  readonly isReachable?: (node: NodeId) => boolean;
  readonly onLying?: (liars: readonly NodeId[]) => void;
  /** How long to wait for a suitable cluster. */
  readonly waitMs: number;
}

interface Plan {
  readonly submitter: NodeProcess;
  readonly cluster: NetworkCluster;
}

/** Another submission or a new session can send the task elsewhere than planned. It is then judged honestly. */
const TRIES_MAX = 3;
/** All results are held meanwhile, and a judge that is silent for 15 s counts as late. */
const JUDGES_MS_MAX = 8_000;

let stagedCount = 0;

export async function deceive(network: DemoNetwork, deception: Deception): Promise<ControlOutcome> {
  for (let tries = 0; tries < TRIES_MAX && network.isControllable; tries += 1) {
    const plan = await waitFor(async () => await planOf(network, deception), deception.waitMs);
    if (plan === undefined) break;
    try {
      const outcome = await carryOut(network, deception, plan);
      if (outcome !== undefined) return outcome;
    } finally {
      await network.setLiars([]);
    }
  }
  return { type: "unavailable" };
}

/** The clusters in which this kind of lie can be staged. The visitor's machine is never made to lie. */
export function clustersForLie(
  network: DemoNetwork,
  overview: NetworkOverview,
  { by, isReachable = () => true }: Pick<Deception, "by" | "isReachable">,
): readonly NetworkCluster[] {
  // A freeze would hide the outcome.
  if (overview.board?.frozen === true) return [];
  const isFit = (id: NodeId): boolean => overview.machines[id]?.standing === "good" && isReachable(id);
  const honest = overview.clusters.flatMap(({ members }) => members).filter(isFit).length;
  // The submitter must come from another cluster.
  return (overview.clusters.length < 2 ? [] : overview.clusters).filter((cluster) => {
    const fit = cluster.members.filter(isFit).length;
    const majority = majorityOf(cluster.members.length);
    // Outvoting a judge takes all of the others, whereas a majority is enough for a false verdict.
    const isEnough = by === "judge" ? fit === cluster.members.length : fit >= majority && !hasVisitor(network, cluster);
    // Those who sign the lie are excluded, and a whole cluster should remain.
    return isEnough && honest - (by === "judge" ? 1 : majority) >= CLUSTER_SIZE_MIN;
  });
}

function hasVisitor({ participants: [visitor] }: DemoNetwork, { members }: NetworkCluster): boolean {
  return members.some((id) => id === visitor?.id);
}

/** Finds a participant whose submission would go to a suitable cluster. */
async function planOf(network: DemoNetwork, deception: Deception): Promise<Plan | undefined> {
  const { attempt, isReachable = () => true } = deception;
  const overview = await overviewOf(network);
  if (overview === undefined) return undefined;
  const suitable = clustersForLie(network, overview, deception);
  const candidates = network.participants
    .slice(1)
    .flatMap((node) =>
      node.id !== undefined && node.id in overview.machines && isReachable(node.id) ? [{ node, id: node.id }] : [],
    );
  const places = await network.place(candidates.map(({ id }) => ({ submitter: id, language: attempt.language })));
  const plans = candidates.flatMap(({ node, id }, position): Plan[] => {
    const cluster = suitable.find(({ index }) => index === places[position]);
    return cluster === undefined || cluster.members.includes(id) ? [] : [{ submitter: node, cluster }];
  });
  // A single liar is best spent in the visitor's cluster, which cannot lie as a whole anyway.
  return plans.find(({ cluster }) => hasVisitor(network, cluster)) ?? plans[0];
}

/** Returns undefined if the lie had no part in the verdict. */
async function carryOut(network: DemoNetwork, deception: Deception, plan: Plan): Promise<ControlOutcome | undefined> {
  const { members } = plan.cluster;
  const names = (ids: readonly NodeId[]): string[] => ids.map((id) => network.nameOf(id));
  await network.holdResults();
  const { submission, judge } = await submitAndFindJudge(network, deception.attempt, plan.submitter);
  let liars: readonly NodeId[] = [];
  if (judge !== undefined && members.includes(judge)) liars = deception.by === "judge" ? [judge] : members;
  await network.setLiars(names(liars), submission);
  deception.onLying?.(liars);

  const first = await logged(network, "judged", submission);
  if (first === undefined) return { type: "timeout" };
  if (first.verdict === "AC" && liars.length > 0) {
    const correction = await logged(network, "corrected", submission);
    if (correction === undefined) return { type: "timeout" };
    const { verdict, signers, before } = correction;
    return { type: "corrected", submission, liars: names(before.signers), judges: names(signers), verdict };
  }
  // After an election the task is assigned again, and the results of its first assignment no longer matter.
  const { attempt } = checked(await network.sage.request({ type: "submission", submission })).submission;
  if (liars.length !== 1) return undefined;
  const dissent = await logged(network, "outvoted", submission, attempt > 1 ? JUDGES_MS_MAX : undefined);
  if (dissent === undefined) return attempt > 1 ? undefined : { type: "timeout" };
  const { verdict, signers } = first;
  return { type: "outvoted", submission, liars: names(dissent.signers), judges: names(signers), verdict };
}

/** `judge` is a participant that has begun to judge it, other than the visitor. */
async function submitAndFindJudge(
  network: DemoNetwork,
  attempt: Attempt,
  submitter: NodeProcess,
): Promise<{ readonly submission: Hash; readonly judge: NodeId | undefined }> {
  const judges = new Map<Hash, NodeId | undefined>();
  const unsubscribe = network.subscribe((node, notice) => {
    if (notice.type === "evaluation-started" && node !== network.participants[0])
      judges.set(notice.submission, node.id);
  });
  try {
    // A lie alters the sandbox's result, but a judge answers from memory if it has run the same source before.
    // Blank lines make each source a new one, so no liar repeats the truth, and none repeats its lie later.
    stagedCount += 1;
    const submission = await submit(attempt, submitter, "\n".repeat(stagedCount));
    return { submission, judge: await waitFor(() => judges.get(submission), JUDGES_MS_MAX) };
  } finally {
    unsubscribe();
  }
}

/**
 * The panel of a dispute (protocol.md §7). It is drawn by lot from all nodes that can judge and were not involved in
 * the verdict. It is larger than the cluster, and its beacon was unknown when the dispute was logged.
 */
import { EVALUATORS_MAX, type Hash, hashOfText, type ListedMember, type NodeId, rule } from "../../model/index.ts";
import { judgesOf, mapOf, teamOf } from "../clusters/history.ts";
import { compareText } from "../clusters/cluster-map.ts";
import { hasLostMandate } from "../clusters/mandates.ts";
import type { Ledger } from "../state.ts";
import type { Hearing } from "./state.ts";
import { keepsSecrets, trustedJudges } from "../secrecy/judges.ts";
import { canJudgeIn } from "../../model/language-table.ts";

/** With fewer, it would be one evaluator's word against another's. */
const PANEL_SIZE_MIN = 3;

type Challenge = Pick<Hearing, "submission" | "before" | "by" | "dissents">;

/** The number of equal results that decide: two thirds of the panel, and more than signed the disputed verdict. */
export function disputeQuorum(size: number, votes: number): number {
  return Math.max(PANEL_SIZE_MIN, Math.ceil((2 * size) / 3), votes + 1);
}

/** Whether a future session could have enough panel members. Absent nodes may come back. */
export function mayHaveDisputePanel(ledger: Ledger, challenge: Challenge, among: "all" | "present" = "all"): boolean {
  if (keepsSecrets(ledger)) return true;
  const { evaluators, judgeProfile } = ledger.basis.manifest;
  const able = panelCandidates(ledger).filter(
    ({ id, role, capabilities }) =>
      !hasLostMandate(ledger, id) &&
      capabilities.judgeProfile === judgeProfile &&
      (evaluators !== "jurors" || role === "juror"),
  );
  const others = withoutInvolved(
    ledger,
    able.map(({ id }) => id).filter((id) => among === "all" || !ledger.attendance.absent.has(id)),
    challenge,
  );
  return others.length >= disputeQuorum(0, challenge.before.voters.length);
}

/** Late joiners sit on panels too. */
export const panelCandidates = rule(({ maps }: Ledger): readonly ListedMember[] => {
  return [...maps.members.values()];
});

/** Returns the evaluators who may sit on the panel, sorted. */
function withoutInvolved(ledger: Ledger, evaluators: Iterable<NodeId>, challenge: Challenge): readonly NodeId[] {
  const { submission, before, by, dissents } = challenge;
  const { statement, voters } = before;
  const judged = judgesOf(ledger.maps, submission.assignments[statement.attempt - 1]) ?? [];
  const sideOf = (node: NodeId): NodeId => teamOf(ledger.maps, node);
  const involved = new Set([submission.submitter, ...voters, ...judged, ...dissents.keys()].map(sideOf));
  for (const { node } of submission.testimony ?? []) involved.add(sideOf(node));
  if (by !== null) involved.add(sideOf(by));
  return [...evaluators]
    .filter(
      (node) => !involved.has(sideOf(node)) && !isBarred(ledger, node) && canJudge(ledger, node, submission.language),
    )
    .sort(compareText);
}

/** Excluded, or quarantined. */
function isBarred(ledger: Ledger, node: NodeId): boolean {
  return ledger.quarantine.suspended.has(node);
}

function canJudge(ledger: Ledger, node: NodeId, language: string): boolean {
  const languages: readonly string[] = ledger.maps.members.get(node)?.capabilities.languages ?? [];
  return canJudgeIn(languages, language);
}

/** Undefined when too few are left to outvote the verdict's signers. */
export function drawDisputePanel(
  ledger: Ledger,
  session: number,
  beacon: Hash,
  challenge: Challenge,
): { readonly members: readonly NodeId[]; readonly quorum: number } | undefined {
  // Only trusted judges are sure to have the keys.
  if (keepsSecrets(ledger)) return { members: trustedJudges(ledger), quorum: 1 };
  const { submission, before } = challenge;
  const { statement, voters } = before;
  const judges = judgesOf(ledger.maps, submission.assignments[statement.attempt - 1])?.length ?? voters.length;
  const evaluators = mapOf(ledger.maps, session)?.map.clusterOf.keys() ?? [];
  const members = withoutInvolved(ledger, evaluators, challenge)
    .map((node) => ({
      node,
      rank: hashOfText(`${beacon}/jury/${submission.id}/${statement.attempt}/${node}`),
    }))
    .sort((a, b) => compareText(a.rank, b.rank))
    .slice(0, panelSize(ledger, judges))
    .map(({ node }) => node);
  const quorum = disputeQuorum(members.length, voters.length);
  return members.length < quorum ? undefined : { members, quorum };
}

/** For a verdict that this many judges were asked for. A single trusted judge counts as a small cluster. */
export const panelSize = rule((_ledger: Ledger, judges: number): number => {
  return Math.min(EVALUATORS_MAX, 2 * Math.max(PANEL_SIZE_MIN, judges) + 1);
});

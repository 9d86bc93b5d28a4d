/** Builds a submission's timeline from the log and from what the nodes involved remember. */
import { logOf } from "../../../sessions/index.ts";
import { displayNameOf } from "../../../protocol/ledger/clusters/history.ts";
import { nodeOf } from "../../../protocol/ledger/clusters/mandates.ts";
import type { Hash, NodeId } from "../../../protocol/model/index.ts";
import type { Step } from "../../node/tracing/index.ts";
import type { ServiceNode } from "./node-info.ts";
import type { Proof, Trace, TraceSpan } from "../views/index.ts";
import { proofOf } from "./proof.ts";
import { nameOf as machineNameOf } from "./machines.ts";

/** If a submission had many attempts, only the machines of the latest ones are asked. */
const ASKED_MAX = 24;

/** @throws ApiError */
export async function traceOf(node: ServiceNode, id: Hash): Promise<Trace> {
  const proof = await proofOf(node, node.state, id);
  const { submission } = proof;
  const { submitter } = submission;
  const ledger = logOf(node.state)?.ledger;
  // Other nodes answer only the submitter's node and the organizers.
  const mayAsk =
    (ledger === undefined ? submitter : nodeOf(ledger, submitter)) === node.id || node.organizing.isOrganizer;
  const involved = [
    node.id,
    submitter,
    ...proof.attempts.toReversed().flatMap(({ leader, members }) => [...(leader === null ? [] : [leader]), ...members]),
  ];
  const maps = ledger?.maps;
  // A guest has no node to ask.
  const asked = [...new Set(involved)]
    .filter((each) => maps?.guests.has(each) !== true)
    .slice(0, mayAsk ? ASKED_MAX : 1);
  const reported = new Map<NodeId, readonly Step[]>();
  await Promise.all(
    asked.map(async (each) => {
      const steps = await node.tracing.stepsAt(each, id);
      if (steps !== undefined) reported.set(each, steps);
    }),
  );
  const sages = new Set(node.sages().map(({ id: sage }) => sage));
  const nameOf = (each: NodeId): string =>
    (maps && displayNameOf(maps, each)) ?? (sages.has(each) ? machineNameOf(node, each) : "");
  const spans = spansOf(proof, reported, node.id).map((span) => ({ ...span, displayName: nameOf(span.node) }));
  const choices = (ledger?.submissions.get(id)?.assignments ?? []).flatMap(({ cluster, choice }, index) =>
    choice === undefined ? [] : [{ attempt: index + 1, cluster, ...choice }],
  );
  return { submission, spans, choices, silent: asked.filter((each) => !reported.has(each)) };
}

type Span = Omit<TraceSpan, "displayName">;

/** A span never ends before it starts, even if a clock is slightly off. */
export function spansOf(
  { submission, receipt, attempts, certificate }: Proof,
  reported: ReadonlyMap<NodeId, readonly Step[]>,
  reader: NodeId,
): readonly Span[] {
  const { submitter, settledAt, attempt: last } = submission;
  const at = (node: NodeId, what: Step["what"], attempt: number): number | undefined =>
    reported.get(node)?.findLast((step) => step.what === what && step.attempt === attempt)?.at;
  const spans: Span[] = [];
  const add = (name: Span["name"], node: NodeId, attempt: number | null, from?: number | null, to?: number | null) => {
    if (typeof from === "number" && typeof to === "number")
      spans.push({ name, node, attempt, from, to: Math.max(from, to) });
  };
  add("deliver", submitter, null, at(submitter, "sent", 0) ?? submission.sentAt, receipt?.at);
  const [first] = attempts;
  const ordered = first?.leader ? at(first.leader, "logged", 0) : undefined;
  if (first?.leader) add("order", first.leader, null, receipt?.at, ordered);
  for (const { attempt, leader, members, at: assignedAt } of attempts) {
    const before = attempt === 1 ? receipt?.at : attempts[attempt - 2]?.at;
    if (leader !== null) add("assign", leader, attempt, before, assignedAt);
    for (const each of members) {
      const began = at(each, "began", attempt);
      add("wait", each, attempt, Math.max(assignedAt, ordered ?? 0), began);
      add("evaluate", each, attempt, began, at(each, "ended", attempt));
    }
  }
  const { signers = [] } = certificate ?? {};
  const ended = signers.flatMap((signer) => at(signer, "ended", last) ?? []);
  const leader = attempts.at(-1)?.leader;
  // If a signer did not report, it may be the one that completed the majority.
  if (leader && ended.length > 0 && ended.length === signers.length)
    add("certify", leader, last, Math.max(...ended), settledAt);
  for (const each of new Set([submitter, reader])) add("show", each, last, settledAt, at(each, "shown", last));
  return spans.toSorted((one, other) => one.from - other.from || one.to - other.to);
}

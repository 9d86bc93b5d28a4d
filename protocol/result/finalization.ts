/** A finalization names a set of facts. Later facts never change it, but the organizer can sign another one. */
import type { Timeline } from "../contest/index.ts";
import { codec, type Hash, type Instant, type ListedGuest, type NodeId } from "../model/index.ts";
import {
  FACT_BYTES_MAX,
  type Figures,
  type Finding,
  finding as findingShape,
  type Findings,
  FINDINGS_ROWS_MAX,
} from "../model/messages/facts.ts";
import { affectsRanking, decide, type Decided } from "./decisions.ts";
import type { Decision } from "./facts.ts";
import { withWindows } from "./outcomes.ts";
import { countedDecisions, type Result } from "./result.ts";

export interface FinalSet {
  readonly finalization: Decision;
  readonly decisions: ReadonlySet<Hash>;
  readonly decided: Decided;
  readonly timeline: Timeline;
  readonly teams: readonly ListedGuest[];
  readonly submissions: ReadonlyMap<Hash, Finding>;
}

function partsOf({ action }: Decision): readonly Hash[] {
  return (action.type === "finalize" && action.parts) || [];
}

/** The facts that a finalization names and this result lacks. It takes effect only when there are none. */
export function missingFor(result: Result, finalization: Decision): readonly Hash[] {
  return partsOf(finalization).flatMap((id) => {
    const part = result.findings.get(id);
    if (part === undefined) return [id];
    const submissions = part.submissions.map(({ submission }) => submission);
    return [
      ...part.decisions.filter((decision) => !result.decisions.has(decision)),
      ...submissions.filter((submission) => result.teamFacts.get(submission)?.type !== "submission"),
    ];
  });
}

/** The result must have all of its facts. */
export function finalSetOf(result: Result, finalization: Decision): FinalSet {
  const parts = partsOf(finalization).flatMap((id) => result.findings.get(id) ?? []);
  const decisions = new Set(parts.flatMap((part) => part.decisions));
  const decided = decide(
    result.basis,
    [...decisions].flatMap((id) => result.decisions.get(id) ?? []),
  );
  const windows = new Map<NodeId, readonly Instant[]>();
  for (const { team, at } of parts.flatMap((part) => part.starts))
    windows.set(team, [...(windows.get(team) ?? []), at as Instant]);
  return {
    finalization,
    decisions,
    decided,
    timeline: withWindows(decided.timeline, windows),
    teams: parts.flatMap((part) => part.teams),
    submissions: new Map(parts.flatMap((part) => part.submissions.map((each) => [each.submission, each] as const))),
  };
}

/** The highest finalization whose facts are all known. */
export function finalizationInForce(result: Result): Decision | undefined {
  return result.decided.finalizations.findLast((each) => missingFor(result, each).length === 0);
}

/** An upper bound for a team's row, which is the longest one apart from a submission's. */
const ROW_BYTES_MAX = 512;

/** Everything that counts now, in parts that fit into a message. There is at least one part. */
export function findingsOf(
  result: Result,
  teams: readonly ListedGuest[],
  figuresOf: (submission: Hash) => Figures | undefined,
): readonly Findings[] {
  type Part = { -readonly [Field in keyof Findings]: Findings[Field][number][] };
  const parts: Part[] = [];
  let rows = Number.POSITIVE_INFINITY;
  let bytes = 0;
  const partWithRoom = (rowBytes: number): Part => {
    if (rows >= FINDINGS_ROWS_MAX || bytes + rowBytes > FACT_BYTES_MAX - ROW_BYTES_MAX) {
      parts.push({ decisions: [], teams: [], starts: [], submissions: [] });
      rows = 0;
      bytes = 0;
    }
    rows += 1;
    bytes += rowBytes;
    return parts.at(-1) as Part;
  };
  partWithRoom(0);
  for (const { id, action } of countedDecisions(result))
    if (affectsRanking(action)) partWithRoom(ROW_BYTES_MAX).decisions.push(id);
  for (const { id, displayName } of teams) partWithRoom(ROW_BYTES_MAX).teams.push({ id, displayName });
  for (const [team, windows] of result.windows)
    for (const at of windows) partWithRoom(ROW_BYTES_MAX).starts.push({ team, at });
  for (const [submission, { status, at }] of result.outcomes) {
    if (status !== "counts") continue;
    const figures = figuresOf(submission);
    const finding = { submission, at, ...(figures && { figures }) };
    partWithRoom(codec.encode(findingShape, finding).length).submissions.push(finding);
  }
  return parts;
}

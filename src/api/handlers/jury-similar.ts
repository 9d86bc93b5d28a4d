/** Similar solutions during a contest. `dikast similar` compares a whole archive afterwards. */
import { setImmediate } from "node:timers/promises";
import { ifError } from "../../../system/errors/index.ts";
import { judged, type LedgerSubmission } from "../../../protocol/ledger/submission.ts";
import type { Hash, NodeId } from "../../../protocol/model/index.ts";
import type { Solution } from "../../../problems/similarity/index.ts";
import { type JurySubmission, logged, loggedSubmissions, viewOf } from "./jury.ts";
import type { ServiceNode } from "./node-info.ts";
import { sourceFiles } from "./source.ts";

/** Comparing all pairs of this many solutions takes a few seconds. */
const TEAMS_MAX = 300;
/** Longer sources are generated tables, and slow to parse. */
const SOURCE_BYTES_MAX = 64 * 1024;
const PAIRS_MAX = 10;

export interface Similar {
  /** The most similar first. `similarity` runs from 0 to 1, and is a reason to read both programs, not a proof. */
  readonly pairs: readonly {
    readonly left: JurySubmission;
    readonly right: JurySubmission;
    readonly similarity: number;
  }[];
  /** How many teams' solutions were compared, and how many teams have submitted. */
  readonly compared: number;
  readonly teams: number;
}

/** Compares one submission with the other teams' solutions. It is `left` in every pair. @throws ApiError */
export async function similarTo(node: ServiceNode, id: Hash, signal: AbortSignal): Promise<Similar> {
  const own = logged(node, id);
  const others = solutionsOf(node, own.problem).filter(({ submitter }) => submitter !== own.submitter);
  const similar = await compare(node, [own, ...others], (each) => (each === own ? "own" : "others"), signal);
  const pairs = similar.pairs.map((pair) =>
    pair.left.submission === id ? pair : { ...pair, left: pair.right, right: pair.left },
  );
  return { ...similar, pairs };
}

export async function similarIn(node: ServiceNode, problem: string, signal: AbortSignal): Promise<Similar> {
  return await compare(node, solutionsOf(node, problem), ({ submitter }) => submitter, signal);
}

/** Each team's last accepted submission, or else its last one, newest first. */
function solutionsOf(node: ServiceNode, problem: string): readonly LedgerSubmission[] {
  const byTeam = new Map<NodeId, LedgerSubmission>();
  for (const each of loggedSubmissions(node)) {
    if (each.problem !== problem || each.practice) continue;
    const known = byTeam.get(each.submitter);
    if (known === undefined || judged(each).verdict === "AC" || judged(known).verdict !== "AC")
      byTeam.set(each.submitter, each);
  }
  return [...byTeam.values()].sort((a, b) => b.index - a.index);
}

async function compare(
  node: ServiceNode,
  submissions: readonly LedgerSubmission[],
  groupOf: (submission: LedgerSubmission) => string,
  signal: AbortSignal,
): Promise<Similar> {
  const { rankSolutions } = await import("../../../problems/similarity/index.ts");
  const solutions: Solution[] = [];
  for (const each of submissions.slice(0, TEAMS_MAX)) {
    const files = await sourceFiles(node, each.id).catch(ifError(["ApiError"], []));
    const bytes = files.reduce((sum, { source }) => sum + source.length, 0);
    if (each.language === "text" || bytes === 0 || bytes > SOURCE_BYTES_MAX) continue;
    const text = files.map(({ source }) => new TextDecoder().decode(source)).join("\n");
    solutions.push({ name: each.id, language: each.language, text, group: groupOf(each), problem: null });
  }
  // This node may be leading the contest, so it must keep answering meanwhile.
  const ranking = await rankSolutions(solutions, [], async () => await setImmediate(undefined, { signal }));
  const { pairs, leftOut } = ranking.top(PAIRS_MAX);
  const view = ({ name }: Solution): JurySubmission => viewOf(node, logged(node, name as Hash));
  return {
    pairs: pairs
      .filter(({ similarity }) => similarity > 0)
      .map(({ left, right, similarity }) => ({ left: view(left), right: view(right), similarity })),
    compared: solutions.length - leftOut.length,
    teams: submissions.length,
  };
}

/**
 * Divides each problem's solvers into clusters, by the session's lot (protocol.md §6.3). From then on the scheduler
 * treats them like the session's own clusters.
 */
import { type Block, type NodeId, rule } from "../../model/index.ts";
import { type ClusterMap, divide, evaluatorsOf } from "../clusters/cluster-map.ts";
import { languagesOf, mapOf } from "../clusters/history.ts";
import { keepsSecrets } from "../secrecy/judges.ts";
import { solversOf } from "../secrecy/solvers.ts";
import { currentRevision } from "../secrecy/tests.ts";
import type { Ledger, LedgerChange } from "../state.ts";
import { sharesOf } from "./placement.ts";
import type { SolverDivision } from "./scheduler.ts";

/**
 * The clusters are drawn again once one solver in this many has come or gone. So each of the first solvers counts at
 * once, and among 25,000 a solve still costs only a few steps on average.
 */
const REDRAW_ONE_IN = 8;

/**
 * Called after the entries of each block.
 * @param solved the problem of each new solve
 */
export const divideSolvers = rule(
  (ledger: Ledger, block: Block, changes: readonly LedgerChange[], solved: readonly string[]): void => {
    const { scheduler, secrecy, maps } = ledger;
    if (!keepsSecrets(ledger)) return scheduler.solvers.clear();
    if (secrecy.solves.size === 0) return;
    const affected = changes.reduce((sum, change) => sum + solversAffectedBy(change), 0);
    for (const problem of secrecy.solves.keys()) {
      const known = scheduler.solvers.get(problem);
      if (known !== undefined) known.changes += affected + solved.filter((each) => each === problem).length;
      if (known !== undefined && !isOutdated(ledger, problem, known)) continue;
      const lot = mapOf(maps, scheduler.session)?.map;
      if (lot !== undefined) scheduler.solvers.set(problem, drawSolvers(ledger, problem, lot, block, known));
    }
  },
);

/** At most how many nodes this change gives or takes the right to judge. */
function solversAffectedBy(change: LedgerChange): number {
  if (change.type === "absent") return change.nodes.length;
  if (change.type === "ordered" && change.order.action.type === "rejudge-apply") return Number.POSITIVE_INFINITY;
  return AFFECT_ONE_SOLVER.has(change.type) ? 1 : 0;
}

const AFFECT_ONE_SOLVER: ReadonlySet<LedgerChange["type"]> = new Set([
  "present",
  "excluded",
  "quarantined",
  "released",
  "heard",
  "rejudged",
  "ordered",
  "rederived",
]);

function isOutdated(ledger: Ledger, problem: string, { map, revision, changes }: SolverDivision): boolean {
  if (revision !== currentRevision(ledger, problem)) return true;
  return changes > 0 && REDRAW_ONE_IN * changes >= map.clusterOf.size;
}

function drawSolvers(
  ledger: Ledger,
  problem: string,
  lot: ClusterMap,
  { index, at }: Block,
  known: SolverDivision | undefined,
): SolverDivision {
  const { maps, scheduler, nextDraw, basis } = ledger;
  const order = inOrderOfLot(ledger, lot, solversOf(ledger, problem));
  const revision = currentRevision(ledger, problem);
  // The same clusters keep their tasks' history, which decides when a task may move on.
  const before = known?.map.clusters.flat();
  if (known !== undefined && before?.length === order.length && order.every((node, place) => node === before[place]))
    return { ...known, revision, changes: 0 };

  const map = divide(lot.beacon, order, basis.manifest.clusterSize);
  const shares = sharesOf(maps, nextDraw.work, map.clusters);
  const clusters = map.clusters.map((members, place) => ({
    languages: languagesOf(maps, members),
    led: true,
    fit: true,
    load: members.reduce((sum, member) => sum + (scheduler.solverLoads.get(member) ?? 0), 0),
    tasks: 0,
    // The load is a sum over the members, so the capacity must be one too.
    capacity: members.length * ((shares[place] as number) - (shares[place - 1] ?? 0)),
  }));
  return { map, revision, changes: 0, clusters, drawn: { index, at }, shares, byLanguage: new Map() };
}

/**
 * The solvers that can judge now. Those that the session's draw left out come last, in the order of their solves,
 * because a node that joined later could have chosen a key that suits the beacon.
 */
function inOrderOfLot(ledger: Ledger, lot: ClusterMap, solvers: readonly NodeId[]): readonly NodeId[] {
  const { maps, attendance, quarantine, basis } = ledger;
  const members = solvers.flatMap((node) =>
    attendance.absent.has(node) || quarantine.suspended.has(node) ? [] : (maps.members.get(node) ?? []),
  );
  const able = new Set(evaluatorsOf({ ...basis.manifest, members, away: ledger.excluded }).map(({ id }) => id));
  const drawn = new Set([...able].flatMap((node) => lot.clusterOf.get(node) ?? []));
  const first = [...Uint32Array.from(drawn).sort()].flatMap((cluster) => lot.clusters[cluster] ?? []);
  return [...first.filter((node) => able.has(node)), ...[...able].filter((node) => !lot.clusterOf.has(node))];
}

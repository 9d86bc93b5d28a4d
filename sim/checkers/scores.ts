/**
 * Invariant 17: the scoreboard follows from the visible verdicts by the published formulas. They are computed again
 * here, plainly and in floating point, without any submission that the freeze hides.
 */
import { type BoardCell, boardOf, isScored } from "../../src/contest/index.ts";
import { hiddenFrom } from "../../src/ledger/administration/orders.ts";
import type { Ledger } from "../../src/ledger/state.ts";
import { isSealed, judged, type LedgerSubmission } from "../../src/ledger/submission.ts";
import { type NodeId, PANEL } from "../../src/model/index.ts";
import { kindOf, objectiveOf } from "../contest/kinds.ts";
import type { ProblemKind, Scoring } from "../contest/scenario.ts";
import { type CheckerMaker, Violation } from "./checker.ts";

const NAME = "17-scores";
const TESTS = [0, 1, 2];
/** Every problem is worth one point, and the fold rounds down in each test. */
const POINTS_MICROS = 1_000_000;
const ROUNDING_MICROS = 2;

export const scores: CheckerMaker = ({ contest, model, isHonest }) => {
  const { scenario } = contest;
  const { scoring } = scenario;
  if (scoring === undefined) return { name: NAME, kinds: [] };
  const measure = scoring.rules.rankBy ?? scoring.rules.tieBreak;
  const checked = new Set<string>();
  return {
    name: NAME,
    kinds: [],
    committed({ block }) {
      for (const entry of block.entries) {
        if (entry.type !== "verdict") continue;
        const { statement } = entry.certificate;
        if (statement.sealed !== undefined && statement.testValues !== undefined)
          throw new Violation(NAME, `block ${block.index} shows the values of a frozen verdict`);
        const kind = kindOf(scenario, model.submissions.get(statement.submission)?.problem ?? "");
        const canImprove = objectiveOf(kind) !== undefined || (kind === "program" && measure !== undefined);
        if (statement.cluster === PANEL && canImprove && model.submissions.has(statement.submission))
          throw new Violation(NAME, "solvers judged a problem in which they can still improve");
      }
    },
    checkpoint() {
      for (const host of contest.world.hosts) {
        const state = host.status === "up" && isHonest(host.index) ? contest.stateOf(host) : undefined;
        if (state?.live == null) continue;
        const from = hiddenFrom(state.live.ledger, state.now);
        const name = `${state.live.chain.committed.head.hash}/${from}`;
        if (!checked.has(name)) checkBoard(state.live.ledger, from, scoring);
        checked.add(name);
      }
    },
  };
};

function checkBoard(ledger: Ledger, from: number | null, scoring: Scoring): void {
  const board = boardOf(ledger.standings, from);
  const visible = [...ledger.submissions.values()]
    .filter((each) => !each.practice && !each.dismissed && isScored(ledger.standings.rules, judged(each)))
    .filter((each) => each.verdict !== null && !isSealed(each) && (from === null || each.at < from))
    .toSorted((a, b) => a.at - b.at || a.index - b.index);
  for (const [index, { id }] of board.problems.entries()) {
    const kind = kindOf({ scoring }, id);
    const made = (team: NodeId) => visible.filter((each) => each.problem === id && each.submitter === team);
    const all = board.rows.map((row) => (row.unofficial ? [] : valuesOf(kind, made(row.team))));
    for (const { team, cells } of board.rows) {
      const cell = cells[index] as BoardCell;
      const points = scoring.rules.type === "ioi" ? pointsOf(kind, made(team), all) : undefined;
      if (points !== undefined && Math.abs(cell.pointsMicros - points) > ROUNDING_MICROS)
        throw new Violation(
          NAME,
          `${id} (${kind}) shows ${cell.pointsMicros} millionths, but the formula gives ${points}`,
        );
      const measured = kind === "program" ? measuredOf(scoring, made(team)) : cell.measured;
      if (cell.measured !== measured)
        throw new Violation(NAME, `${id} shows the figure ${cell.measured}, but the best solution has ${measured}`);
    }
  }
}

const verdictOf = (each: LedgerSubmission) => each.override?.verdict ?? each.verdict?.statement.verdict ?? "JE";

/** The submissions that count: all uploads, or the last program that compiled. */
function countedOf(kind: ProblemKind, made: readonly LedgerSubmission[]): readonly LedgerSubmission[] {
  return kind.startsWith("answers") ? made : made.filter((each) => !["CE", "JE"].includes(verdictOf(each))).slice(-1);
}

function bestOf(kind: ProblemKind, lists: readonly (readonly (number | null)[])[]): readonly (number | null)[] {
  return TESTS.map((test) => {
    const found = lists.flatMap((values) => values[test] ?? []);
    return found.length === 0 ? null : Math[objectiveOf(kind) ?? "max"](...found);
  });
}

function valuesOf(kind: ProblemKind, made: readonly LedgerSubmission[]): readonly (number | null)[] {
  const judged = countedOf(kind, made).filter(({ override }) => override === undefined);
  return bestOf(
    kind,
    judged.map(({ verdict }) => verdict?.statement.testValues ?? []),
  );
}

function pointsOf(
  kind: ProblemKind,
  made: readonly LedgerSubmission[],
  all: readonly (readonly (number | null)[])[],
): number | undefined {
  if (kind === "program") return undefined;
  const own = valuesOf(kind, made);
  const awarded = countedOf(kind, made).map(({ override }) => override?.pointsMicros ?? 0);
  if (kind === "answers") return Math.max((own[0] ?? 0) + Math.min(own[1] ?? 0, own[2] ?? 0), ...awarded);
  const best = bestOf(kind, [...all, own]);
  const shares = own.map((value, test) => {
    if (value === null) return 0;
    const top = best[test] ?? value;
    return kind === "min" ? (value === top ? 1 : top / value) : value === 0 ? 0 : value / top;
  });
  return Math.max((POINTS_MICROS * shares.reduce((sum, share) => sum + share, 0)) / TESTS.length, ...awarded);
}

function measuredOf({ rules }: Scoring, made: readonly LedgerSubmission[]): number | undefined {
  const measure = rules.rankBy ?? rules.tieBreak;
  const figures = made.flatMap(({ verdict, override }) => {
    const isSolution = verdict?.statement.verdict === "AC" && (override?.verdict ?? "AC") === "AC";
    return measure !== undefined && isSolution
      ? [measure === "time" ? verdict.statement.costMax : verdict.statement.memoryBytesMax]
      : [];
  });
  return figures.length === 0 ? undefined : Math.min(...figures);
}

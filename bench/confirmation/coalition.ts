/** A contest of three sessions and two problems against the careful coalition. */
import { confirmationProgress, type Notice, type ParticipantReply } from "../../sessions/index.ts";
import {
  type ContestWorld,
  type Host,
  playCoalition,
  type PlannedSubmission,
  Randomness,
  type Scenario,
} from "../../sim/index.ts";
import type { LedgerSubmission } from "../../protocol/ledger/submission.ts";
import type { Hash } from "../../protocol/model/index.ts";
import { CORRECT_SHARE, defaultContest, FROM_MS, ledgerAt } from "./world.ts";

const DURATION_MS = 1_800_000;
const MINUTE_MICROS = 60e6;
const PROBLEMS = 2;
const HONEST_SUBMISSIONS = 2;
/** A conspirator waits this long for a session in which it controls a cluster. */
const WAIT_MS = DURATION_MS / 2;

export interface Plot {
  readonly seed: number;
  readonly nodes: number;
  readonly percent: number;
  readonly role: "conspiring" | "sabotaging";
}

export interface Damage {
  readonly falseAtFirst: number;
  readonly falseAtEnd: number;
  /** The attacks of a dishonest council, and the submissions that finalizing left to the jury. */
  readonly attacks: number;
  readonly ruledOn: number;
  readonly honestExcluded: number;
  readonly isFinalized: boolean;
}

/** From the end on, the organizer tries to finalize once a minute. */
export function playWithCoalition(plot: Plot): Damage {
  const { contest, damage } = begin(plot, {});
  const { world } = contest;
  world.runUntil(DURATION_MS * 1000);
  const finalize = { type: "order", wish: { type: "finalize" } };
  for (let minutes = 0; minutes < 120 && ledgerAt(contest).administration.finalized === null; minutes += 1) {
    world.command(0, finalize, (body) => {
      const reply = body as ParticipantReply;
      if (reply.type === "failed" && reply.code === "unconfirmed") world.after(1, () => rejectNamed(contest));
    });
    world.runUntil(world.now + MINUTE_MICROS);
  }
  return damage(0);
}

/** The jury does not know the truth, and rejects what finalizing names as withheld. That is all it does. */
function rejectNamed(contest: ContestWorld): void {
  const sage = contest.stateOf(contest.world.hosts[0] as Host);
  if (sage?.live == null) return;
  for (const { submission, reason } of confirmationProgress(sage, sage.live).stuck) {
    if (!sage.live.uncollected.has(submission)) continue;
    const command = { type: "order", wish: { type: "override", submission, verdict: "WA", reason } };
    contest.world.command(0, command);
  }
}

/** The sage goes offline after the start. The others stay until every dispute has been heard. */
export function playWithoutSage(plot: Plot, rules: Partial<Scenario> = {}): Damage {
  const { contest, damage } = begin(plot, rules);
  const { world } = contest;
  world.runUntil(FROM_MS * 1000);
  world.crash(0);
  world.runUntil(DURATION_MS * 1000 + 5 * MINUTE_MICROS);
  // The last node is honest.
  world.runWhile(() => ledgerAt(contest, plot.nodes).disputes.open.size > 0, 6 * DURATION_MS * 1000, MINUTE_MICROS);
  return damage(plot.nodes);
}

function begin(plot: Plot, rules: Partial<Scenario>): { contest: ContestWorld; damage: (node: number) => Damage } {
  const { seed, nodes, percent, role } = plot;
  const members = Math.round((nodes * percent) / 100);
  const contest = defaultContest({
    seed,
    participants: nodes,
    // The coalition's slow programs go to one more problem.
    problems: PROBLEMS + 1,
    durationMs: DURATION_MS,
    evaluatorRoles: Object.fromEntries(Array.from({ length: members }, (_, index) => [index + 1, role])),
    workload: workloadOf(plot, members),
    ...rules,
  });
  const attacks = playCoalition(contest, WAIT_MS);
  const isFalse = (id: Hash, verdict?: string): boolean => (contest.plannedOf.get(id)?.verdict ?? verdict) !== verdict;
  const countsFalsely = ({ id, problem, verdict, override }: LedgerSubmission): boolean => {
    const planned = contest.plannedOf.get(id);
    if (planned !== undefined && problem !== `p${planned.problem}`) return true;
    return isFalse(id, override?.verdict ?? verdict?.statement.verdict);
  };
  const falseAtFirst = new Set<Hash>();
  contest.world.observers.push({
    noticed(_host, given) {
      const notice = given as Notice;
      if (notice.type === "verdict-settled" && isFalse(notice.submission, notice.verdict))
        falseAtFirst.add(notice.submission);
    },
  });
  contest.begin();
  const damage = (node: number): Damage => {
    const { submissions, excluded, administration } = ledgerAt(contest, node);
    const counted = [...submissions.values()].filter(({ practice }) => !practice);
    return {
      falseAtFirst: falseAtFirst.size,
      falseAtEnd: counted.filter(countsFalsely).length,
      attacks: attacks.length,
      ruledOn: counted.filter(({ override }) => override !== undefined).length,
      honestExcluded: [...excluded].filter((id) => (contest.nodeOf.get(id) ?? 0) > members).length,
      isFinalized: administration.finalized !== null,
    };
  };
  return { contest, damage };
}

/** A conspirator has a wrong program for every problem. */
function workloadOf({ seed, nodes, role }: Plot, members: number): readonly PlannedSubmission[] {
  const random = new Randomness(seed).stream(-1, "workload");
  const planned: PlannedSubmission[] = [];
  for (let node = 1; node <= nodes; node += 1) {
    if (node <= members && role === "conspiring") {
      for (let problem = 0; problem < PROBLEMS; problem += 1) {
        const atMs = random.between(FROM_MS, DURATION_MS - WAIT_MS - FROM_MS);
        planned.push({ atMs, node, problem, verdict: "WA", costMs: 50 });
      }
      continue;
    }
    for (let count = 0; count < HONEST_SUBMISSIONS; count += 1) {
      const atMs = random.between(FROM_MS, DURATION_MS - FROM_MS);
      const verdict = random.chance(CORRECT_SHARE) ? "AC" : "WA";
      planned.push({ atMs, node, problem: random.integer(PROBLEMS), verdict, costMs: 1000 });
    }
  }
  return planned;
}

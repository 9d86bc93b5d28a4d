/** Generates a node's replies for a fake contest of any size from a seed. */
import type { Operations } from "../../src/api/operations/index.ts";
import {
  boardOf,
  closingOf,
  leadersOf,
  partOf,
  rankingOf,
  type JudgedSubmission,
  newStandings,
  packed,
  record,
  type ScoringRules,
  type Team,
} from "../../protocol/contest/index.ts";
import type { PageEvent } from "../../src/api/operations/index.ts";
import type { Hash, Instant, NodeId, Verdict } from "../../protocol/model/index.ts";
import { answer, type Answers } from "./stage.ts";

const MINUTE_MS = 60_000;
const GROUP_SIZE = 5;
const NAMES =
  "Ada Alan Barbara Dennis Donald Edsger Frances Grace Hedy John Katherine Ken Leslie Linus Margaret Niklaus Radia Robin Sophie Tim".split(
    " ",
  );
const SCHOOLS = ["Aarhus", "Bergen", "Delft", "Kraków", "Lisboa", "Lund", "Oulu", "Praha", "Tartu", "Zürich"];

export interface FakeContest {
  readonly answers: Answers;
  readonly hello: Extract<PageEvent, { type: "hello" }>;
  readonly own: NodeId;
  readonly rules: ScoringRules;
  readonly teams: readonly Team[];
  readonly submissions: readonly JudgedSubmission[];
  /** Generates the next judged submission. */
  readonly another: () => JudgedSubmission;
}

interface ContestOptions {
  readonly seed?: number;
  readonly teams: number;
  readonly problems: number;
  readonly type?: "icpc" | "ioi";
  /** The contest lasts five hours. */
  readonly minutesOver?: number;
  readonly isFrozen?: boolean;
  readonly pendingShare?: number;
}

export function generator(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

export function hashOf(number: number): Hash {
  return number.toString(16).padStart(64, "0") as Hash;
}

export function nodeOf(number: number): NodeId {
  return `16Uiu2HAm${number.toString(36).padStart(44, "0")}` as NodeId;
}

export function fakeContest(options: ContestOptions): FakeContest {
  const { seed = 1, type = "icpc", minutesOver = 200, isFrozen = false } = options;
  const random = generator(seed);
  const pick = <T>(list: readonly T[]): T => list[Math.floor(random() * list.length)] as T;
  const now = Date.now();
  const startsAt = (now - minutesOver * MINUTE_MS) as Instant;
  const problems = Array.from({ length: options.problems }, (_, index) => {
    const label = String.fromCodePoint(65 + index);
    return { id: `problem-${label.toLowerCase()}`, label, name: `Problem ${label}` };
  });
  const rules: ScoringRules = {
    type,
    startsAt,
    durationMs: 300 * MINUTE_MS,
    penaltyMinutes: 20,
    freezeMs: 60 * MINUTE_MS,
    compileErrorPenalty: false,
    scoreMode: "max",
    problems: problems.map((each) => ({ ...each, pointsMicros: 100_000_000, fullScoreMicros: 100_000_000 })),
  };
  const teams = Array.from({ length: options.teams }, (_, index) => ({
    id: nodeOf(index),
    displayName: `${pick(NAMES)} ${pick(SCHOOLS)} ${index + 1}`,
  }));
  let count = 0;
  const submission = (at: number): JudgedSubmission => {
    const team = Math.floor(random() * teams.length);
    const problem = Math.floor(random() ** 1.6 * problems.length);
    const strength = 1 - team / teams.length;
    const isRight = random() < 0.15 + 0.5 * strength * (1 - problem / problems.length / 1.3);
    const verdict: Verdict = isRight ? "AC" : pick(["WA", "WA", "WA", "TLE", "RE", "CE"]);
    const scoreMicros = isRight ? 100_000_000 : type === "ioi" ? Math.floor(random() * 10) * 10_000_000 : 0;
    count += 1;
    return {
      id: hashOf(count),
      submitter: teams[team]?.id ?? nodeOf(0),
      problem: problems[problem]?.id ?? "",
      at: at as Instant,
      index: count,
      ...(random() < (options.pendingShare ?? 0.01) ? {} : { verdict, scoreMicros }),
    };
  };
  const total = options.teams * Math.min(15, options.problems + 2);
  const submissions = Array.from({ length: total }, (_, index) =>
    submission(startsAt + (index / total) * minutesOver * MINUTE_MS),
  );
  const own = nodeOf(Math.floor(options.teams / 3));
  const hiddenFrom = isFrozen ? ((startsAt + 240 * MINUTE_MS) as Instant) : null;
  const shown = submissions.map((each) => {
    if (hiddenFrom === null || each.at < hiddenFrom || each.submitter === own) return each;
    const { verdict: _, scoreMicros: __, ...rest } = each;
    return rest;
  });
  const hello = { type: "hello", state: "contest", node: own, version: "0.1.0", at: now } as const;
  const groups = Math.max(1, Math.floor(options.teams / GROUP_SIZE));
  const groupOf = (index: number): number => index % groups;
  const leaderOf = (group: number): NodeId => nodeOf(group + groups);
  const ownGroup = groupOf(teams.findIndex(({ id }) => id === own));
  const central = nodeOf(0);
  const status = {
    node: own,
    role: "participant",
    phase: "running",
    contest: hashOf(7),
    name: "Winter Contest 2026",
    startsAt,
    endsAt: (startsAt + 300 * MINUTE_MS) as Instant,
    paused: false,
    frozen: isFrozen,
    final: false,
    registered: options.teams,
    session: 12,
    sessionEndsAt: (now + 4 * MINUTE_MS) as Instant,
    cluster: {
      index: ownGroup,
      members: teams.flatMap(({ id }, index) => (groupOf(index) === ownGroup ? [id] : [])),
      leader: leaderOf(ownGroup),
      isElecting: false,
    },
    clusters: groups,
    central: { leader: central, term: 1 },
    council: [central, nodeOf(1), nodeOf(7)],
    blocks: 420,
    head: hashOf(420),
    pending: 2,
    judged: submissions.length - 2,
    disputed: 0,
    outbox: 0,
    undelivered: 0,
    evaluating: 0,
    queued: 0,
    isClusterLeader: false,
    isCentralLeader: false,
    clock: { offsetMs: 0, uncertaintyMs: 5 },
  } as const;
  const fold = newStandings(rules, teams);
  for (const each of shown) record(fold, each);
  const board = boardOf(fold, hiddenFrom);
  const answers: Answers = {
    status: { type: "status", status },
    problems: answer("problems", {
      type: "problems",
      problems: problems.map((each) => ({
        ...each,
        state: "open" as const,
        chunksDone: 1,
        chunksTotal: 1,
        fault: null,
      })),
    }),
    board: ({ top }: { readonly top?: number }) => ({
      type: "board",
      board: { ...board, rows: board.rows.slice(0, top) },
    }),
    "board-part": ({ filter, from, count, withClosing }: Operations["board-part"]["request"]) => ({
      type: "board-part",
      part: {
        ...partOf(board, own, filter, from, count),
        ...(withClosing && { closing: closingOf(rankingOf(fold, hiddenFrom), fold) }),
      },
    }),
    "solutions-state": { type: "solutions-state", state: "unpublished" },
    "ghost-board": { type: "ghost-board", mayHaveGhosts: false, ghosts: null },
    season: { type: "season", season: null },
    upsolved: { type: "upsolved", problems: [] },
    usage: { type: "usage", usage: {}, isMeasuring: false },
    venue: { type: "venue", balloons: true, printing: true },
    "board-filters": { type: "board-filters", choices: { category: [], organization: [] } },
    activity: {
      type: "activity",
      latest: shown
        .slice(-8)
        .toReversed()
        .map((each) => ({
          ...each,
          displayName: fold.teams.get(each.submitter)?.displayName,
          elapsedMs: each.at - startsAt,
        })),
      hiddenFrom,
      waitingSince: null,
      leaders: leadersOf(rankingOf(fold, hiddenFrom), 5),
    },
    standings: answer("standings", {
      type: "standings",
      standings: null,
      packed: packed({ rules, teams, submissions: shown, hiddenFrom, blocks: 420 }),
    }),
    life: {
      type: "life",
      life: {
        startsAt,
        endsAt: startsAt + 300 * MINUTE_MS,
        durationMs: 300 * MINUTE_MS,
        paused: false,
        pausedFor: "",
        over: false,
        frozenFrom: hiddenFrom,
        notices: 0,
        questions: 0,
        disqualified: [],
      },
    },
    submissions: { type: "submissions", submissions: [] },
    clarifications: { type: "clarifications", notices: [], questions: [] },
    node: { type: "node", node: own, judge: { costPerVirtualMs: 1_000_000 }, points: null },
    peers: answer("peers", {
      type: "peers",
      peers: teams.flatMap(({ id, displayName }, index) =>
        id === own
          ? []
          : [
              {
                peer: id,
                displayName,
                role: "participant" as const,
                connected: true,
                lastHeardAt: now as Instant,
                cluster: groupOf(index),
                isClusterLeader: leaderOf(groupOf(index)) === id,
                isCentralLeader: id === central,
                onCouncil: false,
                standing: "good" as const,
              },
            ],
      ),
    }),
    network: {
      type: "network",
      network: {
        machines: Object.fromEntries(teams.map(({ id, displayName }) => [id, { name: displayName, standing: "good" }])),
        sages: [nodeOf(teams.length)],
        leader: central,
        session: 1,
        clusters: [...Map.groupBy(teams, (_, index) => groupOf(index))].map(([index, members]) => ({
          index,
          members: members.map(({ id }) => id),
          leader: leaderOf(index),
          tasks: index % 3,
          loadMs: null,
        })),
        omittedClusters: 0,
        events: [{ type: "elected", node: central, term: 1, voters: [], block: 0, at: now }],
        board: null,
      },
    },
    disputes: { type: "disputes", disputes: [], left: 3 },
  };
  return { answers, hello, own, rules, teams, submissions: shown, another: () => submission(Date.now()) };
}

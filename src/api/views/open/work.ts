/** Work that is here and could earn more than it does: claimed times, late work and drafts. */
import { endOf, ownTimeline } from "../../../../protocol/contest/index.ts";
import { declineMessageId } from "../../../../protocol/ledger/administration/announced.ts";
import { formatDuration } from "../../../../protocol/model/format.ts";
import type { NodeId } from "../../../../protocol/model/index.ts";
import {
  type ContestResults,
  contestGradesOf,
  decisionKey,
  isMarked,
  lateWorkDoubts,
  MICROS,
  pointsFrom,
  type ProblemGrade,
} from "../../../classroom/rules/grades/index.ts";
import { resultsIn } from "../../../classroom/rules/results/index.ts";
import { type Item, labelOf, leaving, namesOf, order, type Plan, reachOf, type Step } from "./item.ts";
import { acceptanceOf, type Claim, claimsMatter } from "../../../../protocol/ledger/claims.ts";
import { validateAdminCommand } from "../../../../protocol/ledger/administration/orders.ts";
import { isInRejectedPeriod } from "../../../../protocol/ledger/facts/reports.ts";
import { say } from "../index.ts";
import type { Situation } from "./situation.ts";

interface Cell extends ProblemGrade {
  readonly team: NodeId;
  readonly problem: string;
  readonly maxMicros: number | null;
}

/** A team must not get the time of its solution without that of its earlier attempts, so they are decided together. */
export function claimGroups({ claims }: Situation): readonly (readonly Claim[])[] {
  return [...Map.groupBy(claims, ({ submission }) => decisionKey(submission.submitter, submission.problem)).values()];
}

export function workItems(situation: Situation): readonly Item[] {
  const { lookup, ledger, marks, isClass } = situation;
  const claimed = claimGroups(situation).filter((claims) => {
    const team = (claims[0] as Claim).submission.submitter;
    return !lookup.isErased(team) && claimsMatter(ledger, team, claims, situation.state.now);
  });
  const items = claimed.map((claims) => claimItem(situation, claims));
  const hasMarks = marks.lateDeduction !== null || Object.keys(marks.decisions).length > 0;
  if (!isClass && !hasMarks && ledger.basis.manifest.registration.collectDrafts !== true) return items;
  const results = { ...resultsIn(ledger), marks };
  const cells = openCells(situation, results);
  const isUndecided = isClass && !situation.hasLateRule;
  return [
    ...items,
    ...(isUndecided ? lateItems(situation, results, cells, claimed.flat()) : []),
    ...lateWorkDoubts(results).map(
      ({ doubt, submissions }): Item => ({
        kind: "late-work",
        subject: `${doubt}/${results.late?.length}`,
        ...reachOf(submissions),
        text: say(doubt === "unjudged" ? "lateWorkUnjudged" : "lateWorkUnconfirmed"),
        isWaiting: ledger.administration.finalized === null,
        decline: leaving(say("stopWaiting")),
      }),
    ),
    ...draftItems(situation, cells),
  ];
}

function claimItem(situation: Situation, claims: readonly Claim[]): Item {
  const { lookup, state, ledger, isReadOnly, claimOutages } = situation;
  const { submission, at, isOvertaken } = claims.at(-1) as Claim;
  const { submitter: team, problem } = submission;
  const ids = claims.map((each) => each.submission.id);
  const delay = formatDuration(submission.at - at);
  const outcome = submission.practice ? "stays late" : "keeps the time of its arrival";
  const audience = ledger.standings.teams.get(team)?.displayName ?? "";
  const envelope = { type: "message", to: [team], audience, problem } as const;
  const messages = ids.map((id): Step => {
    const text = `The time that your submission ${id.slice(0, 8)} claims was not accepted. It ${outcome}.`;
    return order({ ...envelope, message: declineMessageId(id), text });
  });
  const empty = { ...envelope, message: submission.id, content: { type: "open", text: "" } } as const;
  const canTell = !isReadOnly && validateAdminCommand(ledger, empty, state.now) === undefined;
  const during = ids.every((id) => claimOutages.has(id)) ? claimOutages.get(submission.id) : undefined;
  // Suggesting it would take back the organizer's decision on that outage, one team at a time.
  const wasRejected = isInRejectedPeriod(ledger, at);
  return {
    kind: "claimed-times",
    ...(during && { during }),
    subject: ids.join(),
    teams: [team],
    problems: [problem],
    ...(during && !wasRejected && { suggested: "accept" }),
    submission: submission.id,
    text: isOvertaken
      ? say("swapped", lookup.teamName(team), labelOf(ledger, problem))
      : say("claim", claims.length, lookup.teamName(team), labelOf(ledger, problem), delay, submission.practice),
    advice: say("ownWord"),
    accept: {
      label: say("acceptTime"),
      text: say("timeIsAccepted", ledger.administration.finalized !== null),
      steps: [...claims.map((claim) => order(acceptanceOf(claim))), { type: "finalize-again" }],
    },
    decline: {
      label: say("decline"),
      text: say("timeIsDeclined", submission.practice, canTell),
      steps: [...(canTell ? messages : []), { type: "close", subjects: ids }],
    },
  };
}

/** The cells that count, that the teacher has not marked, and whose tests have run. The key is `decisionKey`. */
function openCells({ lookup }: Situation, results: ContestResults): ReadonlyMap<string, Cell> {
  const { teams, problems } = contestGradesOf("", results);
  const cells = new Map<string, Cell>();
  for (const { team, cells: own } of teams.filter((each) => !lookup.isErased(each.team))) {
    for (const [index, { id: problem, weight, maxMicros }] of problems.entries()) {
      const cell = own[index];
      if (cell === undefined || weight === 0 || cell.awaits === "tests" || isMarked(cell)) continue;
      cells.set(decisionKey(team, problem), { ...cell, team, problem, maxMicros });
    }
  }
  return cells;
}

/** The cell gets at least these points, so the order of the teacher's answers makes no difference. */
function raise({ team, problem }: Cell, micros: number): Step {
  return { type: "mark", team, problem, decision: { type: "mark", points: micros / MICROS, isMinimum: true } };
}

function marking(cell: Cell, draft: string): Plan {
  const stepsOf = (typed: string): readonly Step[] | { readonly fault: string } => {
    const micros = /^\d{1,9}(?:[.,]\d{1,2})?$/.test(typed)
      ? Math.round(Number(typed.replace(",", ".")) * MICROS)
      : null;
    if (micros === null) return { fault: "a mark is a number of points, such as 7.5" };
    if (cell.maxMicros !== null && micros > cell.maxMicros)
      return { fault: `the mark must be between 0 and ${cell.maxMicros / MICROS}` };
    return [...(micros > cell.micros ? [raise(cell, micros)] : []), { type: "close", subjects: [draft] }];
  };
  return { label: say("giveMark"), text: say("becomesMark"), steps: [], input: { type: "points", stepsOf } };
}

function lateItems(
  situation: Situation,
  results: ContestResults,
  cells: ReadonlyMap<string, Cell>,
  claims: readonly Claim[],
): readonly Item[] {
  const { lookup, ledger } = situation;
  const claimed = new Set<string>(claims.map(({ submission }) => submission.id));
  const undecided = (results.late ?? []).filter(({ id }) => !claimed.has(id) && !lookup.isClosed(id));
  if (undecided.length === 0) return [];
  const byCell = Map.groupBy(undecided, ({ submitter, problem }) => decisionKey(submitter, problem));
  return [...openCells(situation, { ...results, late: undecided })].flatMap(([key, { late }]): readonly Item[] => {
    const cell = cells.get(key);
    if (cell === undefined || late === undefined || late.micros <= cell.micros) return [];
    const { team, problem, decision } = cell;
    if (decision?.type === "late") return [];
    const ids = (byCell.get(key) ?? []).map(({ id }) => id);
    const lateMs = late.at - (endOf(ownTimeline(ledger.administration.timeline, team)) ?? late.at);
    return [
      {
        kind: "late-work",
        subject: ids.join(),
        teams: [team],
        problems: [problem],
        submission: late.submission,
        text: say(
          "lateWork",
          lookup.teamName(team),
          labelOf(ledger, problem),
          lateMs > 0 ? formatDuration(lateMs) : "",
        ),
        accept: {
          label: say("countIt"),
          text: say("becomesMark"),
          steps: [raise(cell, late.micros)],
        },
        decline: { ...leaving(say("decline")), steps: [{ type: "close", subjects: ids }] },
      },
    ];
  });
}

function draftItems(
  { lookup, ledger, drafts, isReadOnly }: Situation,
  cells: ReadonlyMap<string, Cell>,
): readonly Item[] {
  const items: Item[] = [];
  const unjudged: { readonly team: NodeId; readonly problem: string; readonly id: string }[] = [];
  for (const { team, problem, id, micros, isLate } of drafts) {
    const cell = cells.get(decisionKey(team, problem));
    if (cell === undefined || lookup.isClosed(id)) continue;
    if ((micros ?? cell.maxMicros ?? Number.POSITIVE_INFINITY) <= cell.micros) continue;
    if (micros === undefined) {
      unjudged.push({ team, problem, id });
      continue;
    }
    const [name, label] = [lookup.teamName(team), labelOf(ledger, problem)];
    items.push({
      kind: "drafts",
      subject: `${id}/${micros}`,
      teams: [team],
      problems: [problem],
      ...(isLate && { suggested: "decline" }),
      text: micros === null ? say("unscoredDraft", name, label) : say("draft", name, label, pointsFrom(micros)),
      ...(isLate && { advice: say("draftIsLate") }),
      ...(micros === null
        ? { advice: say("readDraft"), accept: marking(cell, id) }
        : { accept: { label: say("countIt"), text: say("becomesMark"), steps: [raise(cell, micros)] } }),
      decline: { ...leaving(say("decline")), steps: [{ type: "close", subjects: [id] }] },
    });
  }
  if (unjudged.length === 0) return items;
  const [teams, subjects] = [unjudged.map(({ team }) => team), unjudged.map(({ id }) => id)];
  const waiting: Item = {
    kind: "drafts",
    subject: subjects.join(),
    teams,
    problems: [...new Set(unjudged.map(({ problem }) => problem))],
    text: say("untestedDrafts", unjudged.length, namesOf(lookup, teams)),
    ...(isReadOnly && { advice: say("openToTest") }),
    isWaiting: true,
    decline: { ...leaving(say("ignoreThem")), steps: [{ type: "close", subjects }] },
  };
  return [...items, waiting];
}

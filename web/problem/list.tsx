/**
 * The problem list with the user's own results. Before the start it shows the countdown and the download progress.
 *
 * In a small contest the page computes the scoreboard from its `fold`, which has all teams and submissions. In a large
 * one it is paged, and the host sends only totals. In a class, the teacher's grade takes precedence over the
 * scoreboard. Micros are millionths of a point.
 *
 * A *cell* is a team's result on one problem. `ioi` rules give points, and the others count solved problems. A
 * *relative* problem's points depend on the best value of any team. A *sealed* problem is downloaded, but still
 * encrypted.
 */
import {
  boardOf,
  type BoardPart,
  hasMaximum,
  newStandings,
  unhidden,
  partOf,
  record,
} from "../../protocol/contest/scoring/index.ts";
import type { ProblemView } from "../../src/api/operations/index.ts";
import type { ComponentChildren, ComponentType } from "preact";
import { computed, signal } from "@preact/signals";
import { bytes, milliseconds, points } from "../parts/quantity.ts";
import { Table } from "../parts/table.tsx";
import { duration } from "../parts/time.tsx";
import { isClass } from "../state/classroom.ts";
import {
  resultOf,
  hello,
  isArchived,
  isDisqualified,
  life,
  nodeInfo,
  problems,
  status,
  areSubmissionsLoading,
} from "../state/contest.ts";
import { guest } from "../state/guest.ts";
import { isHiddenBoard, rules } from "../state/rules.ts";
import { useBoardPart } from "../state/board-part.ts";
import { isPaged, ownStandings } from "../state/standings.ts";
import { clock, clockType } from "../state/time.ts";
import { t } from "../texts/index.ts";
import { Letter, resultText, styleOf } from "./letter.tsx";
import { CollectionNotice } from "./collection-notice.tsx";
import type { OwnGrade } from "../../src/api/views/index.ts";
import { lazy, Placeholder } from "../parts/lazy.tsx";
import { isGradeKnown, useOwnGrade } from "../state/own-grade.ts";

const Summary = lazy(async () => (await import("../contestant-parts.ts")).Summary, { isQuiet: true });
const Decisions = lazy(async () => (await import("../contestant-parts.ts")).Decisions, { isQuiet: true });
const LazyLink = lazy(async () => (await import("../practice/live.tsx")).SolutionsLink, { isQuiet: true });

export function SolutionsLink({ label }: { readonly label: string }) {
  return !import.meta.site && status.value?.final === true && !isArchived.value ? <LazyLink label={label} /> : null;
}

/** Grades are rounded, so a smaller difference from the scoreboard does not count. */
const ROUNDING = 0.01;
/** The list asks for the scoreboard's totals without any rows, and `received` gets the host's reply. */
const NO_ROWS = signal({ from: 0, count: 0 });
const received = signal<BoardPart | null>(null);

const totals = computed(() => {
  if (isPaged.value) return received.value;
  const standings = ownStandings.value;
  return standings && partOf(boardOf(standings.fold, standings.hiddenFrom), hello.value?.node ?? null, undefined, 0, 0);
});
const board = computed(() => totals.value?.board);

/** The user's own row, which neither a freeze nor a hidden scoreboard hides from them. */
const ownRow = computed(() => {
  if (isDisqualified.value) return undefined;
  const { fold } = ownStandings.value ?? {};
  const team = hello.value?.node == null ? undefined : fold?.teams.get(hello.value.node);
  if (fold === undefined || team === undefined) return undefined;
  const soloStandings = newStandings(fold.rules, [unhidden(team)]);
  for (const submission of fold.submissions.get(team.id) ?? []) record(soloStandings, submission);
  const { rows, problems: listed } = boardOf(soloStandings, null);
  if (rows[0] === undefined || !listed.some(({ isRelative }) => isRelative)) return rows[0];
  // Alone, a team would have the best values. Relative points are known only as far as the scoreboard shows them.
  const publicCells = totals.value?.own?.row.cells;
  const cells = rows[0].cells.map((cell, index) =>
    listed[index]?.isRelative ? { ...cell, pointsMicros: publicCells?.[index]?.pointsMicros ?? 0 } : cell,
  );
  return { ...rows[0], cells, pointsMicros: cells.reduce((sum, cell) => sum + cell.pointsMicros, 0) };
});

/** The user's results come in several replies, and any part of them alone would be wrong. */
const isLoading = computed(
  () => areSubmissionsLoading.value || (guest.value !== null && isClass.value && !isGradeKnown.value),
);

const isHidden = computed(() => status.value?.frozen === true && isHiddenBoard.value);

function isWithdrawn(problem: string): boolean {
  return status.value?.withdrawn?.includes(problem) === true;
}

/**
 * True while only the samples have run, which give no points. That can last past the end: a pupil who sits an exam
 * later begins after everyone else's hidden tests have run.
 */
const arePointsUnknown = computed(() => {
  const { secrecy, phase } = status.value ?? {};
  return secrecy?.samplesOnly === true && (phase !== "ended" || secrecy.pretests.length > 0);
});

/** `75/100`, or only the points if a problem has no maximum. */
function outOf(earnedMicros: number, problem?: string): string {
  const counted = (nodeInfo.value?.points ?? []).filter(({ id }) =>
    problem === undefined ? !isWithdrawn(id) : id === problem,
  );
  const isBounded = counted.length > 0 && counted.every(hasMaximum);
  const maxMicros = counted.reduce((sum, { pointsMicros }) => sum + pointsMicros, 0);
  return t().problems.points(points(earnedMicros) + (isBounded ? `/${points(maxMicros)}` : ""));
}

/** For each problem, the number of teams that solved it and the user's own cell. */
const results = computed(() => {
  const mine = ownRow.value;
  return new Map(
    board.value?.problems.map(({ id }, index) => [
      id,
      { solvedBy: totals.value?.solvedBy[index] ?? 0, mine: mine?.cells[index] },
    ]),
  );
});

interface ListProps {
  /** Shown in each row, for an organizer. */
  readonly Tools?: ComponentType<{ readonly problem: string }> | undefined;
  readonly children?: ComponentChildren;
}

export function ProblemList({ Tools, children }: ListProps) {
  useBoardPart(NO_ROWS, received);
  const words = t().problems;
  const all = problems.value ?? [];
  // The problems may load before the clock. A countdown that then vanished would move the list under the pointer.
  const isBefore =
    clockType.value === "before" || (clockType.value === "unknown" && all.every(({ state }) => state !== "open"));
  const grade = useOwnGrade();
  const total = isLoading.value ? null : totalOf(grade);
  const hasSummary = clockType.value === "over" && !isArchived.value && ownRow.value !== undefined && !isLoading.value;
  return (
    <div class="sheet">
      {isBefore && <Countdown all={all} />}
      {!isBefore && (
        <div class="sheet-head">
          <h1>{words.title}</h1>
          {!arePointsUnknown.value && !hasSummary && total !== null && <strong>{words.total(total)}</strong>}
          <RulesLink />
        </div>
      )}
      {life.value?.decisions !== undefined && <Decisions />}
      {hasSummary && (
        <Summary
          total={total}
          solved={ownRow.value?.solved ?? 0}
          problems={all.filter(({ id }) => !isWithdrawn(id)).length}
          rank={isClass.value || status.value?.frozen === true ? null : totals.value?.own?.row.rank || null}
          arePointsUnknown={arePointsUnknown.value}
        />
      )}
      {!isBefore && problems.value === null && <Placeholder />}
      {all.length > 0 && (
        <div class="card problem-list">
          <Table
            caption={words.title}
            columns={[
              { label: words.columns.problem },
              ...(isBefore || isHidden.value ? [] : [{ label: words.columns.solvedBy, isNumber: true }]),
              { label: words.columns.mine, isQuiet: isBefore || status.value?.role === "sage" },
            ]}
          >
            {all.map((problem) => (
              <Row key={problem.id} problem={problem} isBefore={isBefore} grade={grade} Tools={Tools} />
            ))}
          </Table>
        </div>
      )}
      {children}
      <CollectionNotice />
    </div>
  );
}

/** One total: the grade if the teacher's decisions make it differ from the scoreboard's. Null without points. */
function totalOf(grade: OwnGrade | undefined): string | null {
  if (ownRow.value === undefined) return null;
  const isScored = board.value?.rules === "ioi";
  const boardTotal = isScored ? ownRow.value.pointsMicros / 1e6 : ownRow.value.solved;
  if (grade === undefined || (grade.adjusted === undefined && Math.abs(grade.points - boardTotal) < ROUNDING))
    return isScored ? outOf(ownRow.value.pointsMicros) : null;
  if (grade.isExcused) return t().problems.results.excused;
  return gradeText(grade);
}

function gradeText(grade: Pick<OwnGrade, "points" | "possible">): string {
  const possible = grade.possible === null ? "" : `/${points(grade.possible * 1e6)}`;
  return t().problems.points(points(grade.points * 1e6) + possible);
}

function RulesLink() {
  if (isArchived.value) return null;
  return (
    <a class="button" href="/rules">
      {t().frame.rules}
    </a>
  );
}

function Countdown({ all }: { readonly all: readonly ProblemView[] }) {
  const words = t();
  const state = clock.value;
  const isUnknown = status.value === null || (state.type === "unknown" && status.value.phase === "running");
  const downloaded = all.filter((problem) => problem.state === "sealed" || problem.state === "open").length;
  return (
    <div class="countdown">
      <h1>{status.value?.name ?? words.problems.title}</h1>
      {state.type === "before" && (
        <p>
          <span class="muted">{words.clock.startsIn}</span>
          <strong>{duration(state.leftMs)}</strong>
        </p>
      )}
      {status.value?.role !== "sage" && (
        <p class="muted">
          {all.length > 0 && guest.value === null && `${words.problems.here(downloaded, all.length)}. `}
          {isUnknown ? words.frame.loading : words.problems.opensAtStart}
        </p>
      )}
      <RulesLink />
    </div>
  );
}

interface RowProps extends Pick<ListProps, "Tools"> {
  readonly problem: ProblemView;
  readonly isBefore: boolean;
  readonly grade: OwnGrade | undefined;
}

function Row({ problem, isBefore, grade, Tools }: RowProps) {
  const words = t().problems;
  const { id, label, name, state, balloon } = problem;
  const outcome = resultOf(id);
  // A sage has no result of its own, and can read a problem that is locked for everyone else.
  const isSage = status.value?.role === "sage";
  const result = results.value.get(id);
  const {
    limits,
    timeFactors = {},
    isOutputOnly,
  } = (isBefore || isArchived.value ? null : rules.value?.problems.find((entry) => entry.id === id)) ?? {};
  // The statement lists every language's limit. Only a lower one would make this row misleading.
  const lowerLimits = (rules.value?.languages ?? []).flatMap(({ language }) =>
    limits != null && (timeFactors[language] ?? 1) < 1
      ? [` (${t().editor.languages[language]}: ${milliseconds(limits.timeMs * (timeFactors[language] ?? 1))})`]
      : [],
  );
  const time = limits == null ? "" : milliseconds(limits.timeMs) + lowerLimits.join("");
  const { attempts = 0, pending = 0 } = result?.mine ?? {};
  const isSubmitted = arePointsUnknown.value && !isOutputOnly && outcome !== "unsent" && attempts + pending > 0;

  // `adjusted` is set if the teacher has marked or excused the problem, or if late work counts.
  const adjusted = grade?.adjusted?.find((entry) => entry.problem === id);
  const comment = grade?.comments?.find((entry) => entry.problem === id);
  const isScored = board.value?.rules === "ioi";
  const share = grade?.rows?.find((entry) => entry.problem === id);
  const onBoard = isScored ? (result?.mine?.pointsMicros ?? 0) / 1e6 : Number(result?.mine?.solved === true);
  // The total is the grade, so a row must show its share of that, with weights and work that an extension has admitted.
  const differsFromBoard = share !== undefined && Math.abs(share.points - onBoard) >= ROUNDING;

  function ownResult(): ComponentChildren {
    if (isSage && (state === "sealed" || (state === "open" && !isWithdrawn(id)))) return null;
    if (state !== "open") return <span class="muted small">{stateOf(problem)}</span>;
    if (isWithdrawn(id)) return <span class="muted">{words.results.withdrawn}</span>;

    if (isLoading.value) return <span class="muted small">{t().frame.loading}</span>;
    if (adjusted !== undefined && !arePointsUnknown.value)
      return (
        <>
          {adjusted.source !== "excused" && (share ? gradeText(share) : outOf(adjusted.points * 1e6, id))}{" "}
          <small class="muted">{words.results[adjusted.source]}</small>
        </>
      );
    if (differsFromBoard && !arePointsUnknown.value) return gradeText(share);
    if (isSubmitted) return <span class="fate">{words.results.submitted}</span>;

    const cell = result?.mine;
    // During a freeze, the points of an optimization problem depend on hidden results, so its value is shown.
    if (cell?.valueMicros !== undefined && status.value?.frozen === true)
      return t().submissions.value(points(cell.valueMicros));
    if (isScored && cell !== undefined && cell.attempts > 0) return outOf(cell.pointsMicros, id);
    return <span class={`fate ${styleOf(outcome)}`}>{resultText(outcome)}</span>;
  }

  return (
    <tr>
      <td>
        <span class="problem-name">
          <Letter label={label} fate={outcome} />
          {balloon !== undefined && !isClass.value && (
            <span class="problem-balloon" title={words.balloon} style={{ backgroundColor: balloon }} />
          )}
          <span class="problem-title">
            {state === "open" ? (
              <a class="row-link" href={`/problems/${encodeURIComponent(label)}`}>
                {name}
              </a>
            ) : (
              <span>{name}</span>
            )}
            {limits != null && (
              <small class="muted">
                {isOutputOnly
                  ? words.outputOnly
                  : isClass.value
                    ? time
                    : `${time}, ${bytes(limits.memoryMiB * 2 ** 20)}`}
              </small>
            )}
          </span>
        </span>
      </td>
      {!isBefore && !isHidden.value && (
        <td class="number">{result && (isClass.value ? result.solvedBy : words.solvedBy(result.solvedBy))}</td>
      )}
      <td>
        {ownResult()}
        {comment !== undefined && (
          <p class="mark-comment">
            <small class="muted">{t().questions.comment}</small> {comment.text}
          </p>
        )}
        <SolutionsLink label={label} />
        {Tools && <Tools problem={id} />}
      </td>
    </tr>
  );
}

function stateOf({ state, chunksDone, chunksTotal, fault }: ProblemView): string {
  const words = t().problems;
  if (state === "sealed") return words.sealed;
  if (state === "fetching") return words.fetching(Math.floor((100 * chunksDone) / Math.max(1, chunksTotal)));
  if (state === "failed") return `${words.failed}${fault === null ? "" : ` (${fault})`}`;
  return state === "open" ? "" : words.wanted;
}

/**
 * The jury's live list. The node filters, and the page loads and renders only the rows near the screen, so its work
 * does not grow with the contest.
 */
import { type Signal, useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { VERDICTS } from "../../../protocol/model/verdict.ts";
import type { ReplyOf, RequestOf } from "../../node.ts";
import { duration, wallTime } from "../../parts/time.tsx";
import { useVisibleRows } from "../../parts/visible-rows.ts";
import { labelOf, problems } from "../../state/contest.ts";
import { rules } from "../../state/rules.ts";
import { SubmissionBadge } from "../../submissions/badge.tsx";
import { t } from "../../texts/index.ts";
import { type Filter, juryPath, mainFilter, problemPath, teamPath } from "./paths.ts";
import { useReply } from "./reply.ts";
import { juryTexts } from "../../texts/en/organizer/jury.ts";
import { rejudgingTexts } from "../../texts/en/organizer/rejudging.ts";
import { teamLabel } from "../team-label.ts";
import { ErrorMessage } from "../parts.tsx";

type Listed = ReplyOf<"jury-submissions">["submissions"][number];

/** The same as in jury.css. */
const ROW_REM = 2.75;
/** Rows are loaded in blocks, from one block above the screen to one below it. */
const BLOCK_ROWS = 50;

/** `only` fixes the team or the problem, and hides its filter. */
export function SubmissionList({ only }: { readonly only?: Pick<Filter, "team" | "problem"> }) {
  const ownFilter = useSignal<Filter>({});
  const filter = only === undefined ? mainFilter : ownFilter;
  const chosen = Object.fromEntries(Object.entries({ ...filter.value, ...only }).filter(([, value]) => value !== ""));
  return (
    <>
      <div class="jury-filters">
        {only?.team === undefined && (
          <label class="field">
            {teamLabel()}
            <input
              class="input"
              type="search"
              maxLength={100}
              value={filter.value.team ?? ""}
              onInput={(event) => (filter.value = { ...filter.peek(), team: event.currentTarget.value })}
            />
          </label>
        )}
        {only?.problem === undefined && (
          <Choice
            name="problem"
            filter={filter}
            options={(problems.value ?? []).map(({ id, label, name }) => [id, `${label} · ${name}`])}
          />
        )}
        <Choice
          name="language"
          filter={filter}
          options={(rules.value?.languages ?? []).map(({ language }) => [language, t().editor.languages[language]])}
        />
        <Choice
          name="verdict"
          filter={filter}
          options={[
            ...[...VERDICTS, "pending" as const].map((each) => [each, t().verdicts[each]] as const),
            ...(rules.value?.rules.type === "ioi" ? [["partial", t().submissions.partial] as const] : []),
            ["disputed", juryTexts().disputed],
          ]}
        />
      </div>
      <Rows filter={chosen} />
    </>
  );
}

function Rows({ filter }: { readonly filter: RequestOf<"jury-submissions"> }) {
  const { columns, all } = t().submissions;
  const body = useRef<HTMLTableSectionElement>(null);
  const rowHeight = ROW_REM * Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
  const shown = useRef({ total: 0, filter: "" });
  const [top, bottom] = useVisibleRows(body, rowHeight, shown.current.total);
  const offset = Math.max(0, Math.floor(top / BLOCK_ROWS) - 1) * BLOCK_ROWS;
  const limit = (Math.ceil(Math.max(bottom, 0) / BLOCK_ROWS) + 1) * BLOCK_ROWS - offset;
  const { value, request, fault } = useReply("jury-submissions", { ...filter, offset, limit, isBrief: true });
  const { total = 0, submissions = [] } = value ?? {};
  const { offset: loadedFrom = 0, limit: _, ...answered } = request;
  // Read before the rows change, because some browsers then adjust it themselves.
  const scrolledTo = scrollY;
  useLayoutEffect(() => {
    const before = shown.current;
    shown.current = { total, filter: JSON.stringify(answered) };
    // New submissions appear at the top. They must not push away the rows that someone is reading further down.
    const added = before.filter === shown.current.filter ? total - before.total : 0;
    if (top > 0 && added !== 0) scrollTo(0, scrolledTo + added * rowHeight);
  }, [value]);
  const [first, last] = [Math.min(top, total), Math.min(Math.max(top, bottom), total)];
  const rows = Array.from({ length: last - first }, (_each, index) => first + index);
  return (
    <>
      <ErrorMessage text={fault} />
      <p class="muted small" role="status">
        {value === null ? "…" : total === 0 ? rejudgingTexts().nothing : juryTexts().count(total)}
      </p>
      <div class="card" hidden={total === 0}>
        <table class="table jury-list" aria-rowcount={total + 1}>
          <caption class="visually-hidden">{all}</caption>
          <thead>
            <tr aria-rowindex={1}>
              {[columns.time, teamLabel(), columns.problem, columns.verdict, columns.language].map((label) => (
                <th key={label} scope="col">
                  {label}
                </th>
              ))}
            </tr>
          </thead>
          <tbody ref={body}>
            <Gap height={first * rowHeight} />
            {rows.map((index) => {
              const each = submissions[index - loadedFrom];
              return each === undefined ? (
                <Gap key={index} height={rowHeight} />
              ) : (
                <Row key={each.submission} submission={each} index={index} />
              );
            })}
            <Gap height={(total - last) * rowHeight} />
          </tbody>
        </table>
      </div>
    </>
  );
}

function Gap({ height }: { readonly height: number }) {
  return height === 0 ? null : <tr class="jury-gap" aria-hidden="true" style={{ height: `${height}px` }} />;
}

function Row({ submission, index }: { readonly submission: Listed; readonly index: number }) {
  return (
    <tr aria-rowindex={index + 2}>
      <td class="muted" title={wallTime(submission.receivedAt ?? 0)}>
        {duration(submission.elapsedMs, true)}
      </td>
      <td>
        <a href={teamPath(submission.submitter)}>{submission.displayName}</a>
      </td>
      <td>
        <a href={problemPath(submission.problem)}>{labelOf(submission.problem)}</a>
      </td>
      <td>
        <a class="row-link" href={juryPath(submission.submission)}>
          <SubmissionBadge submission={submission} />
          {submission.override !== undefined && (
            <span class="verdict tone-quiet practice">{juryTexts().overridden}</span>
          )}
        </a>
      </td>
      <td>{t().editor.languages[submission.language]}</td>
    </tr>
  );
}

interface ChoiceProps {
  readonly name: "problem" | "language" | "verdict";
  readonly filter: Signal<Filter>;
  readonly options: readonly (readonly [value: string, label: string])[];
}

function Choice({ name, filter, options }: ChoiceProps) {
  return (
    <label class="field">
      {t().submissions.columns[name]}
      <select
        class="input"
        value={filter.value[name] ?? ""}
        onChange={(event) => (filter.value = { ...filter.peek(), [name]: event.currentTarget.value })}
      >
        <option value="">{juryTexts().all}</option>
        {options.map(([value, label]) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
    </label>
  );
}

/** `/jury` lists all teams' submissions, and `/jury/ID` shows one. */
import { signal } from "@preact/signals";
import type { RequestOf } from "../../node.ts";
import { LANGUAGES } from "../../../src/model/language.ts";
import { VERDICTS } from "../../../src/model/verdict.ts";
import { lazy } from "../../parts/lazy.tsx";
import { Table } from "../../parts/table.tsx";
import { ContestTime } from "../../parts/time.tsx";
import { resource } from "../../resource.ts";
import { route } from "../../router.ts";
import { labelOf, problems, status } from "../../state/contest.ts";
import { SubmissionBadge } from "../../submissions/badge.tsx";
import { t } from "../../texts/index.ts";
import { Details } from "./details.tsx";
import { words } from "./texts.ts";

const OwnSubmissions = lazy(async () => (await import("../../views/submissions.tsx")).SubmissionsView);
const PAGE_ROWS = 100;

type Filter = Readonly<Partial<Record<"team" | "problem" | "language" | "verdict", string>>>;

/** The node filters and pages, so the page's work does not grow with the contest. Both outlive a visit to a row. */
const filter = signal<Filter>({});
const offset = signal(0);
const list = resource("jury-submissions", () => {
  const given = Object.fromEntries(Object.entries(filter.peek()).filter(([, value]) => value !== ""));
  return { ...given, offset: offset.peek(), limit: PAGE_ROWS } satisfies RequestOf<"jury-submissions">;
});

function show(change: Filter, from = 0): void {
  filter.value = { ...filter.peek(), ...change };
  offset.value = from;
  void list.reload();
}

/** A sage does not submit, so its Submissions view is the jury's. A contestant who organizes keeps their own. */
export function OrganizerSubmissions() {
  return status.value?.role === "sage" ? <JuryView /> : <OwnSubmissions />;
}

export function JuryView() {
  const [base = "jury", id] = route.value;
  return id === undefined ? <List base={base} /> : <Details key={id} id={id} base={base} />;
}

function List({ base }: { readonly base: string }) {
  const { columns, all } = t().submissions;
  const { total = 0, submissions = [] } = list.value ?? {};
  const [from, to] = [offset.value, offset.value + submissions.length];
  return (
    <div class="sheet jury">
      <h1>{all}</h1>
      <div class="jury-filters">
        <label class="field">
          {t().board.team}
          <input
            class="input"
            type="search"
            maxLength={100}
            value={filter.value.team ?? ""}
            onInput={(event) => show({ team: event.currentTarget.value })}
          />
        </label>
        <Choice
          name="problem"
          options={(problems.value ?? []).map(({ id, label, name }) => [id, `${label} · ${name}`])}
        />
        <Choice name="language" options={LANGUAGES.map((each) => [each, t().editor.languages[each]])} />
        <Choice name="verdict" options={[...VERDICTS, "pending" as const].map((each) => [each, t().verdicts[each]])} />
      </div>
      {list.fault !== null && <p class="message tone-bad">{list.fault}</p>}
      {list.value !== null && total === 0 && <p class="muted">{t().rejudging.nothing}</p>}
      {total > 0 && (
        <div class="card">
          <Table
            caption={all}
            columns={[columns.time, t().board.team, columns.problem, columns.verdict, columns.language].map(
              (label) => ({ label }),
            )}
          >
            {submissions.map((each) => (
              <tr key={each.submission}>
                <td>
                  <ContestTime at={each.receivedAt ?? 0} />
                </td>
                <td>
                  <a href={`/${base}/${each.submission}`}>{each.displayName}</a>
                </td>
                <td>{labelOf(each.problem)}</td>
                <td>
                  <SubmissionBadge submission={each} />
                </td>
                <td>{t().editor.languages[each.language]}</td>
              </tr>
            ))}
          </Table>
        </div>
      )}
      {total > PAGE_ROWS && (
        <div class="sheet-head">
          <span class="muted">{words().range(from + 1, to, total)}</span>
          <button type="button" class="button compact" disabled={from === 0} onClick={() => show({}, from - PAGE_ROWS)}>
            {words().newer}
          </button>
          <button
            type="button"
            class="button compact"
            disabled={to >= total}
            onClick={() => show({}, from + PAGE_ROWS)}
          >
            {words().older}
          </button>
        </div>
      )}
    </div>
  );
}

interface ChoiceProps {
  readonly name: "problem" | "language" | "verdict";
  readonly options: readonly (readonly [value: string, label: string])[];
}

function Choice({ name, options }: ChoiceProps) {
  return (
    <label class="field">
      {t().submissions.columns[name]}
      <select
        class="input"
        value={filter.value[name] ?? ""}
        onChange={(event) => show({ [name]: event.currentTarget.value })}
      >
        <option value="">{words().all}</option>
        {options.map(([value, label]) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
    </label>
  );
}

/** The form for a new rejudging, and the list of earlier ones. */
import { useState } from "preact/hooks";
import type { RejudgingView as Rejudging } from "../../../sessions/index.ts";
import type { Selection } from "../../../protocol/model/index.ts";
import { Table } from "../../parts/table.tsx";
import { ContestTime } from "../../parts/time.tsx";
import { resource } from "../../resource.ts";
import { go } from "../../router.ts";
import { labelOf, problems } from "../../state/contest.ts";
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";
import { t } from "../../texts/index.ts";
import { ActionButton } from "../action-button.tsx";
import { issueCommand } from "../commands.ts";
import { juryPath } from "../jury/paths.ts";
import { SubPage } from "../sub-page.tsx";
import { rejudgingTexts } from "../../texts/en/organizer/rejudging.ts";

const rejudgings = resource("rejudgings", {});
const rejudgeable = resource("rejudgeable", {});

type Choice = Pick<Selection, "problem" | "language" | "verdict">;
const ALL: Choice = { problem: null, language: null, verdict: null };

export function Overview() {
  const words = rejudgingTexts();
  const known = rejudgings.value?.rejudgings.toSorted((a, b) => b.at - a.at) ?? [];
  return (
    <SubPage title={words.title} parent={juryPath()}>
      <p class="muted rejudging-lead">{words.lead}</p>
      <NewRejudging />
      {known.length === 0 ? (
        <p class="muted">{words.none}</p>
      ) : (
        <div class="card">
          <Table
            caption={words.title}
            columns={[
              { label: t().submissions.columns.time },
              { label: words.columns.what },
              { label: dashboardTexts().clock.reason },
              { label: words.columns.state },
              { label: words.columns.changes, isNumber: true },
            ]}
          >
            {known.map((each) => (
              <tr key={each.id}>
                <td>
                  <ContestTime at={each.at} />
                </td>
                <td>
                  <a class="row-link" href={`/rejudging/${each.id}`}>
                    {selectionWords(each.selection)}
                  </a>
                </td>
                <td>{each.reason}</td>
                <td>
                  <RejudgingState rejudging={each} />
                </td>
                <td class="number">{each.changed}</td>
              </tr>
            ))}
          </Table>
        </div>
      )}
    </SubPage>
  );
}

function NewRejudging() {
  const words = rejudgingTexts();
  const [choice, setChoice] = useState(ALL);
  const [reason, setReason] = useState("");
  const groups = rejudgeable.value?.groups ?? [];
  const countOf = (wanted: Choice): number =>
    groups
      .filter((group) => NAMES.every((name) => wanted[name] === null || wanted[name] === group[name]))
      .reduce((sum, { submissions }) => sum + submissions, 0);
  const count = countOf(choice);
  const start = async (): Promise<unknown> => {
    const selection = { ...choice, submission: null };
    const given = await issueCommand({ type: "rejudge", selection, reason: reason.trim() }, (id) => {
      void rejudgings.reload();
      go(`/rejudging/${id}`);
    });
    void rejudgeable.reload();
    return given;
  };
  const labels = {
    problem: t().submissions.columns.problem,
    language: t().submissions.columns.language,
    verdict: words.verdict,
  };
  return (
    <form class="card padded rejudging-new" onSubmit={(event) => event.preventDefault()}>
      {NAMES.map((name) => (
        <label key={name} class="field">
          {labels[name]}
          <select
            class="input"
            value={choice[name] ?? ""}
            onChange={({ currentTarget: { value } }) => setChoice({ ...choice, [name]: value === "" ? null : value })}
          >
            <option value="">{words.all}</option>
            {valuesOf(name, groups).map((value) => (
              <option key={value} value={value}>
                {nameOf(name, value)} ({countOf({ ...choice, [name]: value })})
              </option>
            ))}
          </select>
        </label>
      ))}
      <label class="field reason">
        {dashboardTexts().clock.reason}
        <input
          class="input"
          maxLength={200}
          value={reason}
          placeholder={words.reasonExample}
          onInput={(event) => setReason(event.currentTarget.value)}
        />
      </label>
      <ActionButton class="primary" disabled={count === 0} onAction={start}>
        {count === 0 ? words.nothing : words.start(count)}
      </ActionButton>
    </form>
  );
}

const NAMES = ["problem", "language", "verdict"] as const;

function valuesOf(name: keyof Choice, groups: readonly Readonly<Record<keyof Choice, string>>[]): readonly string[] {
  const values = new Set(groups.map((group) => group[name]));
  if (name !== "problem") return [...values].sort();
  return problems.value?.flatMap(({ id }) => (values.has(id) ? [id] : [])) ?? [];
}

function nameOf(name: keyof Choice, value: string): string {
  if (name === "problem") return `${labelOf(value)}. ${problems.value?.find(({ id }) => id === value)?.name ?? ""}`;
  const names: Readonly<Record<string, string>> = name === "language" ? t().editor.languages : t().verdicts;
  return names[value] ?? value;
}

/** `A. Double · Python · Wrong answer` */
export function selectionWords(selection: Selection): string {
  if (selection.submission !== null) return rejudgingTexts().one;
  const parts = NAMES.flatMap((name) => (selection[name] === null ? [] : [nameOf(name, selection[name])]));
  return parts.length === 0 ? rejudgingTexts().everything : parts.join(" · ");
}

const TONES = { judging: "pending", judged: "slow", applied: "good", cancelled: "quiet" } as const;

export function RejudgingState({ rejudging }: { readonly rejudging: Rejudging }) {
  const { status, judged, submissions } = rejudging;
  const words = rejudgingTexts();
  return (
    <span class={`verdict tone-${TONES[status]}`}>
      {status === "judging" && <span class="spinner" />}
      {words.states[status]}
      {status === "judging" && ` ${judged}/${submissions}`}
    </span>
  );
}

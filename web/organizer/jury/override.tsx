/** The button and the dialog that override a submission's verdict or points. */
import { useState } from "preact/hooks";
import type { SubmissionView } from "../../../sessions/index.ts";
import { hasMaximum, pointsOf } from "../../../protocol/contest/index.ts";
import { type Verdict, VERDICTS } from "../../../protocol/model/verdict.ts";
import { status } from "../../state/contest.ts";
import { ownStandings } from "../../state/standings.ts";
import { t } from "../../texts/index.ts";
import { issueCommand } from "../commands.ts";
import { type Field, FormDialog } from "./form-dialog.tsx";
import { juryTexts } from "../../texts/en/organizer/jury.ts";
import { peopleTexts } from "../../texts/en/organizer/people.ts";
import { call } from "../../node.ts";
import { isClass } from "../../state/classroom.ts";

type Chosen = Exclude<Verdict, "JE">;

const MICROS = 1_000_000;

export function OverrideButton({ submission }: { readonly submission: SubmissionView }) {
  const [isOpen, setOpen] = useState(false);
  // Work that waits for another finalization may need a ruling first.
  const isFinal = status.value?.final === true && submission.heldOut !== "not-finalized";
  const why = isFinal ? juryTexts().final : submission.phase === "settled" ? undefined : juryTexts().notJudged;
  return (
    <>
      <button type="button" class="button" disabled={why !== undefined} title={why} onClick={() => setOpen(true)}>
        {juryTexts().override}
      </button>
      {isOpen && ownStandings.value !== null && (
        <OverrideDialog submission={submission} onClose={() => setOpen(false)} />
      )}
    </>
  );
}

function OverrideDialog({
  submission,
  onClose,
}: {
  readonly submission: SubmissionView;
  readonly onClose: () => void;
}) {
  const rules = ownStandings.value?.fold.rules;
  const problem = rules?.type === "ioi" ? rules.problems.find(({ id }) => id === submission.problem) : undefined;
  const max = problem !== undefined && hasMaximum(problem) ? problem.pointsMicros / MICROS : undefined;
  const current = submission.verdict === null || submission.verdict === "JE" ? "WA" : submission.verdict;
  const earned =
    problem === undefined || problem.optimization !== undefined
      ? 0
      : pointsOf(problem, { verdict: current, scoreMicros: submission.scoreMicros ?? 0 });
  const [verdict, setVerdict] = useState<Chosen>(current);
  const [points, setPoints] = useState(String((submission.override?.pointsMicros ?? earned) / MICROS));
  const choose = (chosen: Chosen): void => {
    setVerdict(chosen);
    if (max !== undefined) setPoints(String(chosen === "AC" ? max : 0));
  };
  const send = async (field: Field): Promise<"done" | "kept"> => {
    const pointsMicros = problem === undefined ? null : Math.round(Number(points) * MICROS);
    const ruling = field("other") === "" ? { verdict, pointsMicros } : {};
    const { submission: id, submitter: team } = submission;
    const result = await issueCommand({ type: "override", submission: id, reason: field("reason"), ...ruling });
    if (field("isMark") !== "" && field("other") === "")
      await call("mark", { team, problem: submission.problem, decision: { type: "override", submission: id } });
    return result;
  };
  return (
    <FormDialog
      title={juryTexts().overrideTitle}
      submit={juryTexts().override}
      other={submission.override && juryTexts().removeOverride}
      onSubmit={send}
      onClose={onClose}
    >
      <p>{juryTexts().overrideMore}</p>
      <label class="field">
        {t().submissions.columns.verdict}
        <select class="input" value={verdict} onChange={(event) => choose(event.currentTarget.value as Chosen)}>
          {VERDICTS.filter((each) => each !== "JE").map((each) => (
            <option key={each} value={each}>
              {t().verdicts[each]}
            </option>
          ))}
        </select>
      </label>
      {problem !== undefined && (
        <label class="field">
          {max === undefined ? juryTexts().points : juryTexts().pointsUpTo(max)}
          <input
            class="input"
            type="number"
            required
            min={0}
            max={max}
            step="any"
            value={points}
            onInput={(event) => setPoints(event.currentTarget.value)}
          />
        </label>
      )}
      <label class="field">
        {juryTexts().reason}
        <input class="input" name="reason" required maxLength={300} autocomplete="off" />
      </label>
      {isClass.value && (
        <label class="setup-choice">
          <input type="checkbox" name="isMark" defaultChecked />
          {peopleTexts().isMark}
        </label>
      )}
    </FormDialog>
  );
}

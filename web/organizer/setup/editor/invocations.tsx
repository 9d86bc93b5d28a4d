/**
 * The part of the problem editor that runs every solution on every test, and shows the results as one table with a
 * suggested time limit. The `form` is the problem as the organizer is editing it. An invocation is one solution's run
 * on one test, and a test's `refusal` is the input validator's complaint about it.
 */
import { useEffect, useRef, useState } from "preact/hooks";
import { logFailure } from "../../../../system/errors/index.ts";
import type { Invocation, Invocations } from "../../../../src/api/operations/index.ts";
import { call } from "../../../node.ts";
import { bytes, milliseconds } from "../../../parts/quantity.ts";
import { Dialog } from "../../../parts/dialog.tsx";
import { Table } from "../../../parts/table.tsx";
import { toneOf, VerdictBadge } from "../../../parts/verdict.tsx";
import { editorTexts } from "../../../texts/en/organizer/editor.ts";
import { t } from "../../../texts/index.ts";
import { ErrorMessage } from "../../parts.tsx";
import { CheckerSuggestion } from "./checker.tsx";
import { edit, type Form, isWritten, regenerating, runSolutions, type SolutionRun } from "./form.ts";
import { useWork, WorkButton } from "./work.tsx";

type Solution = Invocations["solutions"][number];

const PROGRESS_INTERVAL_MS = 1_000;
/** The node sends only this much of each text. */
const SHOWN_CHARACTERS_MAX = 400;
/** A change to any other field of the form outdates the table. */
const FIELDS_NOT_JUDGED: readonly string[] = ["name", "statement", "images", "editorial", "starter", "isChanged"];

function isOutdated({ form: judgedForm, results }: SolutionRun, form: Form): boolean {
  const hasSameLimit = (form.timeMs ?? results.suggestion?.timeMs ?? results.timeMs) === results.timeMs;
  const fields = (Object.keys(form) as (keyof Form)[]).filter(
    (key) => key !== "timeMs" && !FIELDS_NOT_JUDGED.includes(key),
  );
  return !hasSameLimit || fields.some((key) => form[key] !== judgedForm[key]);
}

function nameOf({ path, isModel }: Solution): string {
  return isModel ? editorTexts().solution : path.slice(path.indexOf("/") + 1);
}

const isMeantToPass = ({ expected }: Solution): boolean => expected.join() === "AC";

/** The first test on which one accepted solution passes and another gets Wrong answer. */
function disagreementIn({ tests, solutions }: Invocations): number | undefined {
  const verdictsOn = (index: number) => solutions.filter(isMeantToPass).map(({ runs }) => runs[index]?.verdict);
  return tests.find((_, index) => verdictsOn(index).includes("AC") && verdictsOn(index).includes("WA"))?.number;
}

function stop(): void {
  call("run-progress", { stops: true }).catch(logFailure("stop the solutions"));
}

/** What the node is doing while `isRunning`. Leaving the editor stops it. */
function useProgress(isRunning: boolean): string {
  const [progress, setProgress] = useState("");
  const isUnderWay = useRef(isRunning);
  isUnderWay.current = isRunning;
  useEffect(() => () => void (isUnderWay.current && stop()), []);

  useEffect(() => {
    setProgress("");
    if (!isRunning) return;
    const poll = async (): Promise<void> => setProgress((await call("run-progress", { stops: false })).text);
    const timer = setInterval(() => void poll().catch(logFailure("ask for progress")), PROGRESS_INTERVAL_MS);
    return () => clearInterval(timer);
  }, [isRunning]);
  return progress;
}

export function SolutionRuns({ form }: { readonly form: Form }) {
  const text = editorTexts().runs;
  const work = useWork();
  const progress = useProgress(work.isBusy);
  const [run, setRun] = useState<SolutionRun | null>(null);
  if (![form.solution, form.validator, ...form.solutions].some(isWritten)) return null;
  const status = regenerating.value === null ? progress : editorTexts().generator.renewing(regenerating.value);
  return (
    <section class="card padded setup-section setup-runs" aria-label={text.title}>
      <h2>{text.title}</h2>
      <div class="setup-buttons">
        <WorkButton work={work} task={async () => setRun(await runSolutions(form))}>
          {text.run}
        </WorkButton>
        {work.isBusy && progress !== "" && (
          <button type="button" class="button plain" onClick={stop}>
            {text.stop}
          </button>
        )}
        <small class="muted">{work.isBusy ? status : text.more}</small>
      </div>
      <ErrorMessage text={work.error} />
      {run !== null && <Results run={run} form={form} />}
    </section>
  );
}

function Results({ run, form }: { readonly run: SolutionRun; readonly form: Form }) {
  const text = editorTexts().runs;
  const { tests, solutions, remarks, suggestion, timeMs } = run.results;
  const unexpected = solutions.filter(({ asExpected }) => !asExpected);
  const refusedCount = tests.filter(({ refusal }) => refusal !== null).length;
  const disagreement = form.hasChecker || run.form.hasChecker ? undefined : disagreementIn(run.results);
  const isFine = unexpected.length + refusedCount + remarks.length === 0;
  return (
    <>
      <div class="setup-section" role="status">
        {isOutdated(run, form) ? (
          <p class="message tone-slow">{text.outdated}</p>
        ) : (
          isFine && <p class="message tone-good">{solutions.length === 0 ? text.valid : text.asExpected}</p>
        )}
        {unexpected.map((solution) => (
          <p key={solution.path} class="message tone-bad">
            {complaintAbout(solution, tests)}
          </p>
        ))}
        {refusedCount > 0 && <p class="message tone-bad">{text.refused(refusedCount)}</p>}
        {remarks.map((remark) => (
          <p key={remark.text} class={`message ${remark.isError ? "tone-bad" : "tone-slow"}`} lang="en">
            {remark.text}
          </p>
        ))}
      </div>
      {disagreement !== undefined && <CheckerSuggestion reason={editorTexts().checker.disagree(disagreement)} />}
      {suggestion !== null && (
        <p class="setup-buttons">
          <span>
            {text.suggestion(suggestion.timeMs / 1000)}
            {timeMs !== suggestion.timeMs && ` ${text.ranWith(timeMs / 1000)}`}
          </span>
          {form.timeMs !== suggestion.timeMs && (
            <button type="button" class="button compact" onClick={() => edit(() => ({ timeMs: suggestion.timeMs }))}>
              {text.useLimit}
            </button>
          )}
        </p>
      )}
      <ResultTable run={run} />
    </>
  );
}

/** Says how a solution's result differs from the expected one. */
function complaintAbout(solution: Solution, tests: Invocations["tests"]): string {
  const text = editorTexts().runs;
  const { verdict, runs, detail } = solution;
  const failed = tests.find((_, index) => runs[index]?.verdict === verdict && verdict !== "AC");
  if (failed !== undefined && verdict !== null)
    return text.fails(nameOf(solution), t().verdicts[verdict], failed.number);
  const passesAll = runs.every((run) => run?.verdict === "AC");
  return passesAll && !isMeantToPass(solution) ? text.passes(nameOf(solution)) : `${nameOf(solution)}: ${detail}`;
}

function ResultTable({ run: { results, form } }: { readonly run: SolutionRun }) {
  const text = editorTexts();
  const { tests, solutions } = results;
  const [opened, setOpened] = useState<Omit<FailureProps, "onClose"> | null>(null);
  const heading = (solution: Solution) => (
    <>
      {nameOf(solution)}
      <small>{(text.others.results as Record<string, string>)[solution.path.split("/")[0] ?? ""]}</small>
    </>
  );

  // A failed run is a button that opens its details.
  const cell = (solution: Solution, index: number, testNumber: number) => {
    const invocation = solution.runs[index];
    if (invocation == null) return <span class="muted">–</span>;
    const { verdict, timeMs } = invocation;
    const time = verdict !== "TLE" && <span class="muted">{milliseconds(timeMs)}</span>;
    const badge = <span class={`verdict tone-${toneOf(verdict)}`}>{t().verdicts[verdict]}</span>;
    if (verdict === "AC")
      return (
        <>
          {badge} {time}
        </>
      );
    const title = `${nameOf(solution)}: ${text.test(testNumber)}`;
    const open = (): void => setOpened({ title, invocation, test: tests[index] });
    return (
      <button type="button" class="button plain compact" title={title} onClick={open}>
        {badge} {time}
      </button>
    );
  };
  return (
    <>
      <Table
        caption={text.runs.title}
        columns={[{ label: text.tests }, ...solutions.map((solution) => ({ label: heading(solution) }))]}
      >
        {tests.map(({ number, refusal }, index) => (
          <tr key={number}>
            <th scope="row">
              {text.test(number)}
              <small>{form.tests[number - 1]?.isSample ? text.sample : form.tests[number - 1]?.generation?.line}</small>
              {refusal !== null && <small class="setup-mistake">{text.runs.refusal(refusal)}</small>}
            </th>
            {solutions.map((solution) => (
              <td key={solution.path}>{cell(solution, index, number)}</td>
            ))}
          </tr>
        ))}
        {solutions.length > 0 && (
          <tr>
            <th scope="row">{text.runs.result}</th>
            {solutions.map(({ path, verdict, score, asExpected }) => (
              <td key={path}>
                {verdict !== null && (
                  <VerdictBadge verdict={verdict} more={score === null ? undefined : `· ${score}`} />
                )}
                <small class={asExpected ? "" : "setup-mistake"}>
                  {asExpected ? text.runs.expected : text.runs.unexpected}
                </small>
              </td>
            ))}
          </tr>
        )}
      </Table>
      {opened !== null && <Failure {...opened} onClose={() => setOpened(null)} />}
    </>
  );
}

interface FailureProps {
  readonly title: string;
  readonly invocation: Invocation;
  readonly test: Invocations["tests"][number] | undefined;
  readonly onClose: () => void;
}

function Failure({
  title,
  invocation: { verdict, timeMs, memoryBytes, output, message },
  test,
  onClose,
}: FailureProps) {
  const text = editorTexts();
  const parts = [
    [text.runs.message, message],
    [text.input, test?.input],
    [text.runs.output, output],
    [text.answer, test?.answer],
  ] as const;
  return (
    <Dialog title={title} onClose={onClose}>
      <div class="setup-form">
        <p>
          <VerdictBadge verdict={verdict} /> {milliseconds(timeMs)}, {bytes(memoryBytes)}
        </p>
        {parts.map(
          ([name, content]) =>
            content && (
              <div key={name}>
                <small class="muted">{name}</small>
                <pre class="setup-log">{content.length < SHOWN_CHARACTERS_MAX ? content : `${content}…`}</pre>
              </div>
            ),
        )}
      </div>
    </Dialog>
  );
}

/** The results of running a draft. */
import { useEffect, useRef } from "preact/hooks";
import { marks } from "../editor/marks.ts";
import { bytes, milliseconds, points } from "../parts/quantity.ts";
import { VerdictBadge } from "../parts/verdict.tsx";
import { t } from "../texts/index.ts";
import { Explained } from "./explained.tsx";
import { compilerMarks } from "./places.ts";
import { SandboxNote } from "./sandbox-note.tsx";
import type { Runner, RunState, TestRun } from "./runner.ts";
import { workTexts } from "../texts/en/work.ts";
import { Output, RunSections } from "./sections.tsx";

export { Output };

interface ResultsProps {
  readonly state: RunState;
  readonly scrolls?: boolean;
  /** False where a badge beside it already gives the verdict. */
  readonly hasHead?: boolean;
  /** With it, the results are explained and lead to the editor. */
  readonly runner?: Runner | undefined;
  /** Given while the program is not submitted. */
  readonly onSubmit?: (() => void) | undefined;
}

export function Results({ state, scrolls = true, hasHead = true, runner, onSubmit }: ResultsProps) {
  const words = t().run;
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (state.type !== "done" || !scrolls) return;
    const failed = element.current?.querySelector(".run.failed");
    (failed ?? element.current)?.scrollIntoView({ block: "nearest" });
    // In a low window, the input and the verdict's explanation leave no room for what went wrong.
    failed?.querySelector(".difference .differs")?.scrollIntoView({ block: "nearest" });
  }, [state]);
  useEffect(() => {
    const known = marks.peek();
    if (state.type !== "done" || known.files !== runner?.files || known.compiler.length > 0) return;
    const compiler = compilerMarks(state.compileLog, known.files, state.verdict === "CE");
    if (compiler.length > 0) marks.value = { ...known, compiler };
  }, [state]);
  if (state.type === "idle") return null;
  if (state.type === "failed") return <p class="message tone-bad">{state.reason}</p>;
  const compileLog = state.type === "done" ? state.compileLog : "";
  const hasPassed =
    state.type === "done" && state.runs.length > 0 && state.runs.every(({ verdict }) => verdict === "AC");
  return (
    <div class="results" ref={element}>
      {hasHead && (
        <p class="results-head" role="status">
          {headOf(state)}
        </p>
      )}
      {hasPassed && onSubmit !== undefined && (
        <p class="message tone-pending">
          <span>{workTexts().notSubmitted}</span>
          <button type="button" class="button compact" onClick={onSubmit}>
            {workTexts().submitNow}
          </button>
        </p>
      )}
      {state.type === "done" && state.verdict === "JE" ? (
        <p class="remark">{isMachineFailure(compileLog) ? words.busy : compileLog.replace(/^judge error: /, "")}</p>
      ) : (
        compileLog !== "" && <Output title={words.compiler} text={compileLog} files={runner?.files} />
      )}
      {state.type === "done" && <SandboxNote files={runner?.files ?? []} />}
      {state.runs.map((run, index) => (
        <Run key={index} run={run} runner={runner} />
      ))}
    </div>
  );
}

/** The evaluator's guards of time and memory have stopped the run. */
function isMachineFailure(log: string): boolean {
  return log.endsWith(", so the program was stopped");
}

function headOf(state: Exclude<RunState, { readonly type: "idle" | "failed" }>) {
  const words = t().run;
  if (state.type === "stopped") return words.stopped;
  if (state.type === "running") {
    const { progress } = state;
    const phase = progress?.phase ?? "waiting";
    return (
      <span class="verdict tone-pending">
        <span class="spinner" />
        {phase === "running" ? words.running((progress?.done ?? 0) + 1, progress?.total ?? 1) : words[phase]}
      </span>
    );
  }
  const wrong = state.runs.filter(({ verdict }) => verdict !== "AC").length;
  // Without a run, `AC` only means that the code compiled.
  if (state.runs.length === 0 && state.verdict === "AC")
    return <span class="message tone-slow">{words.nothingRan}</span>;
  if (state.verdict === "CE" || state.runs.length === 0) return <VerdictBadge verdict={state.verdict} />;
  if (state.runs.every(({ sample }) => sample === null))
    return wrong === 0 ? words.ran : words.someTestsWrong(wrong, state.runs.length);
  return wrong === 0 ? words.allRight : words.someWrong(wrong, state.runs.length);
}

export function Run({
  run,
  runner,
  title,
}: { readonly run: TestRun; readonly title?: string } & Pick<ResultsProps, "runner">) {
  const first = runner?.explained.value;
  const explained =
    first?.run === run ? { ...first, marksEditor: true } : run.explanation && { explanation: run.explanation };
  const words = t().run;
  const isOwn = run.sample === null;
  return (
    <details
      class={run.verdict === "AC" ? "run" : "run failed"}
      open={isOwn || run.verdict !== "AC" || Boolean(run.call?.printed)}
    >
      <summary>
        <strong>
          {title ?? (run.sample === null ? words.test(run.custom ?? 1) : t().problems.sample(run.sample))}
        </strong>
        {/* Only a submission is accepted. A pupil who reads that word here thinks that the work is done. */}
        {run.verdict === "AC" ? (
          <span class="verdict tone-quiet">{isOwn && run.expected === null ? words.ran : workTexts().passed}</span>
        ) : (
          <VerdictBadge verdict={run.verdict} />
        )}
        <span class="muted small">
          {milliseconds(run.virtualMs)} · {bytes(run.memoryBytes)}
          {run.valueMicros !== undefined && ` · ${t().submissions.value(points(run.valueMicros))}`}
          {run.exitCode !== null && run.exitCode !== 0 && ` · ${words.exitCode(run.exitCode)}`}
        </span>
      </summary>
      <RunSections
        run={run}
        files={runner?.files}
        cause={explained && <Explained {...explained} files={runner?.files} />}
      />
    </details>
  );
}

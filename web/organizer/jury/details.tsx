/** One submission for the jury: its tests, with the first failed one open, and its source. */
import { useEffect, useMemo, useState } from "preact/hooks";
import { call, type ReplyOf, type RequestOf } from "../../node.ts";
import { Icon } from "../../parts/icon.tsx";
import { bytes, milliseconds } from "../../parts/quantity.ts";
import { Table } from "../../parts/table.tsx";
import { VerdictBadge } from "../../parts/verdict.tsx";
import { Turns } from "../../problem/samples.tsx";
import { resource } from "../../resource.ts";
import { go } from "../../router.ts";
import { Difference } from "../../run/difference.tsx";
import { Output } from "../../run/results.tsx";
import { labelOf } from "../../state/contest.ts";
import { SubmissionBadge } from "../../submissions/badge.tsx";
import { Source } from "../../submissions/source.tsx";
import { t } from "../../texts/index.ts";
import { ActionButton } from "../action-button.tsx";
import { order } from "../commands.ts";
import { words } from "./texts.ts";

type Submission = ReplyOf<"jury-submission">["submission"];

export function Details({ id, base }: { readonly id: string; readonly base: string }) {
  const reply = useMemo(() => resource("jury-submission", { submission: id }), [id]);
  const { submission, previous = null, files = [] } = reply.value ?? {};
  // The source reaches this node a moment after the submission, and no event announces it.
  const isWaiting = submission !== undefined && files.length === 0;
  useEffect(() => {
    const timer = isWaiting ? setInterval(() => void reply.reload(), 1_000) : undefined;
    return () => clearInterval(timer);
  }, [isWaiting, reply]);
  return (
    <div class="sheet jury">
      <a class="button plain compact back" href={`/${base}`}>
        <Icon name="back" />
        {t().submissions.all}
      </a>
      {reply.fault !== null && <p class="message tone-bad">{reply.fault}</p>}
      {submission !== undefined && (
        <>
          <div class="sheet-head">
            <h1>
              {submission.displayName} · {labelOf(submission.problem)}
            </h1>
            <SubmissionBadge submission={submission} />
            <ActionButton
              disabled={submission.phase !== "settled" || submission.rejudging}
              onAction={async () => await rejudge(submission)}
            >
              {words().rejudge}
            </ActionButton>
          </div>
          {files.length > 0 && <Tests submission={submission} />}
          <Source key={files.length} submission={submission} others={previous === null ? [] : [previous]} />
        </>
      )}
    </div>
  );
}

async function rejudge({ submission }: Submission): Promise<unknown> {
  const result = await order({
    type: "rejudge",
    selection: { submission, problem: null, language: null, verdict: null },
    reason: "",
  });
  go("/rejudging");
  return result;
}

/** Runs the program once, and stops it when the view closes. A string is the node's error message. */
function useRun<Name extends "jury-tests" | "jury-test">(
  name: Name,
  request: RequestOf<Name>,
): ReplyOf<Name> | string | null {
  const [result, setResult] = useState<ReplyOf<Name> | string | null>(null);
  useEffect(() => {
    const closed = new AbortController();
    call(name, request as never, closed.signal).then(
      (reply) => setResult(() => reply),
      (error: Error) => closed.signal.aborted || setResult(error.message),
    );
    return () => closed.abort();
  }, []);
  return result;
}

function Tests({ submission }: { readonly submission: Submission }) {
  const rerun = useRun("jury-tests", { submission: submission.submission });
  const [chosen, setChosen] = useState<string | null>(null);
  if (rerun === null || typeof rerun === "string")
    return (
      <p class="muted" role="status">
        {rerun ?? words().running}
      </p>
    );
  const open = chosen ?? rerun.tests.find(({ verdict }) => verdict !== "AC")?.test;
  const { columns } = t().submissions;
  return (
    <section class="results">
      {submission.verdict !== null && submission.verdict !== rerun.verdict && (
        <p class="message tone-slow">{words().differs}</p>
      )}
      {rerun.compileLog !== "" && <Output title={words().compiler} text={rerun.compileLog} />}
      {open !== undefined && <Test key={open} submission={submission.submission} test={open} />}
      <h2>{words().tests}</h2>
      <div class="card">
        <Table
          caption={words().tests}
          columns={[
            { label: words().test },
            { label: columns.verdict },
            { label: columns.cost, isNumber: true },
            { label: columns.memory, isNumber: true },
          ]}
        >
          {rerun.tests.map(({ test, verdict, virtualMs, memoryBytes }) => (
            <tr key={test}>
              <td>
                <button
                  type="button"
                  class="button plain compact"
                  aria-pressed={test === open}
                  onClick={() => setChosen(test)}
                >
                  {test}
                </button>
              </td>
              <td>
                <VerdictBadge verdict={verdict} />
              </td>
              <td class="number">{milliseconds(virtualMs)}</td>
              <td class="number">{bytes(memoryBytes)}</td>
            </tr>
          ))}
        </Table>
      </div>
    </section>
  );
}

function Test(request: RequestOf<"jury-test">) {
  const reply = useRun("jury-test", { submission: request.submission, test: request.test });
  if (reply === null || typeof reply === "string")
    return (
      <p class="muted" role="status">
        {reply ?? words().running}
      </p>
    );
  const { test, verdict, input, output, expected, turns, checkerMessage, errors, truncated } = reply.detail;
  return (
    <>
      <h2>
        {words().test} {test}
      </h2>
      <Output title={words().input} text={input} />
      {turns !== null ? (
        <Turns turns={turns} />
      ) : verdict === "AC" ? (
        <Output title={words().output} text={output} />
      ) : (
        <Difference title={words().output} mine={output} expected={expected} />
      )}
      {checkerMessage !== "" && <Output title={words().checker} text={checkerMessage} />}
      {errors !== "" && <Output title={t().run.errors} text={errors} />}
      {truncated && <p class="muted small">{words().truncated}</p>}
    </>
  );
}

/** One test of a submission: its input, and the program's output beside the expected answer. */
import type { SubmissionView } from "../../sessions/index.ts";
import type { ReplyOf } from "../node.ts";
import { checkerText } from "../run/checker-text.ts";
import { practiceTexts } from "../texts/en/practice.ts";
import { Turns } from "../problem/samples.tsx";
import { useResource } from "../use-resource.ts";
import { Difference } from "../run/difference.tsx";
import { ExplainedTest } from "../run/explained.tsx";
import { CallLine, CallOutput, Output } from "../run/results.tsx";
import { t } from "../texts/index.ts";
import { describeCall } from "../../protocol/model/functions/call-report.ts";

interface TestDetailProps {
  readonly submission: SubmissionView["submission"];
  readonly test: string;
}

export function TestDetail({ submission, test }: TestDetailProps) {
  const reply = useResource("test-detail", { submission, test });
  const detail = reply.value?.detail;
  if (reply.fault !== null) return <p class="muted">{reply.fault}</p>;
  if (detail === undefined) return <p class="muted">{practiceTexts().loadingTest}</p>;
  return (
    <>
      <ExplainedTest operation="test-detail" submission={submission} detail={detail} />
      <TestView detail={detail} />
    </>
  );
}

export function TestView({ detail }: Pick<ReplyOf<"test-detail">, "detail">) {
  const { call } = detail;
  const isRepeated = call !== undefined && detail.checkerMessage === describeCall(call);
  return (
    <div class="results test-detail">
      {call && <CallLine call={call} />}
      <Output title={call ? t().problems.arguments : practiceTexts().input} text={detail.input} />
      {call ? (
        <CallOutput call={call} result={detail.output} />
      ) : detail.turns !== null ? (
        <Turns turns={detail.turns} />
      ) : detail.verdict === "AC" ? (
        <Output title={t().run.output} text={detail.output} />
      ) : (
        <Difference mine={detail.output} expected={detail.expected} />
      )}
      {detail.checkerMessage !== "" && !isRepeated && (detail.explanation === undefined || detail.verdict === "WA") && (
        <Output title={practiceTexts().checker} text={checkerText(detail, detail.checkerMessage)} />
      )}
      {detail.errors !== "" && <Output title={t().run.errors} text={detail.errors} />}
      {detail.truncated && <p class="muted small">{practiceTexts().truncated}</p>}
    </div>
  );
}

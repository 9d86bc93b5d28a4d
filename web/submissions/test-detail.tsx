/** One test of a submission: its input, and the program's output beside the expected answer. */
import type { SubmissionView } from "../../sessions/index.ts";
import type { ReplyOf } from "../node.ts";
import { practiceTexts } from "../texts/en/practice.ts";
import { useResource } from "../use-resource.ts";
import { ExplainedTest } from "../run/explained.tsx";
import { RunSections } from "../run/sections.tsx";
import { runOfDetail } from "../../protocol/model/run-description.ts";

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
  return (
    <div class="results test-detail">
      <RunSections run={runOfDetail(detail)} cutText={practiceTexts().truncated} />
    </div>
  );
}

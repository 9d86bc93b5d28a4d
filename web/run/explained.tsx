/** Explanations, whose view is loaded when the first run fails. */
import { useEffect, useState } from "preact/hooks";
import { logFailure } from "../../system/errors/index.ts";
import { call, type ReplyOf, type RequestOf } from "../node.ts";
import { lazy } from "../parts/lazy.tsx";
import type { ExplanationProps } from "./explanation.tsx";

export const Explained = lazy<ExplanationProps>(async () => (await import("./explanation.tsx")).ExplanationView);

interface TestProps {
  readonly operation: "test-detail" | "jury-test";
  readonly submission: RequestOf<"test-detail">["submission"];
  readonly detail: ReplyOf<"test-detail">["detail"];
}

/** Explains a submission's failed test, for the jury and in upsolving. The test's own result does not wait for it. */
export function ExplainedTest({ operation, submission, detail }: TestProps) {
  const { test, verdict } = detail;
  const [found, setFound] = useState<ExplanationProps>();
  useEffect(() => {
    setFound(undefined);
    if (verdict === "AC") return;
    const closed = new AbortController();
    call(operation, { submission, test, explain: true }, closed.signal).then(
      (reply) => setFound({ explanation: reply.detail.explanation }),
      (error: unknown) => {
        logFailure("explain a failed test")(error);
        if (!closed.signal.aborted) setFound({ explanation: detail.explanation, search: "failed" });
      },
    );
    return () => closed.abort();
  }, [operation, submission, test, verdict]);
  return verdict === "AC" ? null : (
    <Explained {...(found ?? { explanation: detail.explanation, search: "searching" })} />
  );
}

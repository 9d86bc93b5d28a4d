/** Says that the jury has overridden a result, and why. */
import type { SubmissionView } from "../../sessions/index.ts";
import { describeResult } from "../state/results.ts";
import { humanLanguage } from "../texts/index.ts";

const WORDS = {
  en: (before: string) => `The jury changed this result. The judges had found: ${before}. Reason:`,
  es: (before: string) => `El jurado cambió este resultado. La evaluación había dado: ${before}. Motivo:`,
};

export function OverrideNote({ submission: { problem, override } }: { readonly submission: SubmissionView }) {
  if (override === undefined) return null;
  const before = describeResult({ problem, ...override.judged }).text;
  return (
    <p class="message tone-pending override-note">
      <span>
        {WORDS[humanLanguage.value](before)} <strong>{override.reason}</strong>
      </span>
    </p>
  );
}

/** How strictly the output is compared, with warnings if a wrong program would pass. */
import { hasLayout, weaknessesOf } from "../../../../protocol/model/weak-tests.ts";
import { editorTexts } from "../../../texts/en/organizer/editor.ts";
import { edit, type Form, isBlank, isUsed } from "./form.ts";

export function ComparisonWarnings({ form }: { readonly form: Form }) {
  const text = editorTexts();
  const { isCaseSensitive, comparesLines, tolerance } = form;
  const tests = form.tests.filter(isUsed).map(({ isSample, input, answer }) => ({
    isSample,
    input: input.text,
    answer: isBlank(answer) ? null : answer.type === "deferred" && answer.isEmpty ? "" : answer.text,
    isCaseSensitive,
    comparesLines,
    tolerance,
  }));
  const found = weaknessesOf(tests);
  return (
    <>
      {found.has("empty-passes") && <p class="message tone-slow">{text.emptyPasses}</p>}
      {found.has("echo-passes") && <p class="message tone-slow">{text.echoPasses}</p>}
      {found.has("case-ignored") && (
        <Suggestion reason={text.caseIgnored} label={text.compareCase} change={{ isCaseSensitive: true }} />
      )}
      {!comparesLines && tests.some(({ answer }) => hasLayout(answer ?? "")) && (
        <Suggestion reason={text.layoutIgnored} label={text.compareLines} change={{ comparesLines: true }} />
      )}
    </>
  );
}

interface SuggestionProps {
  readonly reason: string;
  readonly label: string;
  readonly change: Partial<Form>;
}

function Suggestion({ reason, label, change }: SuggestionProps) {
  return (
    <p class="message tone-slow">
      <span>{reason}</span>
      <button type="button" class="button compact" onClick={() => edit(() => change)}>
        {label}
      </button>
    </p>
  );
}

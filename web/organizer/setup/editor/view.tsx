/** Writes a problem in the page and saves it as an ordinary package. */
import { USUAL_TOLERANCE } from "../../../../protocol/model/tolerance.ts";
import { useEffect, useLayoutEffect } from "preact/hooks";
import { t } from "../../../texts/index.ts";
import { ActionButton } from "../../action-button.tsx";
import { attempt } from "../state.ts";
import { editorTexts } from "../../../texts/en/organizer/editor.ts";
import { edit, type Form, form as openForm, isWritten, save } from "./form.ts";
import { CheckerChoice, CheckerEditor } from "./checker.tsx";
import { Folded } from "./folded.tsx";
import { SolutionRuns } from "./invocations.tsx";
import { OtherSolutions } from "./other-solutions.tsx";
import { isWorking, useWork } from "./work.tsx";
import { GeneratorEditor } from "./generator.tsx";
import { Limits } from "./limits.tsx";
import { ProgramEditor } from "./solution.tsx";
import { StatementEditor } from "./statement.tsx";
import { TestsEditor } from "./tests.tsx";
import { ComparisonWarnings } from "./comparison.tsx";
import { FunctionComparison, KindChoice, returnsFloats } from "./function.tsx";
import { forgetUnsaved, isKept, keepSoon } from "./unsaved.ts";
import { askBeforeClosing } from "../../../before-closing.ts";
import { ErrorMessage } from "../../parts.tsx";

/** An answer with several decimals, or a whole number as Python prints it. */
const DECIMAL = /(?:^|\s)-?\d+\.(?:\d{4,}|0)(?:\s|$)/;

function close(): void {
  openForm.value = null;
  forgetUnsaved();
  scrollTo(0, 0);
}

export function ProblemEditor({ form }: { readonly form: Form }) {
  const text = editorTexts();
  const { isBusy, error, setError, start } = useWork();
  useEffect(() => scrollTo(0, 0), []);
  useEffect(() => askBeforeClosing(() => form.isChanged && !isKept()), [form.isChanged]);
  useLayoutEffect(keepSoon, [form]);
  const submit = async (): Promise<void> => {
    const refused = await attempt(async () => await save(form));
    if (refused === null) close();
    else setError(refused);
  };
  return (
    <form
      class="sheet wide setup setup-editor"
      onSubmit={(event) => {
        event.preventDefault();
        void start(submit);
      }}
    >
      <h1>{form.problem === null ? text.write : text.edit}</h1>
      <KindChoice form={form} />
      <StatementEditor form={form} />
      <ProgramEditor form={form} kind="solution" />
      <GeneratorEditor form={form} />
      <TestsEditor form={form} />
      <Judging form={form} />
      {form.hasChecker && <CheckerEditor form={form} />}
      <div>
        <OtherSolutions form={form} />
        <Folded title={text.validator.solution} isUsed={isWritten(form.validator)}>
          <ProgramEditor form={form} kind="validator" />
        </Folded>
        <Folded title={text.starter.solution} isUsed={isWritten(form.starter)}>
          <ProgramEditor form={form} kind="starter" />
        </Folded>
        <Folded title={text.editorial} isUsed={form.editorial !== ""}>
          <Editorial form={form} />
        </Folded>
      </div>
      <SolutionRuns form={form} />
      <ErrorMessage text={error} />
      <div class="setup-buttons">
        <button type="submit" class="button primary" disabled={isWorking.value && !isBusy} aria-busy={isBusy}>
          {isBusy && <span class="spinner" />}
          {text.save}
        </button>
        <ActionButton
          {...(form.isChanged ? { confirm: { title: text.discard, text: text.discardMore, yes: text.discard } } : {})}
          onAction={async () => close()}
        >
          {t().common.cancel}
        </ActionButton>
      </div>
    </form>
  );
}

function Editorial({ form }: { readonly form: Form }) {
  const text = editorTexts();
  return (
    <section class="card padded setup-section">
      <h2>{text.editorial}</h2>
      <p class="muted">{text.editorialMore}</p>
      <textarea
        class="input"
        aria-label={text.editorial}
        rows={8}
        value={form.editorial}
        onInput={({ currentTarget: { value } }) => edit(() => ({ editorial: value }))}
      />
    </section>
  );
}

function Judging({ form }: { readonly form: Form }) {
  const text = editorTexts();
  const { hasChecker, comparesLines, signature } = form;
  const hasTolerance = !hasChecker && (signature === null || returnsFloats(form));
  const comparison =
    signature !== null ? text.function.judgingMore : comparesLines ? text.judgingLines : text.judgingMore;
  return (
    <section class="card padded setup-section">
      <h2>{text.judging}</h2>
      <p class="muted">{hasChecker ? text.checker.judgingMore : comparison}</p>
      <Limits values={form} hasChecker={!hasTolerance} onChange={(changed) => edit(() => changed)} />
      {!hasChecker && (signature === null ? <Comparison form={form} /> : <FunctionComparison form={form} />)}
      <CheckerChoice form={form} />
    </section>
  );
}

function Comparison({ form }: { readonly form: Form }) {
  const text = editorTexts();
  const { tolerance, isCaseSensitive, comparesLines, tests } = form;
  return (
    <>
      <ComparisonWarnings form={form} />
      {tolerance === null && tests.some(({ answer }) => DECIMAL.test(answer.text ?? "")) && (
        <p class="message tone-slow">
          <span>{text.decimals}</span>
          <button type="button" class="button compact" onClick={() => edit(() => ({ tolerance: USUAL_TOLERANCE }))}>
            {text.allowTolerance}
          </button>
        </p>
      )}
      <label class="setup-inline">
        <input
          type="checkbox"
          checked={isCaseSensitive}
          onChange={({ currentTarget: { checked } }) => edit(() => ({ isCaseSensitive: checked }))}
        />
        {text.caseSensitive}
      </label>
      <label class="setup-inline">
        <input
          type="checkbox"
          checked={comparesLines}
          onChange={({ currentTarget: { checked } }) => edit(() => ({ comparesLines: checked }))}
        />
        {text.compareLines}
      </label>
    </>
  );
}

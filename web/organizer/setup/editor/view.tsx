/** Writes a problem in the page and saves it as an ordinary package. */
import { USUAL_TOLERANCE } from "../../../../protocol/model/tolerance.ts";
import { useEffect, useLayoutEffect, useState } from "preact/hooks";
import { t } from "../../../texts/index.ts";
import { ActionButton } from "../../action-button.tsx";
import { attempt } from "../state.ts";
import { editorTexts } from "../../../texts/en/organizer/editor.ts";
import { edit, type Form, form as openForm, save } from "./form.ts";
import { GeneratorEditor } from "./generator.tsx";
import { Limits } from "./limits.tsx";
import { ProgramEditor } from "./solution.tsx";
import { StatementEditor } from "./statement.tsx";
import { TestsEditor } from "./tests.tsx";
import { ComparisonWarnings } from "./comparison.tsx";
import { FunctionJudging, KindChoice } from "./function.tsx";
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
  const [error, setError] = useState("");
  const [isBusy, setBusy] = useState(false);
  const [hasStarter, setHasStarter] = useState(form.starter.source !== "");
  useEffect(() => scrollTo(0, 0), []);
  useEffect(() => askBeforeClosing(() => form.isChanged && !isKept()), [form.isChanged]);
  useLayoutEffect(keepSoon, [form]);
  const submit = async (): Promise<void> => {
    if (isBusy) return;
    setBusy(true);
    setError("");
    const refused = await attempt(async () => await save(form));
    setBusy(false);
    if (refused === null) close();
    else setError(refused);
  };
  return (
    <form
      class="sheet wide setup setup-editor"
      onSubmit={(event) => {
        event.preventDefault();
        void submit();
      }}
    >
      <h1>{form.problem === null ? text.write : text.edit}</h1>
      <KindChoice form={form} />
      <StatementEditor form={form} />
      <ProgramEditor form={form} kind="solution" />
      <GeneratorEditor form={form} />
      <TestsEditor form={form} />
      {form.signature === null ? <Judging form={form} /> : <FunctionJudging form={form} />}
      <details open={hasStarter} onToggle={(event) => setHasStarter(event.currentTarget.open)} class="class-folded">
        <summary>{text.starter.solution}</summary>
        {hasStarter && <ProgramEditor form={form} kind="starter" />}
      </details>
      <ErrorMessage text={error} />
      <div class="setup-buttons">
        <button type="submit" class="button primary" aria-busy={isBusy}>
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

function Judging({ form }: { readonly form: Form }) {
  const text = editorTexts();
  const { tolerance, isCaseSensitive, comparesLines, tests } = form;
  return (
    <section class="card padded setup-section">
      <h2>{text.judging}</h2>
      <p class="muted">{comparesLines ? text.judgingLines : text.judgingMore}</p>
      <ComparisonWarnings form={form} />
      {tolerance === null && tests.some(({ answer }) => DECIMAL.test(answer.text ?? "")) && (
        <p class="message tone-slow">
          <span>{text.decimals}</span>
          <button type="button" class="button compact" onClick={() => edit(() => ({ tolerance: USUAL_TOLERANCE }))}>
            {text.allowTolerance}
          </button>
        </p>
      )}
      <Limits values={form} onChange={(changed) => edit(() => changed)} />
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
    </section>
  );
}

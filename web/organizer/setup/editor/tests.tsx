/** The problem's tests: typed, pasted or dropped, with answers that the model solution can generate. */
import { useState } from "preact/hooks";
import { Icon } from "../../../parts/icon.tsx";
import { bytes } from "../../../parts/quantity.ts";
import { t } from "../../../texts/index.ts";
import { DropZone } from "../drop-zone.tsx";
import { editorTexts } from "../../../texts/en/organizer/editor.ts";
import type { Dropped } from "../upload.ts";
import {
  type Data,
  edit,
  type Form,
  generateAnswers,
  isBlank,
  isUsed,
  usedTests,
  newRow,
  rowsOf,
  type TestRow,
  TESTS_MAX,
  withCurrentInputs,
  withoutGenerated,
} from "./form.ts";
import { formatParameters, formatType, type Signature } from "../../../../protocol/model/functions/signature.ts";
import { mistakeInArguments, mistakeInResult } from "../../../../protocol/model/functions/test-mistakes.ts";
import { signatureOf } from "./function.tsx";
import { useWork, WorkButton } from "./work.tsx";
import { messageOf } from "../../../error-text.ts";
import { ErrorMessage } from "../../parts.tsx";

const UNUSED_LISTED_MAX = 5;
const ROWS = { min: 2, max: 8 };

export function TestsEditor({ form }: { readonly form: Form }) {
  const text = editorTexts();
  const work = useWork();
  const { error, setError } = work;
  const [note, setNote] = useState("");
  const used = usedTests(form);
  const signature = signatureOf(form);
  const unanswered = used.filter(({ answer }) => isBlank(answer));
  const obstacle = form.solution.source.trim() === "" ? text.needsSolution : used.length === 0 ? text.needsTests : null;
  const generate = async (): Promise<void> => {
    const current = await withCurrentInputs(form);
    const rows = usedTests(current);
    await generateAnswers(current, unanswered.length > 0 ? rows.filter(({ answer }) => isBlank(answer)) : rows);
  };
  const add = async (dropped: Promise<readonly Dropped[]>): Promise<void> => {
    const { rows, unused } = await rowsOf(await dropped);
    const isTooMany = used.length + rows.length > TESTS_MAX;
    setError(isTooMany ? text.tooMany(TESTS_MAX) : "");
    setNote(unused.length === 0 ? "" : text.unused(unused.length, unused.slice(0, UNUSED_LISTED_MAX).join(", ")));
    if (!isTooMany && rows.length > 0) edit(({ tests }) => ({ tests: [...tests.filter(isUsed), ...rows] }));
  };
  return (
    <section class="card padded setup-section">
      <h2>{text.tests}</h2>
      <p class="muted">
        {text.testsMore}
        {form.signature !== null && ` ${text.function.testsMore}`}
      </p>
      <Subtasks subtasks={form.subtasks} />
      <ol class="setup-tests">
        {form.tests.map((row, at) => (
          <Test key={row.key} row={row} number={at + 1} subtasks={form.subtasks.length} signature={signature} />
        ))}
      </ol>
      <div class="setup-buttons">
        <button
          type="button"
          class="button"
          onClick={() =>
            form.tests.length < TESTS_MAX
              ? edit(({ tests }) => ({ tests: [...tests, { ...newRow(false), subtask: tests.at(-1)?.subtask ?? 0 }] }))
              : setError(text.tooMany(TESTS_MAX))
          }
        >
          <Icon name="plus" />
          {text.addTest}
        </button>
        <WorkButton work={work} disabled={obstacle !== null} task={generate}>
          {unanswered.length === 0 && used.length > 0 ? text.regenerate : text.generate}
        </WorkButton>
        {obstacle !== null && <small class="muted">{obstacle}</small>}
      </div>
      <ErrorMessage text={error} />
      <DropZone
        title={text.drop}
        more={text.dropMore}
        choose={text.chooseFiles}
        onFiles={(dropped) => void add(dropped).catch((failure: unknown) => setError(messageOf(failure)))}
      />
      {note !== "" && (
        <p class="message tone-slow" role="status">
          {note}
        </p>
      )}
    </section>
  );
}

function Subtasks({ subtasks }: Pick<Form, "subtasks">) {
  const text = editorTexts();
  const removeLast = (): void =>
    edit(({ tests }) => ({
      subtasks: subtasks.slice(0, -1),
      tests: tests.map((row) => ({ ...row, subtask: Math.max(0, Math.min(row.subtask, subtasks.length - 2)) })),
    }));
  return (
    <div class="setup-buttons">
      {subtasks.map((points, index) => (
        <label key={index} class="field setup-points">
          {text.subtaskPoints(index + 1)}
          <input
            class="input compact"
            type="number"
            required
            min={1}
            value={points || ""}
            onInput={({ currentTarget: { value } }) => edit(() => ({ subtasks: subtasks.with(index, Number(value)) }))}
          />
        </label>
      ))}
      <button
        type="button"
        class="button compact"
        onClick={() => edit(() => ({ subtasks: subtasks.length === 0 ? [50, 50] : [...subtasks, 0] }))}
      >
        {subtasks.length === 0 ? text.useSubtasks : text.addSubtask}
      </button>
      {subtasks.length > 0 && (
        <>
          <button type="button" class="button plain compact" onClick={removeLast}>
            {text.removeSubtask}
          </button>
          <small class="muted">{text.subtasksMore}</small>
        </>
      )}
    </div>
  );
}

function Test({
  row,
  number,
  subtasks,
  signature,
}: {
  readonly signature: Signature | undefined;
  readonly row: TestRow;
  readonly number: number;
  readonly subtasks: number;
}) {
  const text = editorTexts();
  const title = text.test(number);
  const change = (changed: TestRow): void =>
    edit(({ tests }) => ({ tests: tests.map((each) => (each.key === row.key ? changed : each)) }));
  return (
    <li>
      <div class="setup-test-head">
        <strong>{title}</strong>
        <label class="setup-inline">
          <input
            type="checkbox"
            aria-label={`${title}: ${text.sample}`}
            checked={row.isSample}
            onChange={(event) => change({ ...row, isSample: event.currentTarget.checked })}
          />
          {text.sample}
        </label>
        {subtasks > 0 && !row.isSample && (
          <select
            class="input compact"
            aria-label={text.subtaskOf(number)}
            value={row.subtask}
            onChange={(event) => change({ ...row, subtask: Number(event.currentTarget.value) })}
          >
            {Array.from({ length: subtasks }, (_, index) => (
              <option key={index} value={index}>
                {t().submissions.subtask(index + 1)}
              </option>
            ))}
          </select>
        )}
      </div>
      <Field
        name={signature ? t().problems.arguments : text.input}
        placeholder={signature && formatParameters(signature)}
        mistakeIn={(typed) => signature && mistakeInArguments(typed, signature)}
        title={title}
        data={row.input}
        onChange={(input) => change({ ...withoutGenerated(row), input, generation: undefined })}
      />
      <Field
        name={signature ? t().problems.result : text.answer}
        placeholder={signature && formatType(signature.result)}
        mistakeIn={(typed) => signature && mistakeInResult(typed, signature)}
        title={title}
        data={row.answer}
        onChange={(answer) => change({ ...row, answer })}
      />
      <button
        type="button"
        class="button plain icon compact"
        aria-label={text.remove(number)}
        title={text.remove(number)}
        onClick={() => edit(({ tests }) => ({ tests: tests.filter(({ key }) => key !== row.key) }))}
      >
        <Icon name="close" />
      </button>
      {row.generation !== undefined && (
        <label class="setup-inline setup-arguments small">
          {text.generator.arguments}
          <input
            class="input compact"
            aria-label={`${title}: ${text.generator.arguments}`}
            spellcheck={false}
            maxLength={1000}
            // Enter would save the whole problem.
            onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
            value={row.generation.line}
            onInput={({ currentTarget: { value } }) => change({ ...row, generation: { line: value, isStale: true } })}
          />
          {row.generation.isStale && <span class="muted">{text.generator.stale}</span>}
        </label>
      )}
    </li>
  );
}

interface FieldProps {
  readonly name: string;
  readonly title: string;
  readonly data: Data;
  readonly placeholder: string | undefined;
  readonly mistakeIn: (typed: string) => string | undefined;
  readonly onChange: (data: Data) => void;
}

function Field({ name, title, data, placeholder = name, mistakeIn, onChange }: FieldProps) {
  const text = editorTexts();
  if (data.text === null) {
    const size = data.type === "dropped" ? data.file.size : data.type === "stored" ? data.bytes : null;
    return <p class="muted small setup-large">{size === null ? text.deferred : text.large(name, bytes(size))}</p>;
  }
  const mistake = data.text === "" ? undefined : mistakeIn(data.text);
  return (
    <div>
      <small class="muted setup-column" aria-hidden="true">
        {name}
      </small>
      <textarea
        class="input"
        aria-label={`${title}: ${name}`}
        placeholder={placeholder}
        aria-invalid={mistake !== undefined}
        spellcheck={false}
        wrap="off"
        rows={Math.max(ROWS.min, data.text.split("\n", ROWS.max).length)}
        value={data.text}
        onInput={(event) => onChange({ type: "typed", text: event.currentTarget.value })}
      />
      {mistake !== undefined && <small class="setup-mistake">{mistake}</small>}
    </div>
  );
}

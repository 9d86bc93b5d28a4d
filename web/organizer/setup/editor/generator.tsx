/** The generator, and the arguments for which it adds tests. */
import { useState } from "preact/hooks";
import { editorTexts } from "../../../texts/en/organizer/editor.ts";
import { Folded } from "./folded.tsx";
import {
  edit,
  type Form,
  generateTest,
  isWritten,
  regenerating,
  TESTS_MAX,
  withCurrentInputs,
  withStaleInput,
} from "./form.ts";
import { ProgramEditor } from "./solution.tsx";
import { useWork, WorkButton } from "./work.tsx";
import { ErrorMessage } from "../../parts.tsx";

export function GeneratorEditor({ form }: { readonly form: Form }) {
  const text = editorTexts().generator;
  const [typed, setTyped] = useState("");
  const [status, setStatus] = useState("");
  const [adding, renewing] = [useWork(), useWork()];
  const lines = typed.split("\n").filter((line) => line.trim() !== "");
  const generatedCount = form.tests.filter(({ generation }) => generation !== undefined).length;
  const add = async (): Promise<void> => {
    renewing.setError("");
    if (form.tests.length + lines.length > TESTS_MAX) return adding.setError(editorTexts().tooMany(TESTS_MAX));
    setStatus("");
    // A line leaves the list when its test is there, so that a second try adds no test twice.
    for (const [index, line] of lines.entries()) {
      await generateTest(form.generator, line);
      setTyped(lines.slice(index + 1).join("\n"));
      setStatus(text.added(index + 1));
    }
  };
  const renew = async (): Promise<void> => {
    adding.setError("");
    setStatus("");
    edit(({ tests }) => ({ tests: tests.map(withStaleInput) }));
    await withCurrentInputs(form);
    setStatus(text.renewed(generatedCount));
  };
  return (
    <Folded title={text.solution} isUsed={isWritten(form.generator)}>
      <ProgramEditor form={form} kind="generator">
        <label class="field">
          {text.lines}
          <textarea
            class="input"
            rows={4}
            spellcheck={false}
            readOnly={adding.isBusy}
            placeholder={"10 1\n1000 2\n100000 3"}
            value={typed}
            onInput={(event) => setTyped(event.currentTarget.value)}
          />
        </label>
        <div class="setup-buttons">
          <WorkButton work={adding} disabled={lines.length === 0 || !isWritten(form.generator)} task={add}>
            {text.add}
          </WorkButton>
          {generatedCount > 0 && (
            <WorkButton work={renewing} disabled={!isWritten(form.generator)} task={renew}>
              {text.renew}
            </WorkButton>
          )}
          <small class="muted" role="status">
            {regenerating.value === null ? status : text.renewing(regenerating.value)}
          </small>
        </div>
        <ErrorMessage text={adding.error || renewing.error} />
      </ProgramEditor>
    </Folded>
  );
}

/** The generator, and the arguments for which it adds tests. */
import { useState } from "preact/hooks";
import { editorTexts } from "../../../texts/en/organizer/editor.ts";
import { type Form, generateTest, TESTS_MAX } from "./form.ts";
import { ProgramEditor } from "./solution.tsx";
import { messageOf } from "../../../error-text.ts";
import { ErrorMessage } from "../../parts.tsx";

export function GeneratorEditor({ form }: { readonly form: Form }) {
  const text = editorTexts().generator;
  const [isOpen, setOpen] = useState(form.generator.source !== "");
  const [typed, setTyped] = useState("");
  const [added, setAdded] = useState(0);
  const [error, setError] = useState("");
  const [isBusy, setBusy] = useState(false);
  const lines = typed.split("\n").filter((line) => line.trim() !== "");
  const generate = async (): Promise<void> => {
    if (isBusy) return;
    if (form.tests.length + lines.length > TESTS_MAX) return setError(editorTexts().tooMany(TESTS_MAX));
    setBusy(true);
    setError("");
    setAdded(0);
    try {
      // A line leaves the list when its test is there, so that a second try adds no test twice.
      for (const [index, line] of lines.entries()) {
        await generateTest(form.generator, line);
        setTyped(lines.slice(index + 1).join("\n"));
        setAdded(index + 1);
      }
    } catch (failure) {
      setError(messageOf(failure));
    }
    setBusy(false);
  };
  return (
    <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)} class="class-folded">
      <summary>{text.solution}</summary>
      {isOpen && (
        <ProgramEditor form={form} kind="generator">
          <label class="field">
            {text.lines}
            <textarea
              class="input"
              rows={4}
              spellcheck={false}
              readOnly={isBusy}
              placeholder={"10 1\n1000 2\n100000 3"}
              value={typed}
              onInput={(event) => setTyped(event.currentTarget.value)}
            />
          </label>
          <div class="setup-buttons">
            <button
              type="button"
              class="button"
              disabled={!isBusy && (lines.length === 0 || form.generator.source.trim() === "")}
              aria-busy={isBusy}
              onClick={() => void generate()}
            >
              {isBusy && <span class="spinner" />}
              {text.add}
            </button>
            <small class="muted" role="status">
              {added > 0 && text.added(added)}
            </small>
          </div>
          <ErrorMessage text={error} />
        </ProgramEditor>
      )}
    </details>
  );
}

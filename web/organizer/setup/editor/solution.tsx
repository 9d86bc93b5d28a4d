/** The model solution, the starter code or the generator, typed or loaded from a file. */
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { LANGUAGE_NAMES, LANGUAGES } from "../../../../protocol/model/language-table.ts";
import { isLanguage, languageOfFile } from "../../../../protocol/model/language.ts";
import { CodeEditor } from "../../../editor/code-editor.ts";
import { toast } from "../../../parts/announce.tsx";
import { editorTexts } from "../../../texts/en/organizer/editor.ts";
import { edit, type Form, readUploadedText, withoutGenerated } from "./form.ts";
import { call } from "../../../node.ts";
import { toastError } from "../../../error-text.ts";

const SOURCE_BYTES_MAX = 256 * 1024;

interface ProgramEditorProps {
  readonly form: Form;
  readonly kind: "solution" | "starter" | "generator";
  /** Shown below the code. */
  readonly children?: ComponentChildren;
}

export function ProgramEditor({ form, kind, children }: ProgramEditorProps) {
  const { language, source } = form[kind];
  const text = kind === "solution" ? editorTexts() : { ...editorTexts(), ...editorTexts()[kind] };
  const change = (fields: Partial<Form["solution"]>): void =>
    edit((old) => ({
      [kind]: { ...old[kind], ...fields },
      ...(kind === "solution" && { tests: old.tests.map(withoutGenerated) }),
    }));
  const parent = useRef<HTMLDivElement>(null);
  const file = useRef<HTMLInputElement>(null);
  /** Counts loaded files, each of which replaces the editor's document. */
  const [loads, setLoads] = useState(0);
  useEffect(() => {
    if (parent.current === null) return;
    const label = text.solution;
    const onType = (typed: string): void => change({ source: typed });
    const editor = new CodeEditor({ parent: parent.current, label, onType, onRun: () => {}, onSubmit: () => {} });
    editor.show({ id: kind, text: source, language, label });
    return () => editor.close();
  }, [language, loads]);
  const load = async (chosen: File): Promise<void> => {
    const loaded = chosen.size > SOURCE_BYTES_MAX ? null : await readUploadedText(chosen);
    if (loaded === null) return toast(text.notSource(chosen.name), { tone: "bad" });
    change({ source: loaded, language: languageOfFile(chosen.name) ?? language });
    setLoads((count) => count + 1);
  };
  const insertStarter = async (): Promise<void> => {
    const reply = await call("function-starter", { problem: form.problem, signature: form.signature ?? "", language });
    if (reply.source === null) return toast(text.function.noStarter(LANGUAGE_NAMES[language]), { tone: "bad" });
    change({ source: reply.source });
    setLoads((count) => count + 1);
  };
  return (
    <section class="card padded setup-section">
      <h2>{text.solution}</h2>
      <p class="muted">{text.solutionMore}</p>
      <div class="setup-buttons">
        <select
          class="input compact"
          aria-label={text.language}
          value={language}
          onChange={({ currentTarget: { value } }) => isLanguage(value) && change({ language: value })}
        >
          {LANGUAGES.map((each) => (
            <option key={each} value={each}>
              {LANGUAGE_NAMES[each]}
            </option>
          ))}
        </select>
        <button type="button" class="button compact" onClick={() => file.current?.click()}>
          {text.load}
        </button>
        {form.signature !== null && kind !== "generator" && source.trim() === "" && (
          <button type="button" class="button compact" onClick={() => void insertStarter().catch(toastError)}>
            {text.function.insertStarter}
          </button>
        )}
        <input
          ref={file}
          type="file"
          hidden
          aria-label={text.load}
          onChange={({ currentTarget }) => {
            const [chosen] = currentTarget.files ?? [];
            currentTarget.value = "";
            if (chosen !== undefined) void load(chosen);
          }}
        />
      </div>
      <div class="setup-code" ref={parent} />
      {children}
    </section>
  );
}

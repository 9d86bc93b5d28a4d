/** One of the problem's programs, typed or loaded from a file. */
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { LANGUAGE_NAMES, LANGUAGES } from "../../../../protocol/model/language-table.ts";
import { isLanguage, type Language, languageOfFile } from "../../../../protocol/model/language.ts";
import { CodeEditor } from "../../../editor/code-editor.ts";
import { toast } from "../../../parts/announce.tsx";
import { editorTexts } from "../../../texts/en/organizer/editor.ts";
import {
  edit,
  type Form,
  isWritten,
  type Program,
  type ProgramKind,
  readUploadedText,
  withoutGenerated,
  withStaleInput,
} from "./form.ts";
import { CHECKER_TEMPLATES, type Templates, VALIDATOR_TEMPLATES } from "./templates.ts";
import { call } from "../../../node.ts";
import { toastError } from "../../../error-text.ts";

const SOURCE_BYTES_MAX = 256 * 1024;
const TEMPLATES: Partial<Record<ProgramKind, Templates>> = {
  checker: CHECKER_TEMPLATES,
  validator: VALIDATOR_TEMPLATES,
};

interface ProgramEditorProps {
  readonly form: Form;
  readonly kind: ProgramKind;
  /** Shown below the code. */
  readonly children?: ComponentChildren;
}

export function ProgramEditor({ form, kind, children }: ProgramEditorProps) {
  const text = kind === "solution" ? editorTexts() : editorTexts()[kind];
  const change = (fields: Partial<Program>): void =>
    edit((old) => ({
      [kind]: { ...old[kind], ...fields },
      ...(kind === "solution" && { tests: old.tests.map(withoutGenerated) }),
      ...(kind === "generator" && { tests: old.tests.map(withStaleInput) }),
    }));
  return (
    <section class="card padded setup-section">
      <h2>{text.solution}</h2>
      <p class="muted">{text.solutionMore}</p>
      <CodeField
        program={form[kind]}
        labels={text}
        templates={TEMPLATES[kind]}
        task={kind === "solution" || kind === "starter" ? form : undefined}
        onChange={change}
      />
      {children}
    </section>
  );
}

interface CodeFieldProps {
  readonly program: Program;
  readonly labels: Readonly<Record<"solution" | "language" | "load", string>>;
  /** With them, only their languages are offered. */
  readonly templates?: Templates | undefined;
  /** The problem that the program solves. If that has a function, the program can start from its signature. */
  readonly task?: Pick<Form, "problem" | "signature"> | undefined;
  readonly onChange: (fields: Partial<Program>) => void;
  /** Further controls, before the language. */
  readonly children?: ComponentChildren;
}

export function CodeField({ program, labels, templates, task, onChange, children }: CodeFieldProps) {
  const text = editorTexts();
  const { language, source } = program;
  const parent = useRef<HTMLDivElement>(null);
  const file = useRef<HTMLInputElement>(null);
  /** Counts the sources that did not come from typing, each of which replaces the editor's document. */
  const [loads, setLoads] = useState(0);
  useEffect(() => {
    if (parent.current === null) return;
    const label = labels.solution;
    const onType = (typed: string): void => onChange({ source: typed });
    const editor = new CodeEditor({ parent: parent.current, label, onType, onRun: () => {}, onSubmit: () => {} });
    editor.show({ id: label, text: source, language, label });
    return () => editor.close();
  }, [language, loads, labels.solution]);

  const replace = (fields: Partial<Program>): void => {
    onChange(fields);
    setLoads((count) => count + 1);
  };
  const load = async (chosen: File): Promise<void> => {
    const loaded = chosen.size > SOURCE_BYTES_MAX ? null : await readUploadedText(chosen);
    if (loaded === null) return toast(text.notSource(chosen.name), { tone: "bad" });
    replace({ source: loaded, language: languageOfFile(chosen.name) ?? language });
  };
  const insertStarter = async (problem: string | null, signature: string): Promise<void> => {
    const reply = await call("function-starter", { problem, signature, language });
    if (reply.source === null) return toast(text.function.noStarter(LANGUAGE_NAMES[language]), { tone: "bad" });
    replace({ source: reply.source });
  };
  const template = templates?.[language];
  // An untouched template is replaced by that of the other language.
  const changeLanguage = (chosen: Language): void =>
    onChange({ language: chosen, source: (source === template ? templates?.[chosen] : undefined) ?? source });
  const offered = LANGUAGES.filter((each) => templates === undefined || each in templates || each === language);
  const { problem = null, signature = null } = task ?? {};

  return (
    <>
      <div class="setup-buttons">
        {children}
        <select
          class="input compact"
          aria-label={labels.language}
          value={language}
          onChange={({ currentTarget: { value } }) => isLanguage(value) && changeLanguage(value)}
        >
          {offered.map((each) => (
            <option key={each} value={each}>
              {LANGUAGE_NAMES[each]}
            </option>
          ))}
        </select>
        <button type="button" class="button compact" onClick={() => file.current?.click()}>
          {labels.load}
        </button>
        {signature !== null && !isWritten(program) && (
          <button
            type="button"
            class="button compact"
            onClick={() => void insertStarter(problem, signature).catch(toastError)}
          >
            {text.function.insertStarter}
          </button>
        )}
        {template !== undefined && !isWritten(program) && (
          <button type="button" class="button compact" onClick={() => replace({ source: template })}>
            {text.insertTemplate}
          </button>
        )}
        <input
          ref={file}
          type="file"
          hidden
          aria-label={labels.load}
          onChange={({ currentTarget }) => {
            const [chosen] = currentTarget.files ?? [];
            currentTarget.value = "";
            if (chosen !== undefined) void load(chosen);
          }}
        />
      </div>
      <div class="setup-code" ref={parent} />
    </>
  );
}

/** One of a club's problems for practice: its statement, an editor, and the member's submissions. */
import { useEffect, useRef, useState } from "preact/hooks";
import { toHex } from "../../protocol/model/bytes.ts";
import { jsonIn } from "../../protocol/model/decoding.ts";
import type { Language } from "../../protocol/model/language.ts";
import type { PracticeAttempt, ProblemPage } from "../../src/api/views/index.ts";
import { CodeEditor } from "../editor/code-editor.ts";
import { lastLanguage, templateOf } from "../editor/drafts.ts";
import { base64Of, decodeDroppedFile, languageOf } from "../editor/files.ts";
import { TEMPLATES } from "../editor/templates.ts";
import { errorText } from "../error-text.ts";
import { call } from "../node.ts";
import { toast } from "../parts/announce.tsx";
import { bytes } from "../parts/quantity.ts";
import { Placeholder } from "../parts/lazy.tsx";
import { usePolled } from "../parts/polled.ts";
import { Table } from "../parts/table.tsx";
import { calendarTime } from "../parts/time.tsx";
import { Statement } from "../problem/statement.tsx";
import { status } from "../state/contest.ts";
import { keyBindings } from "../state/editor-settings.ts";
import { isRestored } from "../state/restored.ts";
import { read, write } from "../state/settings.ts";
import { trainingTexts } from "../texts/en/training.ts";
import { t } from "../texts/index.ts";
import { useResource } from "../use-resource.ts";
import { AttemptBadge, SeenNote } from "./practice-parts.tsx";

const POLL_MS = { judging: 2_000, idle: 30_000 };

interface Draft {
  readonly language: Language;
  readonly text: string;
}

export function PracticeProblem({ id }: { readonly id: string }) {
  const reply = useResource("practice-page", { problem: id });
  const own = useResource("practice-attempts", { problem: id });
  const isJudging = own.value?.attempts.some(({ verdict }) => verdict === null) === true;
  const page = reply.value?.page;
  const key = `dikast/practice/${status.value?.contest}/${id}`;
  return (
    <div class="sheet">
      <a href="/season/practice">{trainingTexts().all}</a>
      {page === undefined && (reply.fault === null ? <Placeholder /> : <p class="empty">{reply.fault}</p>)}
      {page !== undefined && <Statement page={page} />}
      {page !== undefined && page.answers === undefined && isRestored.value && (
        <div class="practice-card">
          <Solution key={key} page={page} storageKey={key} onSubmitted={async () => await own.reload()} />
          <SeenNote />
          <Attempts key={String(isJudging)} reply={own} pollMs={POLL_MS[isJudging ? "judging" : "idle"]} />
        </div>
      )}
    </div>
  );
}

function firstDraft(page: ProblemPage, language: Language): Draft {
  return { language, text: page.starters?.[language] ?? templateOf(language)[0]?.text ?? "" };
}

function savedDraft(page: ProblemPage, storageKey: string): Draft {
  const saved = jsonIn(read(storageKey) ?? "") as Partial<Draft> | null | undefined;
  const wanted = [saved?.language, lastLanguage(), "cpp", page.languages[0]] as const;
  const language = wanted.find((each) => each !== undefined && page.languages.includes(each)) ?? "cpp";
  return typeof saved?.text === "string" ? { language, text: saved.text } : firstDraft(page, language);
}

interface SolutionProps {
  readonly page: ProblemPage;
  readonly storageKey: string;
  readonly onSubmitted: () => Promise<void>;
}

function Solution({ page, storageKey, onSubmitted }: SolutionProps) {
  const words = t().editor;
  const [opened] = useState(() => savedDraft(page, storageKey));
  const [language, setLanguage] = useState(opened.language);
  /** Not a state, because a render can come after the next key, and would put an older text into the editor. */
  const draft = useRef(opened);
  const [isSending, setSending] = useState(false);
  const [parent, picker] = [useRef<HTMLDivElement>(null), useRef<HTMLInputElement>(null)];
  const editor = useRef<CodeEditor | undefined>(undefined);
  /** A submission that is repeated because its reply was lost is stored once. */
  const idempotencyKey = useRef<string | undefined>(undefined);

  const save = (next: Draft): void => {
    draft.current = next;
    if (!write(storageKey, JSON.stringify(next))) toast(words.notSaved, { tone: "bad" });
  };
  const show = (shown: Draft): void =>
    editor.current?.show({ id: shown.language, ...shown, label: `${words.code(page.name)}. ${words.leave}` });
  const change = (next: Draft): void => {
    save(next);
    show(next);
    setLanguage(next.language);
  };
  const choose = (chosen: Language): void => {
    const { text } = draft.current;
    change(text === firstDraft(page, language).text ? firstDraft(page, chosen) : { language: chosen, text });
  };
  const upload = async (file: File): Promise<void> => {
    const bytesMax = page.limits.codeKiB * 1024;
    if (file.size > bytesMax) return toast(words.tooLarge(file.name, bytes(bytesMax)), { tone: "bad" });
    const text = decodeDroppedFile(new Uint8Array(await file.arrayBuffer()));
    if (text === null) return toast(words.notText(file.name), { tone: "bad" });
    change({ language: languageOf([file.name], page.languages) ?? language, text });
  };
  const submit = async (): Promise<void> => {
    if (isSending) return;
    if (draft.current.text.trim() === "") return toast(words.empty, { tone: "bad" });
    idempotencyKey.current ??= toHex(crypto.getRandomValues(new Uint8Array(16)));
    const program = {
      language,
      filename: TEMPLATES[language].name,
      source: base64Of(draft.current.text),
    };
    setSending(true);
    try {
      await call("practice-submit", { problem: page.id, ...program, idempotencyKey: idempotencyKey.current });
      idempotencyKey.current = undefined;
      await onSubmitted();
    } catch (error) {
      toast(errorText(error), { tone: "bad" });
    } finally {
      setSending(false);
    }
  };

  // The editor is created once, so it reaches the latest handlers through a ref.
  const actions = useRef({ save, submit });
  actions.current = { save, submit };
  useEffect(() => {
    if (parent.current === null) return;
    editor.current = new CodeEditor({
      parent: parent.current,
      label: words.code(page.name),
      onType: (text) => actions.current.save({ ...draft.current, text }),
      onRun: () => undefined,
      onSubmit: () => void actions.current.submit(),
    });
    show(draft.current);
    return () => editor.current?.close();
  }, []);
  useEffect(() => void editor.current?.useVim(keyBindings.value === "vim"), [keyBindings.value]);

  return (
    <section class="card">
      <div class="editor-bar">
        <select
          class="input compact"
          aria-label={words.language}
          value={language}
          onChange={(event) => choose(event.currentTarget.value as Language)}
        >
          {page.languages.map((each) => (
            <option key={each} value={each}>
              {words.languages[each]}
            </option>
          ))}
        </select>
        <span class="files" />
        <input
          type="file"
          hidden
          ref={picker}
          onChange={({ currentTarget }) => {
            const [file] = currentTarget.files ?? [];
            currentTarget.value = "";
            if (file !== undefined) void upload(file);
          }}
        />
        <button type="button" class="button plain compact" onClick={() => picker.current?.click()}>
          {words.upload}
        </button>
        <button type="button" class="button primary compact" disabled={isSending} onClick={() => void submit()}>
          {words.submit}
        </button>
      </div>
      <div class="code" style={{ height: "24rem" }} ref={parent} />
    </section>
  );
}

interface AttemptsProps {
  readonly reply: Parameters<typeof usePolled<{ readonly attempts: readonly PracticeAttempt[] }>>[0];
  readonly pollMs: number;
}

function Attempts({ reply, pollMs }: AttemptsProps) {
  const { columns, title } = t().submissions;
  const attempts = usePolled(reply, pollMs)?.attempts ?? [];
  if (attempts.length === 0) return null;
  return (
    <div class="card" aria-live="polite">
      <Table caption={title} columns={[columns.time, columns.language, columns.verdict].map((label) => ({ label }))}>
        {attempts.map((attempt) => (
          <tr key={attempt.id}>
            <td>
              {calendarTime(attempt.at)}{" "}
              <span class="muted">{[attempt.round, attempt.team].filter(Boolean).join(" · ")}</span>
            </td>
            <td>{t().editor.languages[attempt.language]}</td>
            <td>
              <AttemptBadge attempt={attempt} /> {attempt.isLocal && <span class="muted">{trainingTexts().local}</span>}
              {attempt.compileLog && <pre tabIndex={0}>{attempt.compileLog}</pre>}
            </td>
          </tr>
        ))}
      </Table>
    </div>
  );
}

/** The statement in Markdown, beside its live preview. */
import { useEffect, useRef, useState } from "preact/hooks";
import type { ProblemPage } from "../../../../src/api/operations/index.ts";
import { call } from "../../../node.ts";
import { toast } from "../../../parts/announce.tsx";
import { lazy } from "../../../parts/lazy.tsx";
import { editorTexts } from "../../../texts/en/organizer/editor.ts";
import { base64Of } from "../upload.ts";
import { edit, type Form, isRunning, isUsed, TYPED_BYTES_MAX } from "./form.ts";
import { signatureOf } from "./function.tsx";
import { messageOf } from "../../../error-text.ts";
import { ErrorMessage } from "../../parts.tsx";

const Statement = lazy(async () => (await import("../../../problem/statement.tsx")).Statement);

const TYPING_PAUSE_MS = 200;
const SAMPLES_MAX = 20;
/** Larger files are not shown to contestants. */
const IMAGE_BYTES_MAX = 8 * 1024 * 1024;
const IMAGE_ENDINGS: Readonly<Record<string, string>> = {
  "image/png": "png",
  "image/jpeg": "jpg",
  "image/gif": "gif",
  "image/svg+xml": "svg",
  "image/webp": "webp",
};

/** Inserts each image at `at`. Its name is new, so it replaces no image that the package has. */
async function addImages(files: readonly File[], at: number | undefined): Promise<void> {
  for (const file of files.toReversed()) {
    const ending = IMAGE_ENDINGS[file.type];
    if (ending === undefined || file.size > IMAGE_BYTES_MAX) {
      toast(editorTexts().notImage(file.name), { tone: "bad" });
      continue;
    }
    const name = `image-${Math.random().toString(36).slice(2, 8)}.${ending}`;
    const url = `data:${file.type};base64,${base64Of(new Uint8Array(await file.arrayBuffer()))}`;
    const description = file.name.replace(/\.\w+$/, "").replaceAll(/[^\p{L}\p{N}]+/gu, " ");
    edit(({ statement, images }) => ({
      statement: `${statement.slice(0, at)}\n\n![${description}](${name})\n\n${statement.slice(at ?? statement.length)}`,
      images: [...images, { name, file, url }],
    }));
  }
}

/** The node does not have the new images yet. */
function withImages(page: ProblemPage, images: Form["images"]): ProblemPage {
  const shown = (html: string): string =>
    html.replaceAll(
      /\/files\/[^"/]+\/statement\/([\w.-]+)/g,
      (path, name) => images.find((each) => each.name === name)?.url ?? path,
    );
  return {
    ...page,
    statements: page.statements.map((each) => (each.format === "html" ? { ...each, html: shown(each.html) } : each)),
  };
}

export function StatementEditor({ form }: { readonly form: Form }) {
  const text = editorTexts();
  const [page, setPage] = useState<ProblemPage | string | null>(null);
  const { problem, name, statement, timeMs, tests, images } = form;
  const signature = signatureOf(form) === undefined ? null : form.signature;
  const field = useRef<HTMLTextAreaElement>(null);
  const chooser = useRef<HTMLInputElement>(null);
  const takeImages = (event: Event, files: FileList | null | undefined): void => {
    if (files == null || files.length === 0) return;
    event.preventDefault();
    void addImages([...files], field.current?.selectionEnd || undefined);
  };
  useEffect(() => {
    const outdated = new AbortController();
    const shown = (data: { readonly text: string | null }): string => data.text?.slice(0, TYPED_BYTES_MAX) ?? "…";
    const samples = tests
      .filter((row) => row.isSample && isUsed(row))
      .slice(0, SAMPLES_MAX)
      .map(({ input, answer }) => ({ input: shown(input), answer: shown(answer) }));
    const timer = setTimeout(() => {
      call(
        "preview-form",
        { problem, name, statement, timeMs, signature, samples, images: images.map((each) => each.name) },
        outdated.signal,
      ).then(
        (reply) => setPage(withImages(reply.page, images)),
        (error: unknown) => outdated.signal.aborted || setPage(messageOf(error)),
      );
    }, TYPING_PAUSE_MS);
    return () => {
      clearTimeout(timer);
      outdated.abort();
    };
  }, [problem, name, statement, timeMs, signature, tests, images]);
  return (
    <div class="setup-statement">
      <div class="card padded setup-section">
        <label class="field">
          {text.name}
          <input
            class="input"
            required
            maxLength={200}
            readOnly={isRunning()}
            value={name}
            onInput={({ currentTarget: { value } }) => edit(() => ({ name: value }))}
          />
        </label>
        <label class="field">
          {text.statement}
          <textarea
            class="input"
            required
            rows={16}
            ref={field}
            onPaste={(event) => takeImages(event, event.clipboardData?.files)}
            onDrop={(event) => takeImages(event, event.dataTransfer?.files)}
            placeholder={form.signature === null ? text.statementExample : text.function.statementExample}
            value={statement}
            onInput={({ currentTarget: { value } }) => edit(() => ({ statement: value }))}
          />
        </label>
        <small class="muted">{text.statementMore}</small>
        <div class="setup-buttons">
          <button type="button" class="button compact" onClick={() => chooser.current?.click()}>
            {text.addImage}
          </button>
          <input
            ref={chooser}
            type="file"
            hidden
            multiple
            accept={Object.keys(IMAGE_ENDINGS).join()}
            aria-label={text.addImage}
            onChange={(event) => {
              takeImages(event, event.currentTarget.files);
              event.currentTarget.value = "";
            }}
          />
        </div>
      </div>
      <section class={`card padded setup-preview ${timeMs === null ? "automatic" : ""}`} aria-label={text.preview}>
        <small class="muted">{text.preview}</small>
        {typeof page === "string" ? <ErrorMessage text={page} /> : page !== null && <Statement page={page} />}
      </section>
    </div>
  );
}

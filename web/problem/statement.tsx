/** A problem as contestants read it. */
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { logFailure, expectError } from "../../system/errors/index.ts";
import type { ProblemPage } from "../../src/api/operations/index.ts";
import { bytes, milliseconds } from "../parts/quantity.ts";
import { Icon } from "../parts/icon.tsx";
import { isClass } from "../state/classroom.ts";
import { stored } from "../state/settings.ts";
import { humanLanguage, languageOf, locale, t } from "../texts/index.ts";
import { placedSamples, Prose } from "./prose.tsx";
import { Samples } from "./samples.tsx";

/** The statement language that the user chose last. Null means the page's language. */
const chosen = stored<string | null>(
  "statement-language",
  null,
  (value) => value === null || typeof value === "string",
);

interface StatementProps {
  readonly page: ProblemPage;
  /** Buttons beside the limits. */
  readonly children?: ComponentChildren;
}

export function Statement({ page, children }: StatementProps) {
  const words = t().problems;
  // A reader whose language the page lacks may still find it in the package.
  const wanted = [chosen.value, languageOf(locale()), "en"];
  const found = wanted.map(
    (each) =>
      page.statements.find(({ language }) => language === each) ??
      page.statements.find(({ language }) => languageOf(language) === each),
  );
  const statement = found.find((each) => each !== undefined) ?? page.statements[0];
  // The inputs of an output-only problem are listed beside its answers, and a function's starters are in the editor.
  const attachments = page.attachments.filter(
    ({ name }) =>
      !page.answers?.some((test) => name === `inputs/${test}.in`) && !(page.function && name.startsWith("starter.")),
  );
  const placed = placedSamples(statement?.format === "html" ? statement.html : "");
  return (
    <article class="statement" lang={statement?.language}>
      <header lang={humanLanguage.value}>
        <h1>
          {page.label && `${page.label}. `}
          {statement === undefined || statement.title === "" ? page.name : statement.title}
        </h1>
        {page.statements.length > 1 && (
          <select
            class="input compact"
            aria-label={words.statementLanguage}
            value={statement?.language}
            onChange={(event) => (chosen.value = event.currentTarget.value)}
          >
            {page.statements.map(({ language }) => (
              <option key={language} value={language}>
                {languageName(language)}
              </option>
            ))}
          </select>
        )}
        <Limits page={page} />
        {children}
      </header>
      {statement?.format === "html" && statement.pdf !== undefined && (
        <Pdf address={fileAddress(page.folder ?? page.id, statement.pdf)} />
      )}
      {statement?.format === "html" && <Warnings warnings={statement.warnings} />}
      {statement?.format === "html" && <Prose page={page} html={statement.html} />}
      {statement?.format === "pdf" && <Pdf address={fileAddress(page.folder ?? page.id, statement.file)} />}
      <Samples page={page} placed={placed} />
      {attachments.length > 0 && (
        <section lang={humanLanguage.value}>
          <h2>{words.attachments}</h2>
          <ul class="attachments">
            {attachments.map(({ file, name, bytes: size }) => (
              <li key={file}>
                <a
                  class="button compact"
                  href={fileAddress(page.folder ?? page.id, file)}
                  download={name.split("/").at(-1)}
                >
                  <Icon name="download" />
                  {name}
                  <span class="muted">{bytes(size)}</span>
                </a>
              </li>
            ))}
          </ul>
        </section>
      )}
      {page.credit !== undefined && <p class="muted">{page.credit}</p>}
    </article>
  );
}

function Limits({ page }: { readonly page: ProblemPage }) {
  const words = t().problems;
  const { timeMs, memoryMiB, codeKiB } = page.limits;
  const { input, output } = page.fileIo ?? {};
  const goal = page.optimization && <li>{page.optimization === "max" ? words.maximize : words.minimize}</li>;
  if (page.answers !== undefined)
    return (
      <ul class="limits">
        <li>{words.outputOnly}</li>
        {goal}
      </ul>
    );
  return (
    <ul class="limits">
      <li title={words.time}>
        <Icon name="clock" />
        <span class="visually-hidden">{words.time}: </span>
        {milliseconds(timeMs)}
        {page.languages.map((language) => {
          const factor = page.timeFactors?.[language] ?? 1;
          return factor !== 1 && ` (${t().editor.languages[language]}: ${milliseconds(timeMs * factor)})`;
        })}
      </li>
      {/* A beginner never reaches a generous limit. The rules still list it. */}
      <li hidden={isClass.value && memoryMiB >= 1024} title={`${words.memory} · ${words.code(bytes(codeKiB * 1024))}`}>
        <span class="visually-hidden">{words.memory}: </span>
        {bytes(memoryMiB * 1024 * 1024)}
      </li>
      {page.function && (
        <li>
          {words.function}: <code>{page.function.signature}</code>
        </li>
      )}
      {input !== undefined && (
        <li>
          {words.input}: <code>{input}</code>
        </li>
      )}
      {output !== undefined && (
        <li>
          {words.output}: <code>{output}</code>
        </li>
      )}
      {page.interactive && <li>{words.interactive}</li>}
      {goal ?? (page.scoring && <li>{words.scoring}</li>)}
      {page.passes > 1 && <li>{words.passes(page.passes)}</li>}
    </ul>
  );
}

function Warnings({ warnings }: { readonly warnings: readonly string[] }) {
  if (warnings.length === 0) return null;
  return (
    <details class="message tone-slow" lang={humanLanguage.value}>
      <summary>{t().problems.warnings}</summary>
      <ul>
        {warnings.map((warning, index) => (
          <li key={index}>{warning}</li>
        ))}
      </ul>
    </details>
  );
}

/** Draws the PDF in the page. The link is for printing, and a fallback. */
function Pdf({ address }: { readonly address: string }) {
  const words = t().problems;
  const pages = useRef<HTMLDivElement>(null);
  const [state, setState] = useState<"drawing" | "drawn" | "failed">("drawing");
  useEffect(() => {
    const leaving = new AbortController();
    const { current } = pages;
    current?.replaceChildren();
    setState("drawing");
    const draw = async (): Promise<void> => {
      const { drawStatement } = await import("./pdf.ts");
      if (current !== null) await drawStatement(current, address, leaving.signal);
    };
    draw().then(
      () => void (leaving.signal.aborted || setState("drawn")),
      (error: unknown) => {
        if (leaving.signal.aborted) return;
        logFailure("draw the PDF")(error);
        setState("failed");
      },
    );
    return () => leaving.abort();
  }, [address]);
  return (
    <div class="pdf" aria-busy={state === "drawing"}>
      <a class="button compact" href={address} target="_blank" rel="noreferrer">
        <Icon name="file" />
        {words.openPdf}
      </a>
      {state === "failed" && <p class="message tone-slow">{words.pdfFailed}</p>}
      <div class="pdf-pages" role="document" aria-label={words.pdf} ref={pages} />
    </div>
  );
}

export function fileAddress(problem: string, file: string): string {
  return `/files/${[problem, ...file.split("/")].map(encodeURIComponent).join("/")}`;
}

function languageName(code: string): string {
  try {
    return new Intl.DisplayNames(code, { type: "language" }).of(code) ?? code;
  } catch (error) {
    expectError(error, "RangeError", "TypeError");
    return code;
  }
}

/** Why a run failed: the cause, the call stack and the profile. This module is loaded on demand. */
import { useEffect } from "preact/hooks";
import type { Cause, Explanation, SourceLine, StackFrame } from "../../protocol/model/explanation.ts";
import type { SourceFile } from "../editor/files.ts";
import { type Mark, marks } from "../editor/marks.ts";
import { milliseconds, percent } from "../parts/quantity.ts";
import { explanationTexts } from "../texts/en/explanations.ts";
import { LineLink } from "./line-link.tsx";

export interface ExplanationProps {
  readonly explanation: Explanation | undefined;
  /** How far the search for the cause has come. */
  readonly search?: "searching" | "failed" | "off" | undefined;
  /** The draft as it was run. With it, places show their code and lead to the editor. */
  readonly files?: readonly SourceFile[] | undefined;
  readonly marksEditor?: boolean;
}

const PROFILE_LINES_MAX = 5;
/** Lines that would show as 0.0 % are left out. */
const SHARE_MIN = 0.0005;

function causeText(cause: Cause): string {
  return (explanationTexts().causes[cause.code] as (cause: Cause) => string)(cause);
}

export function ExplanationView({ explanation, search, files, marksEditor }: ExplanationProps) {
  const words = explanationTexts();
  useEffect(() => {
    // Marks that are set again would be lost after an edit, so coming back from another tab must not set them.
    if (explanation === undefined || marks.peek().explanation === explanation) return;
    if (marksEditor === true && marks.peek().files === files)
      marks.value = { ...marks.peek(), explanation, run: marksOf(explanation) };
  }, [explanation, marksEditor]);
  const { cause = null, stack = [], later, checked } = explanation ?? {};
  const note =
    search === "failed"
      ? words.notSearched
      : search === "off"
        ? words.off
        : cause === null && checked && words.nothingFound;
  if (cause === null && search === undefined && !note) return null;
  return (
    <div class="explanation" aria-live="polite">
      {cause !== null && <p class="cause">{causeText(cause)}</p>}
      <Stack stack={stack} files={files} />
      {later !== undefined && (
        <>
          <p>
            {words.later} <span class="cause">{causeText(later.cause)}</span>
          </p>
          <Stack stack={later.stack} files={files} />
        </>
      )}
      {explanation?.profile !== undefined && <Profile explanation={explanation} files={files} />}
      {search === "searching" && (
        <p class="muted small">
          <span class="spinner" /> {words.searching}
        </p>
      )}
      {note && <p class="muted small">{note}</p>}
    </div>
  );
}

const located = (cause: Cause | null, stack: readonly StackFrame[]): Mark[] =>
  stack.map(({ file, line }, depth) =>
    depth === 0 && cause !== null
      ? { file, line, kind: "error", text: causeText(cause) }
      : { file, line, kind: "call", text: "" },
  );

function marksOf(explanation: Explanation | undefined): Mark[] {
  const { cause = null, stack = [], later, profile = [] } = explanation ?? {};
  return [
    ...located(cause, stack),
    ...located(later?.cause ?? null, later?.stack ?? []),
    ...profile
      .filter(({ share }) => share >= SHARE_MIN)
      .map((each): Mark => ({ ...each, kind: "time", text: milliseconds(each.virtualMs) })),
  ];
}

type WithFiles = Pick<ExplanationProps, "files">;

function Stack({ stack, files }: { readonly stack: readonly StackFrame[] } & WithFiles) {
  const words = explanationTexts();
  if (stack.length === 0) return null;
  return (
    <ol class="call-stack" aria-label={words.stack}>
      {stack.map((frame, depth) => {
        const notes = [
          depth === 0 ? words.at(frame.function) : words.from(frame.function),
          ...(frame.library === undefined ? [] : [words.library(frame.library)]),
          ...(frame.repeats ? [words.repeats] : []),
        ];
        return (
          <li key={depth}>
            <Place place={frame} files={files} /> <span class="muted">{notes.join(", ")}</span>
          </li>
        );
      })}
    </ol>
  );
}

function Profile({
  explanation: { profile = [], profiledMs },
  files,
}: { readonly explanation: Explanation } & WithFiles) {
  const words = explanationTexts();
  const codeAt = ({ file, line }: SourceLine): string | undefined =>
    files?.find(({ name }) => name === file)?.text.split("\n")[line - 1];
  const shown = profile.filter(({ share }) => share >= SHARE_MIN).slice(0, PROFILE_LINES_MAX);
  return (
    <table class="profile">
      <caption>{profiledMs === undefined ? words.profile : words.partialProfile(milliseconds(profiledMs))}</caption>
      <tbody>
        {shown.map((each) => (
          <tr key={`${each.file}:${each.line}`}>
            <td>{percent(each.share)}</td>
            <td>{milliseconds(each.virtualMs)}</td>
            <th scope="row">
              <Place place={each} files={files} /> <code>{codeAt(each)?.trim().slice(0, 120)}</code>
            </th>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Place({ place, files }: { readonly place: SourceLine } & WithFiles) {
  const text = `${place.file}:${place.line}`;
  return files?.some(({ name }) => name === place.file) ? <LineLink to={place}>{text}</LineLink> : <code>{text}</code>;
}

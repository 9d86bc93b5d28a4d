/** Compares two submissions to the same problem. */
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Hash } from "../../../protocol/model/index.ts";
import { languageOfFile } from "../../../protocol/model/language.ts";
import { Dialog } from "../../parts/dialog.tsx";
import { duration } from "../../parts/time.tsx";
import { resource } from "../../resource.ts";
import { toastError } from "../../error-text.ts";
import { call, type ReplyOf, type RequestOf } from "../../node.ts";
import { t } from "../../texts/index.ts";
import { rejudgingTexts } from "../../texts/en/organizer/rejudging.ts";

type Listed = ReplyOf<"jury-submissions">["submissions"][number];

interface SourcesProps {
  readonly submission: Hash;
  readonly onClose: () => void;
}

/** The list has at most this many of the submitter's submissions, and as many of the other teams'. */
const CHOICES_MAX = 200;

export function Sources({ submission, onClose }: SourcesProps) {
  const [choices, setChoices] = useState<readonly Listed[] | null>(null);
  useEffect(() => {
    choicesFor(submission).then(setChoices, (error: unknown) => {
      toastError(error);
      onClose();
    });
  }, [submission]);
  return choices && <Comparison submission={submission} choices={choices} onClose={onClose} />;
}

function Comparison({ submission, choices, onClose }: SourcesProps & { readonly choices: readonly Listed[] }) {
  const words = rejudgingTexts();
  const [left, setLeft] = useState<Hash | null>(() => before(choices, submission));
  const [right, setRight] = useState<Hash | null>(submission);
  return (
    <Dialog title={words.compare} onClose={onClose} isWide>
      <div class="sources-heads">
        <Choice label={words.left} choices={choices} chosen={left} onChoose={setLeft} />
        <Choice label={words.right} choices={choices} chosen={right} onChoose={setRight} />
      </div>
      <Codes left={left} right={right} />
    </Dialog>
  );
}

async function list(filter: RequestOf<"jury-submissions">): Promise<readonly Listed[]> {
  return (await call("jury-submissions", { ...filter, limit: CHOICES_MAX, isBrief: true })).submissions.toReversed();
}

/** The latest submissions to the same problem: the same team's first, then by time. */
async function choicesFor(id: Hash): Promise<readonly Listed[]> {
  const [wanted] = await list({ id });
  if (wanted === undefined) return [];
  const { problem, submitter } = wanted;
  const [own, all] = await Promise.all([list({ problem, team: submitter }), list({ problem })]);
  const unlisted = own.some(({ submission }) => submission === id) ? [] : [wanted];
  return [...unlisted, ...own, ...all.filter((other) => other.submitter !== submitter)];
}

function before(choices: readonly Listed[], id: Hash): Hash | null {
  const at = choices.findIndex(({ submission }) => submission === id);
  const previous = choices[at - 1];
  return previous?.submitter === choices[at]?.submitter ? (previous?.submission ?? null) : null;
}

interface ChoiceProps {
  readonly label: string;
  readonly choices: readonly Listed[];
  readonly chosen: Hash | null;
  readonly onChoose: (submission: Hash | null) => void;
}

function nameOf({ displayName, elapsedMs, verdict }: Listed): string {
  return [displayName, duration(elapsedMs, true), t().verdicts[verdict ?? "pending"]].join(" · ");
}

function Choice({ label, choices, chosen, onChoose }: ChoiceProps) {
  return (
    <label class="field">
      {label}
      <select
        class="input"
        value={chosen ?? ""}
        onChange={({ currentTarget: { value } }) => onChoose(value === "" ? null : (value as Hash))}
      >
        <option value="">{rejudgingTexts().choose}</option>
        {choices.map((each) => (
          <option key={each.submission} value={each.submission}>
            {nameOf(each)}
          </option>
        ))}
      </select>
    </label>
  );
}

function useSource(submission: Hash | null): { readonly text: string | null; readonly filename: string } {
  const source = useMemo(() => (submission === null ? null : resource("source", { submission })), [submission]);
  const files = source?.value?.files ?? [];
  const named = files.map(({ filename, text }) => (files.length > 1 ? `// ${filename}\n${text ?? ""}` : (text ?? "")));
  const text = source === null || source.fault !== null ? null : named.join("\n");
  return { text, filename: files[0]?.filename ?? "" };
}

export function Codes({ left, right }: { readonly left: Hash | null; readonly right: Hash | null }) {
  const parent = useRef<HTMLDivElement>(null);
  const [a, b] = [useSource(left), useSource(right)];
  const filename = b.filename === "" ? a.filename : b.filename;
  const isMissing = (left !== null && a.text === null) || (right !== null && b.text === null);
  useEffect(() => {
    let close: (() => void) | undefined;
    let isGone = false;
    void import("./code-comparer.ts").then(({ compareCode }) => {
      if (isGone || parent.current === null) return;
      close = compareCode(parent.current, {
        left: a.text ?? "",
        right: b.text ?? "",
        language: languageOfFile(filename),
      });
    });
    return () => {
      isGone = true;
      close?.();
    };
  }, [a.text, b.text, filename]);
  return (
    <>
      {isMissing && <p class="message tone-slow">{t().submissions.noSource}</p>}
      <div class="sources-code" ref={parent} />
    </>
  );
}

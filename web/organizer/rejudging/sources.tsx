/** Compares two submissions to the same problem. */
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { JudgedSubmission } from "../../../protocol/contest/index.ts";
import type { Hash } from "../../../protocol/model/index.ts";
import { languageOfFile } from "../../../protocol/model/language.ts";
import { Dialog } from "../../parts/dialog.tsx";
import { duration } from "../../parts/time.tsx";
import { resource } from "../../resource.ts";
import { standings } from "../../state/standings.ts";
import { contestTimeOf } from "../../state/time.ts";
import { t } from "../../texts/index.ts";
import { rejudgingTexts } from "../../texts/en/organizer/rejudging.ts";

interface SourcesProps {
  readonly submission: Hash;
  readonly onClose: () => void;
}

export function Sources({ submission, onClose }: SourcesProps) {
  const words = rejudgingTexts();
  const choices = useMemo(() => choicesFor(submission), [submission]);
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

/** Submissions to the same problem: the same team's first, then by time. */
function choicesFor(submission: Hash): readonly JudgedSubmission[] {
  const all = [...(standings.peek()?.fold.submissions.values() ?? [])].flat();
  const wanted = all.find(({ id }) => id === submission);
  if (wanted === undefined) return [];
  const isTheirs = ({ submitter }: JudgedSubmission): number => (submitter === wanted.submitter ? 0 : 1);
  return all
    .filter(({ problem }) => problem === wanted.problem)
    .sort((a, b) => isTheirs(a) - isTheirs(b) || a.at - b.at || a.index - b.index);
}

function before(choices: readonly JudgedSubmission[], submission: Hash): Hash | null {
  const at = choices.findIndex(({ id }) => id === submission);
  const previous = choices[at - 1];
  return previous?.submitter === choices[at]?.submitter ? (previous?.id ?? null) : null;
}

interface ChoiceProps {
  readonly label: string;
  readonly choices: readonly JudgedSubmission[];
  readonly chosen: Hash | null;
  readonly onChoose: (submission: Hash | null) => void;
}

function Choice({ label, choices, chosen, onChoose }: ChoiceProps) {
  const teams = standings.value?.fold.teams;
  const nameOf = ({ submitter, at, verdict }: JudgedSubmission): string =>
    [
      teams?.get(submitter)?.displayName ?? "",
      duration(contestTimeOf(at) ?? 0, true),
      t().verdicts[verdict ?? "pending"],
    ].join(" · ");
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
          <option key={each.id} value={each.id}>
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

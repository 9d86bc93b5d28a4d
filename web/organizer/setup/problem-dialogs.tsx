/** Dialogs that preview a problem and edit its overrides. */
import { useState } from "preact/hooks";
import type { SetupProblem } from "../../../src/api/operations/index.ts";
import { type RequestOf } from "../../node.ts";
import { Dialog } from "../../parts/dialog.tsx";
import { lazy } from "../../parts/lazy.tsx";
import { milliseconds } from "../../parts/quantity.ts";
import { isRunning } from "./editor/form.ts";
import { change } from "./state.ts";
import { editorTexts } from "../../texts/en/organizer/editor.ts";
import { setupTexts } from "../../texts/en/organizer/setup.ts";
import { useResource } from "../../use-resource.ts";
import { Pending } from "../parts.tsx";

const Statement = lazy(async () => (await import("../../problem/statement.tsx")).Statement);

interface PreviewProps {
  /** A problem of the draft, or with `isInLibrary` the folder of one that has not been added. */
  readonly problem: string;
  readonly isInLibrary?: boolean;
  readonly onClose: () => void;
}

export function Preview({ problem, isInLibrary = false, onClose }: PreviewProps) {
  const { value, fault } = useResource(
    isInLibrary ? "preview-library" : isRunning() ? "read-problem" : "preview",
    isInLibrary ? { directory: problem } : { problem },
  );
  return (
    <Dialog title={setupTexts().problems.preview} isWide onClose={onClose}>
      {value === null ? <Pending fault={fault} /> : <Statement page={value.page} />}
    </Dialog>
  );
}

const WHOLE = /^\d{1,7}$/;
const SECONDS = /^\d{1,3}(?:[.,]\d{1,3})?$/;

/** Returns null for an empty field. */
function numberIn(text: string): number | null {
  return text.trim() === "" ? null : Number(text.replace(",", "."));
}

interface ChangeProps {
  readonly problem: SetupProblem;
  readonly onReplaceTests: () => void;
  readonly onClose: () => void;
}

export function ChangeProblem({ problem, onReplaceTests, onClose }: ChangeProps) {
  const text = setupTexts().problems;
  const { id, label, isLabelled, name, package: found } = problem;
  const { proposal } = problem.judging;
  const before = {
    label: isLabelled ? label : "",
    shownName: name,
    timeLimit: found?.timeFrom === "contest" ? String(found.timeMs / 1000) : "",
    points: String(problem.points ?? ""),
    submissions: String(problem.submissionsMax ?? ""),
  };
  const [now, setNow] = useState(before);
  const changes: Readonly<Record<keyof typeof before, () => RequestOf<"change-problem">["change"]>> = {
    label: () => ({ type: "label", label: now.label }),
    shownName: () => ({ type: "name", name: now.shownName }),
    timeLimit: () => {
      const seconds = numberIn(now.timeLimit);
      return { type: "time", timeMs: seconds === null ? null : Math.round(seconds * 1000) };
    },
    points: () => ({ type: "points", count: numberIn(now.points) }),
    submissions: () => ({ type: "submissions", count: numberIn(now.submissions) }),
  };
  const keys = Object.keys(changes) as (keyof typeof changes)[];
  const save = async (): Promise<void> => {
    for (const key of keys) if (now[key] !== before[key] && !(await change(id, changes[key]()))) return;
    onClose();
  };
  return (
    <Dialog title={text.changeTitle(label)} onClose={onClose}>
      <form
        class="setup-form"
        onSubmit={(event) => {
          event.preventDefault();
          void save();
        }}
      >
        {found !== null && <p class="muted">{found.summary}</p>}
        {proposal !== null && found?.timeFrom === "none" && (
          <p class="muted">{text.measured(milliseconds(proposal.timeMs), milliseconds(proposal.slowestMs))}</p>
        )}
        {keys.map((key) => (
          <label key={key} class="field">
            {text[key].name}
            <input
              class="input"
              maxLength={200}
              pattern={
                key === "timeLimit"
                  ? SECONDS.source
                  : key === "points" || key === "submissions"
                    ? WHOLE.source
                    : undefined
              }
              value={now[key]}
              onInput={(event) => {
                const { value } = event.currentTarget;
                setNow((old) => ({ ...old, [key]: value }));
              }}
            />
            <small class="muted">{text[key].more}</small>
          </label>
        ))}
        <div class="dialog-actions">
          {found !== null && (
            <button type="button" class="button" onClick={onReplaceTests}>
              {editorTexts().replace.button}
            </button>
          )}
          <button type="submit" class="button primary">
            {text.save}
          </button>
        </div>
      </form>
    </Dialog>
  );
}

/** What an organizer can do with a hosted problem. These components work in any view that is inside `Editing`. */
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { call } from "../../node.ts";
import { lazy } from "../../parts/lazy.tsx";
import { hasLobby, isJuryLink, life, problems, status } from "../../state/contest.ts";
import { editorTexts } from "../../texts/en/organizer/editor.ts";
import { setupTexts } from "../../texts/en/organizer/setup.ts";
import { useResource } from "../../use-resource.ts";
import { BasicsDialog } from "../setup/editor/basics.tsx";
import { form, openSaved } from "../setup/editor/form.ts";
import { useUnsavedProblem } from "../setup/editor/unsaved.ts";
import { Preview } from "../setup/problem-dialogs.tsx";
import { ReplaceTests } from "../setup/replace-tests.tsx";
import { withToast } from "../setup/state.ts";
import { type JudgedTest, TestCorrections } from "./correct-test.tsx";

const ProblemEditor = lazy(async () => (await import("../setup/editor/view.tsx")).ProblemEditor);

/** Shows the editor in place of its children while a problem is being edited. */
export function Editing({ children }: { readonly children: ComponentChildren }) {
  useUnsavedProblem(status.value?.contest);
  return form.value === null ? children : <ProblemEditor form={form.value} />;
}

interface OwnToolsProps {
  readonly problem: string;
  /** The test under which the tools are shown. */
  readonly test?: JudgedTest | undefined;
}

/** For views that other machines and the jury's links show too. Only the contest's folder can be edited. */
export function OwnProblemTools(props: OwnToolsProps) {
  return isJuryLink.value ? null : <WithFolder {...props} />;
}

function WithFolder({ problem, test }: OwnToolsProps) {
  const hasFolder = useResource("contest-folder", {}).value?.folder != null;
  return hasFolder && status.value?.final !== true ? <ProblemTools problem={problem} test={test} /> : null;
}

export function ProblemTools({ problem, test, children }: OwnToolsProps & { readonly children?: ComponentChildren }) {
  const [dialog, setDialog] = useState<"statement" | "tests" | "basics" | null>(null);
  const { label = "", name = "", state } = problems.value?.find(({ id }) => id === problem) ?? {};
  const chosen = { problem, title: `${label}. ${name}`, onClose: (): void => setDialog(null) };
  const edit = async (): Promise<void> => {
    if ((await call("problem-basics", { problem })).isEditable) await openSaved(problem);
    else setDialog("basics");
  };
  const isEditable = life.value !== null || hasLobby.value;
  const button = (action: string, onClick: () => void, isEnabled = isEditable) => (
    <button
      type="button"
      class="button compact"
      aria-label={`${action}: ${chosen.title}`}
      disabled={!isEnabled}
      onClick={onClick}
    >
      {action}
    </button>
  );
  return (
    <span class="setup-buttons problem-tools">
      {test !== undefined && <TestCorrections {...test} />}
      {state !== "open" && button(setupTexts().problems.preview, () => setDialog("statement"), true)}
      {button(test === undefined ? setupTexts().problems.edit : editorTexts().edit, () => void withToast(edit))}
      {button(editorTexts().replace.button, () => setDialog("tests"))}
      {children}
      {dialog === "statement" && <Preview problem={problem} onClose={chosen.onClose} />}
      {dialog === "tests" && <ReplaceTests {...chosen} isRunning />}
      {dialog === "basics" && <BasicsDialog {...chosen} />}
    </span>
  );
}

/** The dashboard's card for editing a running contest's problems and replacing their tests. */
import { useState } from "preact/hooks";
import { call } from "../../node.ts";
import { hasLobby, life, problems, status } from "../../state/contest.ts";
import { editorTexts } from "../../texts/en/organizer/editor.ts";
import { roundTexts } from "../../texts/en/organizer/round.ts";
import { setupTexts } from "../../texts/en/organizer/setup.ts";
import { BasicsDialog } from "./editor/basics.tsx";
import { openSaved } from "./editor/form.ts";
import { ReplaceTests } from "./replace-tests.tsx";
import { withToast } from "./state.ts";
import { gradeTexts } from "../../texts/en/organizer/grades.ts";
import { ActionButton } from "../action-button.tsx";
import { order } from "../commands.ts";
import { BackToDraft } from "./back-to-draft.tsx";

interface Chosen {
  readonly dialog: "tests" | "basics";
  readonly problem: string;
  readonly title: string;
}

const button = (action: string, title: string, onClick: () => void) => (
  <button
    type="button"
    class="button compact"
    aria-label={`${action}: ${title}`}
    disabled={life.value === null && !hasLobby.value}
    onClick={onClick}
  >
    {action}
  </button>
);

export function RunningTests() {
  const text = editorTexts();
  const [chosen, setChosen] = useState<Chosen | null>(null);
  if (status.value?.final === true) return null;
  const edit = async (problem: string, title: string): Promise<void> => {
    if ((await call("problem-basics", { problem })).isEditable) await openSaved(problem);
    else setChosen({ dialog: "basics", problem, title });
  };
  const close = (): void => setChosen(null);
  return (
    <section class="card padded dashboard-form" aria-label={text.running}>
      <h2>{text.running}</h2>
      <p class="muted small">
        {hasLobby.value ? roundTexts().editEarly : life.value === null ? text.beforeStart : text.runningMore}
      </p>
      {problems.value?.map(({ id: problem, label, name }) => {
        const title = `${label}. ${name}`;
        return (
          <div key={problem} class="dashboard-bar">
            <strong>{title}</strong>
            <span class="setup-buttons">
              {button(setupTexts().problems.edit, title, () => void withToast(async () => await edit(problem, title)))}
              {button(text.replace.button, title, () => setChosen({ dialog: "tests", problem, title }))}
              <Withdraw problem={problem} title={title} />
            </span>
          </div>
        );
      })}
      <BackToDraft />
      {chosen?.dialog === "tests" && <ReplaceTests {...chosen} isRunning onClose={close} />}
      {chosen?.dialog === "basics" && <BasicsDialog {...chosen} onClose={close} />}
    </section>
  );
}

function Withdraw({ problem, title }: Omit<Chosen, "dialog">) {
  const words = gradeTexts();
  if (life.value?.refuses?.withdrawals !== false) return null;
  const out = status.value?.withdrawn?.includes(problem) !== true;
  const confirm = { title: `${words.withdraw}: ${title}`, text: words.withdrawMore, yes: words.withdraw };
  return (
    <ActionButton
      class="compact"
      {...(out && { confirm })}
      onAction={async () => await order({ type: "withdraw", problem, out, reason: "" })}
    >
      {out ? words.withdraw : words.restore}
    </ActionButton>
  );
}

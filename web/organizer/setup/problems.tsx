/** The draft's problems, with the findings for each package. */
import { useState } from "preact/hooks";
import type { Setup, SetupProblem } from "../../../src/api/operations/index.ts";
import { Icon } from "../../parts/icon.tsx";
import { bytes, milliseconds } from "../../parts/quantity.ts";
import { Drop } from "./drop.tsx";
import { BasicsDialog } from "./editor/basics.tsx";
import { Library } from "./library.tsx";
import { Findings } from "./findings.tsx";
import { ChangeProblem, Preview } from "./problem-dialogs.tsx";
import { openSaved } from "./editor/form.ts";
import { ReplaceTests } from "./replace-tests.tsx";
import { applyFix, change, preset, shownFindings, showsStyle, withToast } from "./state.ts";
import { editorTexts } from "../../texts/en/organizer/editor.ts";
import { setupTexts } from "../../texts/en/organizer/setup.ts";

const MIB = 1024 * 1024;
const OPEN_HINTS_MAX = 2;
/** The organizer must see a statement's doubtful places before registration opens, so these are never folded away. */
const DOUBTS = new Set(["statement-incomplete", "image-missing", "solution-handed-out"]);
const NO_COLOR = "#b0b7bf";

export function Problems({ making }: { readonly making: Setup }) {
  const { problems, beside } = making;
  const text = setupTexts().problems;
  return (
    <section class="card padded setup-problems">
      <h2>{text.title}</h2>
      {problems.length > 0 && (
        <ol class="setup-list">
          {problems.map((problem, at) => (
            <Problem key={problem.id} problem={problem} at={at} count={problems.length} />
          ))}
        </ol>
      )}
      {beside.length > 0 && (
        <p class="message tone-quiet">
          <span>{text.beside(beside.join(", "))}</span>
          <button
            type="button"
            class="button compact"
            onClick={() => void applyFix({ problem: null, rule: "package-unused" })}
          >
            {text.takeIn}
          </button>
        </p>
      )}
      <Drop />
      <Library making={making} />
      {problems.some(({ findings }) => findings.some(({ isStyle }) => isStyle)) && (
        <label class="setup-inline muted small">
          <input
            type="checkbox"
            checked={showsStyle.value}
            onChange={(event) => (showsStyle.value = event.currentTarget.checked)}
          />
          {text.style}
        </label>
      )}
    </section>
  );
}

function Problem({
  problem,
  at,
  count,
}: {
  readonly problem: SetupProblem;
  readonly at: number;
  readonly count: number;
}) {
  const text = setupTexts().problems;
  const [dialog, setDialog] = useState<"preview" | "change" | "tests" | "basics" | null>(null);
  const { id, label, name, rgb, findings } = problem;
  const errors = findings.filter(({ severity }) => severity === "error");
  const hints = shownFindings(findings).filter(({ severity }) => severity === "warning");
  const title = `${label}. ${name}`;
  const close = (): void => setDialog(null);
  const button = (action: string, onClick: () => void) => (
    <button type="button" class="button compact" aria-label={`${action}: ${title}`} onClick={onClick}>
      {action}
    </button>
  );
  return (
    <li class="setup-problem">
      <div class="setup-problem-head">
        {preset.value === undefined && (
          <input
            type="color"
            class="setup-color"
            aria-label={text.color(title)}
            title={text.color(title)}
            value={rgb ?? NO_COLOR}
            onChange={(event) => void change(id, { type: "color", rgb: event.currentTarget.value })}
          />
        )}
        <h3>{title}</h3>
        <span class="setup-buttons">
          <button
            type="button"
            class="button plain icon compact"
            aria-label={text.up(title)}
            title={text.up(title)}
            disabled={at === 0}
            onClick={() => void change(id, { type: "move", to: at - 1 })}
          >
            <Icon name="send" />
          </button>
          <button
            type="button"
            class="button plain icon compact setup-down"
            aria-label={text.down(title)}
            title={text.down(title)}
            disabled={at === count - 1}
            onClick={() => void change(id, { type: "move", to: at + 1 })}
          >
            <Icon name="send" />
          </button>
          {problem.package !== null && button(text.preview, () => setDialog("preview"))}
          {problem.package?.isEditable === true &&
            button(text.edit, () => void withToast(async () => await openSaved(id)))}
          {problem.package?.isEditable === false && button(text.edit, () => setDialog("basics"))}
          {problem.package !== null && button(editorTexts().replace.button, () => setDialog("tests"))}
          {button(text.change, () => setDialog("change"))}
        </span>
      </div>
      <Found problem={problem} />
      {errors.length > 0 && <Findings problem={id} findings={errors} />}
      {hints.length > 0 && (
        <details open={hints.length <= OPEN_HINTS_MAX || hints.some(({ rule }) => DOUBTS.has(rule))}>
          <summary>{text.hints(hints.length)}</summary>
          <Findings problem={id} findings={hints} />
        </details>
      )}
      {dialog === "preview" && <Preview problem={id} onClose={close} />}
      {dialog === "tests" && <ReplaceTests problem={id} title={title} isRunning={false} onClose={close} />}
      {dialog === "basics" && <BasicsDialog problem={id} title={title} onClose={close} />}
      {dialog === "change" && <ChangeProblem problem={problem} onClose={close} />}
    </li>
  );
}

/** Summarizes a package. */
function Found({ problem }: { readonly problem: SetupProblem }) {
  const text = setupTexts().problems;
  const { package: found, judging, findings } = problem;
  if (found === null) return <p class="tone-bad setup-state">{text.unread}</p>;
  const facts = [
    text.tests(found.tests, found.samples),
    text.solutions(found.submissions),
    found.timeFrom === "none" ? text.noTime : text.time(milliseconds(found.timeMs)),
    bytes(found.memoryMiB * MIB),
    ...(found.interactive ? [text.interactive] : []),
    ...(found.scoring ? [text.scoring] : []),
  ];
  const { proposal } = judging;
  return (
    <>
      <p class="muted small">{facts.join(" · ")}</p>
      <Judging
        judging={judging}
        isRight={!findings.some(({ rule }) => rule.startsWith("verify-unexpected"))}
        count={found.submissions}
      />
      {proposal !== null && found.timeFrom === "none" && (
        <p class="muted small">{text.measured(milliseconds(proposal.timeMs), milliseconds(proposal.slowestMs))}</p>
      )}
    </>
  );
}

function Judging({
  judging: { state, text: news },
  isRight,
  count,
}: {
  readonly judging: SetupProblem["judging"];
  readonly isRight: boolean;
  readonly count: number;
}) {
  const text = setupTexts().problems;
  if (state === "failed") return <p class="setup-state tone-slow">{text.notJudged(news)}</p>;
  if (state === "done")
    return isRight && count > 0 ? (
      <p class="setup-state tone-good">
        <Icon name="check" /> {text.judged}
      </p>
    ) : null;
  return (
    <p class="setup-state tone-quiet">
      {state === "running" && <span class="spinner" />} {state === "running" ? text.judging : text.waiting}
      {news !== "" && <small class="muted"> {news}</small>}
    </p>
  );
}

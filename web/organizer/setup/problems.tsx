/** The draft's problems, with the findings for each package. */
import { useState } from "preact/hooks";
import type { Setup, SetupProblem } from "../../../src/api/operations/index.ts";
import { Icon, type IconName } from "../../parts/icon.tsx";
import { bytes, milliseconds } from "../../parts/quantity.ts";
import { KnownTests, knownProblemsOf } from "../known-tests.tsx";
import { Drop } from "./drop.tsx";
import { BasicsDialog } from "./editor/basics.tsx";
import { ClassCapacity } from "./capacity.tsx";
import { DraftDistribution } from "./distribution.tsx";
import { Findings } from "./findings.tsx";
import { ChangeProblem, Preview } from "./problem-dialogs.tsx";
import { openSaved } from "./editor/form.ts";
import { ReplaceTests } from "./replace-tests.tsx";
import {
  applyFix,
  change,
  countFixable,
  isAboutPackaging,
  isSuggestion,
  preset,
  shownFindings,
  showsStyle,
  withToast,
} from "./state.ts";
import { peopleIn } from "../roster/setup-card.tsx";
import { setupTexts } from "../../texts/en/organizer/setup.ts";

type Change = Parameters<typeof change>[1];

const MIB = 1024 * 1024;
const OPEN_HINTS_MAX = 2;
/** The organizer must see these before registration opens, so they are never folded away. */
const DOUBTS = new Set(["statement-incomplete", "image-missing", "solution-handed-out", "time-limit-changed"]);
/** With these, some solution does not get its verdict, or could not be judged. */
const MISJUDGED = new Set(["solution-fails", "time-limit-inseparable", "solution-guessed", "checker-compile"]);
const NO_COLOR = "#b0b7bf";

export function Problems({ setup }: { readonly setup: Setup }) {
  const { problems, beside, load } = setup;
  const text = setupTexts().problems;
  const { fixAll, fixAllMore } = setupTexts().findings;
  const findings = shownFindings(setup.findings);
  const fixable = countFixable(setup);
  return (
    <section class="card padded draft-pane">
      <h2>{text.title}</h2>
      <div class="draft-scroll">
        {problems.length === 0 && <p class="muted">{text.none}</p>}
        <ol class="setup-list">
          {problems.map((problem, at) => (
            <Problem key={problem.id} problem={problem} at={at} count={problems.length} />
          ))}
        </ol>
        {findings.length > 0 && <Findings problem={null} findings={findings} />}
        {fixable > 0 && (
          <p class="message tone-slow">
            <button type="button" class="button compact" onClick={() => void applyFix({ problem: null, rule: null })}>
              {fixAll(fixable)}
            </button>
            <span>{fixAllMore}</span>
          </p>
        )}
        {beside.length > 0 && (
          <p class="message tone-quiet">
            <span>{text.beside(setup.besideNames.join(", "))}</span>
            <button
              type="button"
              class="button compact"
              onClick={() => void applyFix({ problem: null, rule: "package-unused" })}
            >
              {text.takeIn}
            </button>
          </p>
        )}
        <DraftDistribution setup={setup} />
        {problems.some((problem) => problem.findings.some(isSuggestion)) && (
          <label class="setup-inline muted small">
            <input
              type="checkbox"
              checked={showsStyle.value}
              onChange={(event) => (showsStyle.value = event.currentTarget.checked)}
            />
            {text.style}
          </label>
        )}
      </div>
      {preset.value !== undefined && load && <ClassCapacity load={load} pupils={peopleIn(setup)} />}
      <Drop />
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
  const isShort = hints.length <= OPEN_HINTS_MAX && !hints.every(isAboutPackaging);
  const iconButton = (action: string, icon: IconName, request: Change, { kind = "", isOff = false } = {}) => (
    <button
      type="button"
      class={`button plain icon compact ${kind}`}
      aria-label={action}
      title={action}
      disabled={isOff}
      onClick={() => void change(id, request)}
    >
      <Icon name={icon} />
    </button>
  );
  const button = (action: string, onClick: () => void) => (
    <button type="button" class="button plain compact" aria-label={`${action}: ${title}`} onClick={onClick}>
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
          {problem.package !== null && button(text.preview, () => setDialog("preview"))}
          {problem.package?.isEditable === true &&
            button(text.edit, () => void withToast(async () => await openSaved(id)))}
          {problem.package?.isEditable === false && button(text.edit, () => setDialog("basics"))}
          {button(text.change, () => setDialog("change"))}
          {iconButton(text.up(title), "send", { type: "move", to: at - 1 }, { isOff: at === 0 })}
          {iconButton(
            text.down(title),
            "send",
            { type: "move", to: at + 1 },
            { kind: "setup-down", isOff: at === count - 1 },
          )}
          {iconButton(text.remove(title), "close", { type: "leave-out" })}
        </span>
      </div>
      <Facts problem={problem} />
      <KnownTests problems={knownProblemsOf({ problems: [problem] })} />
      {errors.length > 0 && <Findings problem={id} findings={errors} />}
      <div class="setup-checks">
        {problem.package !== null && (
          <Judging
            judging={problem.judging}
            isRight={!problem.package.hasIntendedFailure && !findings.some(({ rule }) => MISJUDGED.has(rule))}
            count={problem.package.submissions}
          />
        )}
        {hints.length > 0 && (
          <details open={isShort || hints.some(({ rule }) => DOUBTS.has(rule))}>
            <summary>{text.hints(hints.length)}</summary>
            <Findings problem={id} findings={hints} />
          </details>
        )}
      </div>
      {dialog === "preview" && <Preview problem={id} onClose={close} />}
      {dialog === "tests" && <ReplaceTests problem={id} title={title} isRunning={false} onClose={close} />}
      {dialog === "basics" && <BasicsDialog problem={id} title={title} onClose={close} />}
      {dialog === "change" && (
        <ChangeProblem problem={problem} onReplaceTests={() => setDialog("tests")} onClose={close} />
      )}
    </li>
  );
}

/** Summarizes a package. */
function Facts({ problem }: { readonly problem: SetupProblem }) {
  const text = setupTexts().problems;
  const { package: found } = problem;
  if (found === null) return <p class="tone-bad setup-state">{text.unread}</p>;
  const facts = [
    text.tests(found.tests, found.samples),
    ...(found.submissions > 0 ? [text.solutions(found.submissions)] : []),
    found.timeFrom === "none" ? text.noTime : text.time(milliseconds(found.timeMs)),
    bytes(found.memoryMiB * MIB),
    ...(found.interactive ? [text.interactive] : []),
    ...(found.scoring ? [text.scoring] : []),
  ];
  return <p class="muted small">{facts.join(" · ")}</p>;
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

/** Publishes the contest as a static website, after showing what becomes public. */
import { useEffect, useState } from "preact/hooks";
import { withBase } from "../../base.ts";
import { errorText } from "../../error-text.ts";
import { call, type ReplyOf, type RequestOf } from "../../node.ts";
import { Dialog } from "../../parts/dialog.tsx";
import { Icon } from "../../parts/icon.tsx";
import { bytes } from "../../parts/quantity.ts";
import { isClass } from "../../state/classroom.ts";
import { life } from "../../state/contest.ts";
import { openTexts } from "../../texts/en/organizer/decisions.ts";
import { reviewTexts } from "../../texts/en/organizer/review.ts";
import { websiteTexts } from "../../texts/en/organizer/website.ts";
import { t } from "../../texts/index.ts";
import { ErrorMessage } from "../parts.tsx";

type Choices = RequestOf<"plan-website">;
type Summary = ReplyOf<"plan-website">["contests"][number];

export function Website() {
  const words = websiteTexts();
  const [isOpen, setOpen] = useState(false);
  const isOver = life.value?.over === true;
  return (
    <>
      <p>{isOver ? words.more : words.notOver}</p>
      <button type="button" class="button" disabled={!isOver} onClick={() => setOpen(true)}>
        {words.title}
      </button>
      {isOpen && (
        <Dialog title={words.title} onClose={() => setOpen(false)}>
          <Form />
        </Dialog>
      )}
    </>
  );
}

function Form() {
  const words = websiteTexts();
  const [choices, setChoices] = useState<Choices>({
    isAnonymous: false,
    sources: "accepted",
    hasSolutions: false,
    isProblemsOnly: isClass.peek(),
  });
  const [plan, setPlan] = useState<{ readonly choices: Choices; readonly summary: Summary | undefined } | null>(null);
  const [fault, setFault] = useState<string | null>(null);
  const [written, setWritten] = useState<"writing" | number | null>(null);
  useEffect(() => {
    const leaving = new AbortController();
    setFault(null);
    setWritten(null);
    call("plan-website", choices, leaving.signal).then(
      ({ contests }) => setPlan({ choices, summary: contests[0] }),
      (error: unknown) => leaving.signal.aborted || setFault(errorText(error)),
    );
    return () => leaving.abort();
  }, [choices]);
  // Nothing can be downloaded that has not been listed.
  const summary = plan?.choices === choices ? plan.summary : undefined;
  const hasResults = choices.isProblemsOnly !== true;
  const isWriting = written === "writing";
  const save = async (): Promise<void> => {
    setWritten("writing");
    setFault(null);
    try {
      const { file, bytes: size } = await call("write-website", choices);
      Object.assign(document.createElement("a"), { href: withBase(`/downloads/${file}`), download: file }).click();
      setWritten(size);
    } catch (error) {
      setFault(errorText(error));
      setWritten(null);
    }
  };
  return (
    <>
      <label class="setup-choice">
        <input
          type="checkbox"
          checked={!hasResults}
          disabled={isWriting}
          onChange={(event) => setChoices({ ...choices, isProblemsOnly: event.currentTarget.checked })}
        />
        {words.problemsOnly}
      </label>
      {hasResults && (
        <label class="setup-choice">
          <input
            type="checkbox"
            checked={choices.isAnonymous}
            disabled={isWriting}
            onChange={({ currentTarget: { checked } }) =>
              setChoices({ ...choices, isAnonymous: checked, sources: checked ? "none" : choices.sources })
            }
          />
          {words.anonymous}
        </label>
      )}
      <label class="setup-choice">
        <input
          type="checkbox"
          checked={choices.hasSolutions}
          disabled={isWriting}
          onChange={(event) => setChoices({ ...choices, hasSolutions: event.currentTarget.checked })}
        />
        {words.solutions}
      </label>
      {hasResults && (
        <label class="field">
          {words.sources}
          <select
            class="input"
            value={choices.sources}
            disabled={isWriting}
            onChange={(event) => setChoices({ ...choices, sources: event.currentTarget.value as Choices["sources"] })}
          >
            {Object.entries(words.sourceChoices).map(([value, text]) => (
              <option key={value} value={value}>
                {text}
              </option>
            ))}
          </select>
        </label>
      )}
      <h3>{words.contents}</h3>
      {summary === undefined ? fault === null && <span class="spinner" /> : <Contents summary={summary} />}
      <div role="status">
        <ErrorMessage text={fault} />
        {isWriting && <p class="muted">{words.writing}</p>}
        {typeof written === "number" && <p class="message tone-good">{words.written(bytes(written))}</p>}
      </div>
      <div class="dialog-actions">
        <button
          type="button"
          class={isWriting ? "button" : "button primary"}
          disabled={summary === undefined || isWriting}
          aria-busy={isWriting}
          onClick={() => void save()}
        >
          {isWriting ? <span class="spinner" /> : <Icon name="download" />}
          {words.download}
        </button>
      </div>
    </>
  );
}

function Contents({ summary }: { readonly summary: Summary }) {
  const words = websiteTexts();
  const { kind, problems, teams, isAnonymous, announcements, sources, remarks } = summary;
  const remarkText = (remark: Summary["remarks"][number]): string => {
    if (remark.type === "not-finalized") return words.notFinalized;
    if (remark.type === "late-facts") return reviewTexts().lateArrived;
    if (remark.type === "open-items") return `${openTexts().summary(remark.count)}.`;
    if (remark.type === "no-tests") return words.noTests(remark.problems.join(", "));
    if (remark.type === "suspected-names")
      return words.suspected(`${words.parts[remark.part]} ${remark.problem ?? ""}`.trim(), remark.words.join(", "));
    if (remark.type === "no-compiler") return words.noCompiler(t().editor.languages[remark.language]);
    return remark.type === "frozen" ? words.frozen(remark.count) : words.namedSources(remark.count);
  };
  return (
    <>
      <ul class="end-open">
        {problems.map(({ label, name, hasStatement, tests, hasEditorial, referenceSolutions }) => (
          <li key={label}>
            <strong>
              {label}. {name}
            </strong>
            {hasStatement &&
              `: ${[words.statement, tests === null ? words.samples : words.tests(tests), hasEditorial && words.editorial, referenceSolutions > 0 && words.references(referenceSolutions)].filter(Boolean).join(", ")}`}
          </li>
        ))}
        {kind === "archive" && (
          <>
            <li>{isAnonymous ? words.numberedBoard(teams) : words.namedBoard(teams)}</li>
            <li>{words.announcements(announcements)}</li>
            <li>{words.published(sources)}</li>
          </>
        )}
      </ul>
      {kind === "problems" && <p class="muted">{words.problemsOnlyMore}</p>}
      {isAnonymous && sources > 0 && <p class="message tone-slow">{words.recognizable}</p>}
      {remarks.map(remarkText).map((text) => (
        <p key={text} class="message tone-slow">
          {text}
        </p>
      ))}
    </>
  );
}

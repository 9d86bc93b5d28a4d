/** The organizers' view of clarifications and announcements. */
import { useEffect, useMemo, useState } from "preact/hooks";
import { call } from "../../node.ts";
import { Icon } from "../../parts/icon.tsx";
import { lazy } from "../../parts/lazy.tsx";
import { MessageText } from "../../parts/message-text.tsx";
import { Ago } from "../../parts/time.tsx";
import { resource } from "../../resource.ts";
import { ANSWERED_MAX, clarifications, labelOf, problems, isJuryLink, status } from "../../state/contest.ts";
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";
import { t } from "../../texts/index.ts";
import { ActionButton } from "../action-button.tsx";
import { issueCommand } from "../commands.ts";
import { type Audience, AudienceField } from "./audience-field.tsx";
import { OpenQuestions, QuestionCard } from "./question-card.tsx";
import { juryQuestions, openQuestions, organizerName, questions } from "./state.ts";

const CHARACTERS_MAX = 4_000;

const OwnQuestions = lazy(async () => (await import("../../views/questions.tsx")).QuestionsView);

/** `/questions`. A contestant who organizes keeps their own, and answers on the dashboard. */
export function OrganizerQuestions() {
  if (status.value?.role !== "sage") return <OwnQuestions />;
  return (
    <div class="sheet">
      <div class="sheet-head">
        <h1>{t().frame.questions}</h1>
      </div>
      <Clarifications />
    </div>
  );
}

export function Clarifications() {
  const words = dashboardTexts().questions;
  return (
    <div class="dashboard-columns">
      <section>
        <h2>{words.waiting}</h2>
        <OpenQuestions />
        <AnsweredQuestions />
      </section>
      <aside>
        {!isJuryLink.value && <NoticeForm />}
        <ol class="entries">
          {clarifications.value?.notices.toReversed().map(({ id, at, by, problem, text, audience }) => (
            <li key={id} class="card entry notice">
              <p class="entry-head">
                <strong>{organizerName(by)}</strong>
                {audience !== undefined && <span>→ {audience}</span>}
                {problem !== null && <span>{t().questions.problem(labelOf(problem))}</span>}
                <Ago at={at} />
              </p>
              <MessageText text={text} />
            </li>
          ))}
        </ol>
      </aside>
    </div>
  );
}

/** The page has only the latest ones, so the node searches. */
function AnsweredQuestions() {
  const words = dashboardTexts().questions;
  const [search, setSearch] = useState("");
  const found = useMemo(
    () => (search.trim() === "" ? null : resource("clarifications", { answeredMax: ANSWERED_MAX, search })),
    [search],
  );
  useEffect(() => () => found?.close(), [found]);

  const open = new Set(openQuestions.value.map(({ id }) => id));
  const omitted = clarifications.value?.omitted ?? 0;
  const answered = (found?.value ? juryQuestions(found.value.questions) : questions.value)
    .filter((question) => question.answers.length > 0 && !open.has(question.id))
    .toSorted((a, b) => (b.answers.at(-1)?.at ?? 0) - (a.answers.at(-1)?.at ?? 0));
  if (answered.length === 0 && omitted === 0) return null;
  return (
    <>
      <h2>{words.answered}</h2>
      {omitted > 0 && (
        <label class="field">
          {words.search(omitted)}
          <input
            class="input"
            type="search"
            maxLength={200}
            value={search}
            onInput={(event) => setSearch(event.currentTarget.value)}
          />
        </label>
      )}
      <ol class="entries">
        {answered.map((question) => (
          <QuestionCard key={question.id} question={question} />
        ))}
      </ol>
    </>
  );
}

function NoticeForm() {
  const words = dashboardTexts().notice;
  const [text, setText] = useState("");
  const [problem, setProblem] = useState("");
  const [audience, setAudience] = useState<Audience | null>(null);
  return (
    <div class="card padded dashboard-form">
      <h2>{words.title}</h2>
      <AudienceField onChange={setAudience} />
      <label class="field">
        {t().questions.about}
        <select class="input" value={problem} onChange={(event) => setProblem(event.currentTarget.value)}>
          <option value="">{t().questions.general}</option>
          {problems.value?.map(({ id, label, name }) => (
            <option key={id} value={id}>
              {label}. {name}
            </option>
          ))}
        </select>
      </label>
      <label class="field">
        {words.text}
        <textarea
          class="input"
          maxLength={CHARACTERS_MAX}
          value={text}
          onInput={(event) => setText(event.currentTarget.value)}
        />
      </label>
      <ActionButton
        class="primary"
        disabled={text.trim() === ""}
        confirm={{
          title: words.title,
          text: (
            <>
              <MessageText text={text.trim()} />
              <p class="muted">{audience === null ? words.more : words.onlyFor(audience.name)}</p>
            </>
          ),
          yes: words.send,
        }}
        onAction={async () => {
          const message = { problem: problem === "" ? null : problem, text: text.trim() };
          if (audience !== null) {
            await call("send-message", { ...audience.recipients, ...message });
            return setText("");
          }
          const given = await issueCommand({ type: "notice", ...message });
          setText("");
          return given;
        }}
      >
        <Icon name="send" />
        {words.send}
      </ActionButton>
    </div>
  );
}

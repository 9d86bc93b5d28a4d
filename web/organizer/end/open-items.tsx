/** The host's list of everything that could still change a rank or a grade, with the answers to each item. */
import { computed } from "@preact/signals";
import { useEffect, useState } from "preact/hooks";
import {
  type Answer,
  type OpenItem,
  type OpenKind,
  previewLines,
  sentenceOf,
  UNFOLDED_ITEMS_MAX,
} from "../../../src/api/views/index.ts";
import { connection } from "../../events.ts";
import { call } from "../../node.ts";
import { Icon } from "../../parts/icon.tsx";
import { usePolled } from "../../parts/polled.ts";
import { wallTime } from "../../parts/time.tsx";
import { resource } from "../../resource.ts";
import { life } from "../../state/contest.ts";
import { openTexts } from "../../texts/en/organizer/open-items.ts";
import { useResource } from "../../use-resource.ts";
import { ActionButton } from "../action-button.tsx";
import { ImportWork } from "../class/import-work.tsx";
import { juryPath, mainFilter } from "../jury/paths.ts";
import { saveGrades } from "./save-grades.ts";

export const openReply = resource("open-items", { previews: true });

/** Null until loaded. */
export const openItems = computed(() => (life.value === null ? null : (openReply.value?.items ?? null)));

/** The dashboard's clock, queue and questions show these already. */
const ROUTINE: ReadonlySet<OpenKind> = new Set(["running", "extra-time", "delivering", "unjudged", "questions"]);

export const notableItems = computed(() => (openItems.value ?? []).filter(({ kind }) => !ROUTINE.has(kind)));

const ANSWERS = ["accept", "decline"] as const;
const CHANGES_MAX = 3;
const SENTENCES_MAX = 10;

interface OpenItemsProps {
  readonly onDashboard?: boolean;
  /** A kind that this view shows in more detail. */
  readonly except?: OpenKind;
}

export function OpenItems({ onDashboard = false, except }: OpenItemsProps) {
  const words = openTexts();
  usePolled(openReply);
  // The reply of another view may be seconds old, and a verdict does not renew it.
  useEffect(() => void openReply.reload(), []);
  const items = onDashboard ? notableItems.value.filter(({ kind }) => kind !== except) : openItems.value;
  if (life.value !== null && openReply.fault !== null) return <p class="message tone-bad">{openReply.fault}</p>;
  if (items === null || (onDashboard && items.length === 0)) return null;
  if (items.length === 0 && connection.value !== "open") return <p class="message">{words.unknown}</p>;
  if (items.length === 0)
    return (
      <p class="message tone-good open-none">
        <Icon name="check" />
        {words.settled}
      </p>
    );
  const groups = [...new Set(items.map(({ kind }) => kind))].map((kind) => ({
    kind,
    items: items.filter((item) => item.kind === kind),
  }));
  // A single item has no heading, and would seem to belong to the group above it.
  groups.sort((a, b) => Number(a.items.length > 1) - Number(b.items.length > 1));
  return (
    <section class="card open-items" aria-label={words.title}>
      <h2>{onDashboard ? words.title : words.summary(items.length)}</h2>
      <ul>
        {groups.map((group) => (
          <Kind key={group.kind} {...group} />
        ))}
      </ul>
    </section>
  );
}

function Kind({ kind, items }: { readonly kind: OpenKind; readonly items: readonly OpenItem[] }) {
  const words = openTexts();
  const [showsAll, setShowsAll] = useState(false);
  const shown = showsAll ? items : items.slice(0, UNFOLDED_ITEMS_MAX);
  return (
    <>
      {items.length > 1 && (
        <li class="open-kind">
          <strong>{words.ofKind(kind, items.length)}</strong>
          <div class="open-answers">
            {shown.length < items.length && (
              <button type="button" class="button compact plain" onClick={() => setShowsAll(true)}>
                {words.showAll(items.length)}
              </button>
            )}
            {ANSWERS.map((answer) => (
              <AnswerButton key={answer} items={items} answer={answer} label={words.all[answer]} />
            ))}
          </div>
        </li>
      )}
      {shown.map((item) => (
        <Row key={item.id} item={item} />
      ))}
    </>
  );
}

function Row({ item }: { readonly item: OpenItem }) {
  const words = openTexts();
  const { kind, isWaiting, advice, holdsTestsUntil } = item;
  const notes = [advice, holdsTestsUntil && words.holds(wallTime(holdsTestsUntil))].filter(Boolean);
  return (
    <li data-kind={kind}>
      <span class={`open-state tone-${isWaiting ? "pending" : "slow"}`}>
        {isWaiting ? words.waiting : words.decide}
      </span>
      <div class="open-text">
        <p>
          {sentenceOf(item)} <ReviewLink item={item} />
        </p>
        {notes.length > 0 && <p class="muted small">{notes.join(" ")}</p>}
        {ANSWERS.map((answer) => {
          const preview = item[answer]?.preview;
          if (preview === undefined || preview.changes.length === 0) return null;
          return (
            <p key={answer} class="small">
              {words.effect[answer]} <strong>{previewLines(preview, CHANGES_MAX).join(" · ")}</strong>
            </p>
          );
        })}
      </div>
      <div class="open-answers">
        {kind === "unheard" && <ImportWork class="compact" />}
        {kind === "unjudged" && (
          <ActionButton class="compact" onAction={async () => await saveGrades("xlsx", true)}>
            {words.judgeHere}
          </ActionButton>
        )}
        {ANSWERS.map((answer) => (
          <AnswerButton key={answer} items={[item]} answer={answer} label={item[answer]?.label ?? ""} />
        ))}
      </div>
    </li>
  );
}

const VIEWS: Partial<Record<OpenKind, string>> = {
  questions: "/dashboard/questions",
  "judge-errors": "/dashboard/judging",
};
const VERDICTS: Partial<Record<OpenKind, string>> = { unjudged: "pending", disputes: "disputed" };

function ReviewLink({ item: { kind, submission, rejudging } }: { readonly item: OpenItem }) {
  const { review } = openTexts();
  const verdict = VERDICTS[kind];
  if (verdict !== undefined)
    return (
      <a href={juryPath()} onClick={() => (mainFilter.value = { verdict })}>
        {review}
      </a>
    );
  const href = VIEWS[kind] ?? (rejudging && `/rejudging/${rejudging}`) ?? (submission && juryPath(submission));
  return href === undefined ? null : <a href={href}>{review}</a>;
}

interface AnswerProps {
  readonly items: readonly OpenItem[];
  readonly answer: Answer;
}

function AnswerButton({ items, answer, label }: AnswerProps & { readonly label: string }) {
  const answerable = items.filter((item) => item[answer] !== undefined);
  const ids = answerable.map(({ id }) => id);
  if (ids.length === 0) return null;
  return (
    <ActionButton
      // An item that arrives meanwhile closes the dialog, so that it is not answered unseen.
      key={ids.join()}
      class="compact"
      confirm={{ title: label, text: <Consequences items={answerable} answer={answer} />, yes: label }}
      onAction={async (decision) =>
        await call("answer-items", { ids, answer, ...decision }).finally(() => void openReply.reload())
      }
    >
      {label}
    </ActionButton>
  );
}

function Consequences({ items, answer }: AnswerProps) {
  const { value: preview, fault } = useResource("preview-answer", { ids: items.map(({ id }) => id), answer });
  return (
    <div class="open-consequences">
      <Sentences items={items} />
      <p>{[...new Set(items.map((item) => item[answer]?.text))].join(" ")}</p>
      <div class="message open-preview" role="status">
        {preview === null
          ? (fault ?? <span class="spinner" />)
          : previewLines(preview).map((line, index) => <strong key={index}>{line}</strong>)}
      </div>
    </div>
  );
}

export function Sentences({ items }: { readonly items: readonly OpenItem[] }) {
  return (
    <div>
      {items.slice(0, SENTENCES_MAX).map((item) => (
        <p key={item.id}>{sentenceOf(item)}</p>
      ))}
      {items.length > SENTENCES_MAX && <p>{openTexts().more(items.length - SENTENCES_MAX)}</p>}
    </div>
  );
}

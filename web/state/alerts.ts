/**
 * Notifies the user of verdicts, answers, announcements, updated tests, and the start and end. Every tab shows a toast.
 * If the user turned on desktop notifications, one tab shows them.
 *
 * `hello` says what kind of page this is. A notice is an event from the node.
 *
 * A *dismissed* submission no longer counts, and a *moved* one counts at another time. A verdict is *corrected* if the
 * organizer's machine got another result, and has an `override` if the jury changed it.
 */
import { computed, effect, signal } from "@preact/signals";
import { logFailure, expectError } from "../../system/errors/index.ts";
import type { Notice, SubmissionView } from "../../sessions/index.ts";
import { connection, isListeningTab, onEvent } from "../events.ts";
import { dismissErrors, toast } from "../parts/announce.tsx";
import type { Tone } from "../parts/verdict.tsx";
import { go, route } from "../router.ts";
import { t } from "../texts/index.ts";
import { hello, home, labelOf, status, submissionOf } from "./contest.ts";
import { delivered } from "./outbox.ts";
import { describeResult } from "./results.ts";
import { read, write } from "./settings.ts";
import { afterEnd } from "./classroom.ts";
import { unlessDelayed } from "./waiting.ts";

export type Permission = NotificationPermission | "unsupported";

export const permission = signal<Permission>("Notification" in globalThis ? Notification.permission : "unsupported");

/** The number of alerts while the tab was hidden. The title shows it, because plain HTTP allows no notifications. */
export const unseen = signal(0);

interface Alert {
  /** Each id is announced once, even after a restart of the node or the page. */
  readonly id: string;
  readonly title: string;
  readonly text: string;
  readonly href: string;
  readonly tone: Tone;
}

const NOTIFIED_KEY = "dikast/told";
const NOTIFIED_MAX = 300;

function wasNotified(id: string): boolean {
  return (read(NOTIFIED_KEY) ?? "").split("\n").includes(id);
}

function showOnDesktop({ id, title, text, href }: Alert): void {
  try {
    const notification = new Notification(title, { body: text, tag: id });
    notification.addEventListener("click", () => {
      window.focus();
      go(href);
      notification.close();
    });
  } catch (error) {
    // Chrome for Android grants the permission, but its constructor always throws.
    expectError(error, "TypeError");
    permission.value = "unsupported";
  }
}

function notify(alert: Alert): void {
  const { id, title, text, href, tone } = alert;
  if (!wasNotified(id)) {
    toast(text === "" ? title : `${title}: ${text}`, { tone, href });
    if (document.hidden) unseen.value += 1;
    if (isListeningTab() && permission.peek() === "granted" && !document.hasFocus()) showOnDesktop(alert);
  }
  // Delayed, so that other tabs that receive the same event also show it.
  setTimeout(() => {
    const notified = (read(NOTIFIED_KEY) ?? "").split("\n").filter((earlier) => earlier !== id);
    write(NOTIFIED_KEY, [...notified, id].slice(-NOTIFIED_MAX).join("\n"));
  }, 1000);
}

/**
 * Each submission's outcome as this page last saw it, and the changes that it has announced. Only a verdict that
 * differs from an earlier outcome is announced, so those that were known when the page opened are not.
 */
const lastOutcomes = new Map<string, string | null>();

/** Corrections are rare, so the first view does not load their texts. */
async function correctionText(): Promise<string> {
  const texts = await unlessDelayed(import("../texts/en/disputes.ts")).catch(logFailure("load an alert's text"));
  return texts?.disputeTexts().confirmation.corrected ?? "";
}

/** The time of each moved submission, by its id. A team is also told when one moves back. */
const movedTo = new Map<string, number>();

/** The organizer has changed the time at which a submission counts, or has dismissed it. */
async function onMovedOrDismissed(view: SubmissionView): Promise<void> {
  const { submission, problem, dismissed, receivedAt } = view;
  const previousTime = movedTo.get(submission);
  if (view.movedMs !== undefined && receivedAt !== null) movedTo.set(submission, receivedAt);
  const text = (await import("../submissions/change.ts").catch(logFailure("load an alert's text")))?.changeText(
    view,
    previousTime,
  );
  const id = `${submission.slice(0, 16)}/${dismissed === undefined ? receivedAt : "dismissed"}`;
  if (text === undefined || lastOutcomes.has(id)) return;
  lastOutcomes.set(id, null);
  notify({ id, title: labelOf(problem), text, href: `/submissions/${submission}`, tone: "slow" });
}

/** Checks the final result against the user's own submissions, and reports the outcome. */
async function onFinal(version: string): Promise<void> {
  const outcome = await (
    await import("../board/result-check.tsx").catch(logFailure("load the check of the results"))
  )?.currentOutcome();
  // The scoreboard shows the same line.
  if (outcome === undefined || route.peek()[0] === "board") return;
  notify({ ...outcome, id: `${hello.peek()?.node}/${version}`, text: "", href: "/board" });
}

async function onSubmission(view: SubmissionView): Promise<void> {
  if (view.dismissed !== undefined || view.movedMs !== undefined || movedTo.has(view.submission))
    void onMovedOrDismissed(view);

  const { submission, problem, verdict, attempt } = view;
  const previousOutcome = lastOutcomes.get(submission);
  const isCorrected = view.confirmation === "corrected";
  const outcome = `${verdict}${view.override?.at ?? ""}${isCorrected ? "/corrected" : ""}`;
  lastOutcomes.set(submission, outcome);
  if (verdict === null || previousOutcome === undefined || previousOutcome === outcome) return;
  // The submission's own page shows it.
  if (document.hasFocus() && route.peek()[1] === submission) return;

  const result = describeResult(view);
  const remark = view.practice ? t().submissions[afterEnd.value] : "";
  notify({
    id: `${submission.slice(0, 16)}/${attempt}/${outcome}`,
    title: t().submissions.verdictOf(labelOf(problem), result.text),
    text: view.override?.reason ?? (isCorrected ? await correctionText() : remark),
    href: `/submissions/${submission}`,
    tone: result.tone,
  });
}

/** An announcement without its markup. The first view does not need the parser otherwise. */
async function plainTextOf(text: string): Promise<string> {
  const parser = await unlessDelayed(import("../parts/message-text.tsx")).catch(logFailure("load the text parser"));
  return parser?.plainMessage(text) ?? text;
}

async function onNotice(notice: Notice): Promise<void> {
  const words = t().alerts;
  if (hello.peek()?.organizes === true) {
    // These views already show the question.
    const isSeen = ["dashboard", "questions"].includes(route.peek().join("/") || home.peek()) && document.hasFocus();
    if (notice.type === "question-asked" && !isSeen)
      notify({ id: notice.question, title: words.asked, text: "", href: "/dashboard", tone: "pending" });
    // Organizers are not notified of their own announcements.
    if (status.peek()?.role === "sage") return;
  }

  const defaults = { text: "", href: "/questions", tone: "pending" } as const;
  if (notice.type === "notice-posted") {
    const label = notice.problem === null ? null : labelOf(notice.problem);
    const title = label === null ? words.notice : `${words.notice} · ${label}`;
    notify({ ...defaults, id: notice.id, title, text: await plainTextOf(notice.text) });
  } else if (notice.type === "question-answered" && submissionOf(notice.question) !== undefined) {
    // An answer that names a submission is a comment on it. There can be several, so the id includes the time.
    const [id, href] = [`${notice.question}/${Math.floor(Date.now() / 5_000)}`, `/submissions/${notice.question}`];
    notify({ ...defaults, id, title: t().questions.comment, href });
  } else if (notice.type === "question-answered") {
    const title = notice.toAll ? words.answerToAll : words.answer;
    notify({ ...defaults, id: `${notice.question}/answer`, title });
  } else if (notice.type === "contest-changed" && notice.change === "message") {
    const { alertsForMessages } = await import("./messages.ts");
    for (const alert of await alertsForMessages(notice.at)) notify({ ...defaults, ...alert });
  } else if (notice.type === "contest-changed" && notice.change === "replace") {
    const label = notice.problem === undefined ? null : labelOf(notice.problem);
    const title = label === null ? words.replaced : words.replacedOf(label);
    const href = label === null ? "/problems" : `/problems/${encodeURIComponent(label)}`;
    notify({ ...defaults, id: `replaced/${notice.at}`, title, text: words.replacedMore, href });
  }
}

/** Call once at startup. */
export function startAlerts(): void {
  document.addEventListener("visibilitychange", () => (unseen.value = document.hidden ? unseen.peek() : 0));
  onEvent((event) => {
    if (event.type === "submission") void onSubmission(event.submission);
    else if (event.type === "notice") void onNotice(event.notice);
  });

  // A refusal is out of date once the contest starts or resumes, or its host is back.
  const isUnderWay = computed(
    () => connection.value === "open" && status.value?.phase === "running" && !status.value.paused,
  );
  effect(() => void (isUnderWay.value && dismissErrors()));

  // The start and the end.
  let phase: string | undefined;
  effect(() => {
    const currentPhase = status.value?.phase;
    if (phase === "waiting" && currentPhase === "running") {
      const id = `${status.peek()?.contest.slice(0, 16)}/${hello.peek()?.node}/started`;
      notify({ id, title: t().alerts.started, text: "", href: "/problems", tone: "good" });
    }
    // A contest can be extended after its end, so the id includes the end time.
    if (phase === "running" && currentPhase === "ended") {
      const id = `${hello.peek()?.node}/over/${status.peek()?.endsAt}`;
      const isSage = status.peek()?.role === "sage";
      const href = hello.peek()?.organizes === true ? "/results" : "/problems";
      notify({ id, title: t().alerts.over, text: isSage ? "" : t().alerts.overMore, href, tone: "pending" });
    }
    phase = currentPhase ?? phase;
  });

  // The final result, once for each version of it.
  let checkedVersion = "";
  effect(() => {
    const { final, asOf, frozen, role } = status.value ?? {};
    const version = `final/${asOf}/${frozen}`;
    if (final !== true || role === "sage" || hello.peek()?.archived === true || version === checkedVersion) return;
    checkedVersion = version;
    void onFinal(version);
  });

  // Submissions that were saved during an outage, and have now been sent.
  let announcedCount = 0;
  effect(() => {
    for (const { problem, submission } of delivered.value.slice(announcedCount)) {
      toast(t().editor.sentLater(labelOf(problem)), { href: `/submissions/${submission}` });
    }
    announcedCount = delivered.value.length;
  });
}

/** What all views know of the contest: who we are, its state, its time, its problems and our submissions. */
import { computed, signal } from "@preact/signals";
import type { PageEvent } from "../../src/api/operations/index.ts";
import type { Status, SubmissionView } from "../../sessions/index.ts";
import { onEvent } from "../events.ts";
import { resource } from "../resource.ts";

type Hello = Extract<PageEvent, { readonly type: "hello" }>;

type Step = Extract<PageEvent, { readonly type: "starting" }>;

/** The node's greeting: whether it takes part in a contest. Null until it has answered once. */
export const hello = signal<Hello | null>(null);

/** What `/` shows. */
export const home = computed(() => (hello.value?.organizes === true ? "dashboard" : "problems"));

/** A node that was here before is on its way back: what the page knows stays. */
export const isRestarting = signal(false);

/** Why the node ended for good, in its own words; null: it runs, or is only away. */
export const ended = signal<string | null>(null);

/** What has happened while the node starts. */
export const starting = signal<readonly Step[]>([]);

const statusReply = resource("status", {});
const problemsReply = resource("problems", {});
const lifeReply = resource("life", {});
const clarificationsReply = resource("clarifications", {});
/** Points of the problems, the judge's prices, this node's name. */
export const nodeInfo = resource("node", {});

export const status = computed<Status | null>(() =>
  hello.value?.state !== "contest" ? null : (statusReply.value?.status ?? null),
);
/** Why the node tells nothing, in its own words: it does not know this browser. */
export const refusal = computed(() => (status.value === null ? statusReply.fault : null));
export const problems = computed(() => problemsReply.value?.problems ?? null);
/** Unknown until there is a log. */
const hasBegun = computed(() => status.value?.phase === "running" || status.value?.phase === "ended");
export const life = computed(() => (hasBegun.value ? (lifeReply.value?.life ?? null) : null));
export const clarifications = computed(() => (hasBegun.value ? clarificationsReply.value : null));

onEvent((event) => {
  if (event.type === "hello") {
    isRestarting.value = event.state === "starting" && hello.peek()?.state === "contest";
    // Editors stay open while the node comes back.
    if (!isRestarting.value) hello.value = event;
    starting.value = [];
    ended.value = null;
  }
  if (event.type === "ended") ended.value = event.message;
  if (event.type === "starting") starting.value = [...starting.value, event];
  if (event.type === "status") statusReply.update((reply) => ({ ...reply, status: event.status }));
});

/** The contest's time: this machine's clock, corrected as the node corrects its own. */
export function contestNow(): number {
  return Date.now() + (status.peek()?.clock.offsetMs ?? 0);
}

// ---- Own submissions

/** More than anybody hands in; the newest ones. */
const SUBMISSIONS_MAX = 1000;

const own = computed(() => (hello.value?.state === "contest" ? hello.value.node : null));
const submissionsReply = resource("submissions", () => ({ of: own.peek(), countMax: SUBMISSIONS_MAX }));

/** Own submissions, newest first. Null until they are known. */
export const submissions = computed<readonly SubmissionView[] | null>(() => {
  if (own.value === null) return null;
  const views = submissionsReply.value?.submissions;
  return views === undefined ? null : views.toSorted((a, b) => timeOf(b) - timeOf(a));
});

export function submissionOf(id: string): SubmissionView | undefined {
  return submissions.value?.find(({ submission }) => submission === id);
}

export function timeOf({ sentAt, receivedAt }: SubmissionView): number {
  return sentAt ?? receivedAt ?? Number.MAX_SAFE_INTEGER;
}

onEvent((event) => {
  if (event.type !== "submission") return;
  const { submission } = event;
  submissionsReply.update((reply) => ({ ...reply, submissions: withView(reply.submissions, submission) }));
});

function withView(views: readonly SubmissionView[], view: SubmissionView): readonly SubmissionView[] {
  const at = views.findIndex(({ submission }) => submission === view.submission);
  return at < 0 ? [...views, view] : views.with(at, view);
}

/** What a problem's own submissions have come to, for lists and tabs. */
export type ProblemResult = "solved" | "partial" | "tried" | "pending" | "none";

export function resultOf(problem: string): ProblemResult {
  const views = submissions.value?.filter((each) => each.problem === problem && !each.practice) ?? [];
  if (views.some(({ verdict }) => verdict === "AC")) return "solved";
  // A judge's error is no try: it is judged again, or the organizers decide.
  if (views.some(({ verdict }) => verdict === null || verdict === "JE")) return "pending";
  if (views.some(({ scoreMicros }) => (scoreMicros ?? 0) > 0)) return "partial";
  return views.length > 0 ? "tried" : "none";
}

/** `A` for a problem's id; the id itself while the problems are not known. */
export function labelOf(problem: string): string {
  return problems.value?.find(({ id }) => id === problem)?.label ?? problem;
}

export function isOwn(submission: SubmissionView): boolean {
  return submission.submitter === own.value;
}

/** A judge's cost in the time that contestants know. */
export function virtualMs(cost: number): number {
  return cost / (nodeInfo.value?.judge.costPerVirtualMs ?? Number.POSITIVE_INFINITY);
}

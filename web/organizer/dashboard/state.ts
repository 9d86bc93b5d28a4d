/** What the evening's views share: who is there, what waits for the organizers, who they are. */
import { computed, signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { type JudgedSubmission, decodePrintRequest } from "../../../src/contest/index.ts";
import type { Hash, NodeId } from "../../../src/model/index.ts";
import type { QuestionView } from "../../../sessions/index.ts";
import { connection } from "../../events.ts";
import { resource } from "../../resource.ts";
import { clarifications, life, status } from "../../state/contest.ts";
import { standings } from "../../state/standings.ts";
import { warningsOf } from "./warnings.ts";

export const machinesReply = resource("machines", {});
export const balloonsReply = resource("balloons", {});
export const printsReply = resource("prints", {});
export const ordersReply = resource("orders", {});

/** Clocks, problems and connections change without an event. */
const POLL_INTERVAL_MS = 3_000;
/** A machine that has just come has answered by then; one that never does is not asked for like this for ever. */
const FAST_POLL_MS = 400;
const FAST_POLLS_MAX = 20;

/** For as long as the component is shown, and the page seen. */
export function useMachines(): void {
  useEffect(() => {
    let timer = 0;
    let polls = 0;
    const plan = (): void => {
      const isNew = nodes.peek()?.some((each) => each.connected && each.clockOffMs === null) ?? true;
      polls = isNew ? polls + 1 : 0;
      timer = window.setTimeout(() => void poll(), isNew && polls < FAST_POLLS_MAX ? FAST_POLL_MS : POLL_INTERVAL_MS);
    };
    const poll = async (): Promise<void> => {
      if (!document.hidden && connection.peek() === "open") await machinesReply.reload();
      plan();
    };
    plan();
    return () => clearTimeout(timer);
  }, []);
}

/** Who takes part, with a machine or as a guest. */
export const machines = computed(() => machinesReply.value?.machines ?? null);
/** Those that judge, vote and lead: guests have none. */
export const nodes = computed(() => machines.value?.filter(({ role }) => role !== "guest") ?? null);

/** `Laura`, or the end of the id of a machine without a name. */
export function organizerName(node: NodeId): string {
  const name = machinesReply.value?.organizers.find((each) => each.node === node)?.name ?? "";
  return name === "" ? node.slice(-6) : name;
}

/** What is to be printed comes as a question, too, and has its own place. */
export const questions = computed<readonly QuestionView[]>(() =>
  (clarifications.value?.questions ?? []).filter(({ text }) => text === null || decodePrintRequest(text) === undefined),
);

/** Half-written answers by question: they outlive a look at another place, and another organizer who is faster. */
const drafts = signal<ReadonlyMap<Hash, string>>(new Map());

export function draftOf(question: Hash): string {
  return drafts.value.get(question) ?? "";
}

export function saveDraft(question: Hash, text: string): void {
  const next = new Map(drafts.peek());
  if (text === "") next.delete(question);
  else next.set(question, text);
  drafts.value = next;
}

export const unanswered = computed(() => questions.value.filter(({ answers }) => answers.length === 0));

/** What waits, and what somebody here writes an answer to. The one that has waited longest comes first. */
export const openQuestions = computed(() =>
  questions.value
    .filter(({ id, answers }) => answers.length === 0 || draftOf(id) !== "")
    .toSorted((a, b) => a.at - b.at),
);

export const waitingBalloons = computed(() =>
  (balloonsReply.value?.balloons ?? []).filter(({ brought, isHidden }) => brought === null && !isHidden),
);
export const waitingPrints = computed(() => (printsReply.value?.prints ?? []).filter(({ isPrinted }) => !isPrinted));
export const deadLetters = computed(() => life.value?.deadLetters.filter(({ practice }) => !practice) ?? []);

/** Every one that counts. */
export const submissions = computed<readonly JudgedSubmission[]>(() =>
  [...(standings.value?.fold.submissions.values() ?? [])].flat(),
);

/** When the submission that has waited longest was received; null: none waits. */
const waitingSince = computed(() => {
  let since: number | null = null;
  const given = new Set(deadLetters.value.map(({ submission }) => submission));
  for (const { id, at, verdict } of submissions.value)
    if (verdict === undefined && !given.has(id)) since = Math.min(since ?? at, at);
  return since;
});

export const warnings = computed(() => {
  const state = status.value;
  if (state === null || machinesReply.value === null) return [];
  const { machines: all, diskWarning } = machinesReply.value;
  return warningsOf({ machines: all, diskWarning, status: state, waitingSince: waitingSince.value, now: Date.now() });
});

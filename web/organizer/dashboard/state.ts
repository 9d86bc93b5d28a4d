/** State that the organizer's views share. */
import { computed, signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { decodePrintRequest } from "../../../protocol/contest/index.ts";
import type { Hash, NodeId } from "../../../protocol/model/index.ts";
import type { QuestionView } from "../../../sessions/index.ts";
import { connection } from "../../events.ts";
import { connectionsReply } from "../../network/connections.tsx";
import { resource } from "../../resource.ts";
import { clarifications, life, nodeInfo, status, isJuryLink } from "../../state/contest.ts";
import { isHiddenBoard } from "../../state/rules.ts";
import { askForPatches } from "../patches.ts";
import { t } from "../../texts/index.ts";
import { warningsOf } from "./warnings.ts";
import { isClass } from "../../state/classroom.ts";

// Every tab of the organizer's page loads this file.
askForPatches();

export const machinesReply = resource("machines", { withoutGuests: true });
const balloonCounts = resource("balloons", { limit: 0 });
const publicActivity = resource("activity", {}, { isLarge: true });
const fullActivity = resource("activity", { full: true }, { isLarge: true });
export const printsReply = resource("prints", {});
export const venueReply = resource("venue", {});
export const devicesReply = resource("devices", { limit: 0 });
export const ordersReply = resource("orders", {});

/** Clocks, problems and connections change without an event. */
const POLL_INTERVAL_MS = 3_000;
/** A newly connected machine is polled faster, a limited number of times, until it has reported. */
const FAST_POLL_MS = 400;
const FAST_POLLS_MAX = 20;

/** Polls while the component is mounted and the tab is visible. */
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

/** The participants that run a node. */
export const nodes = computed(() => machinesReply.value?.machines ?? null);
/** The other participants. */
export const guestCounts = computed(() => machinesReply.value?.guests ?? { count: 0, online: 0, newestOnline: [] });

/** A freeze is respected, because contestants walk past an organizer's screen. A hidden scoreboard is not. */
export const activity = computed(() =>
  life.value === null ? null : (isHiddenBoard.value ? fullActivity : publicActivity).value,
);

/** `Laura`, or the end of the id of a machine without a name. */
export function organizerName(node: NodeId): string {
  if (isJuryLink.value) return "";
  const name = machinesReply.value?.organizers.find((each) => each.node === node)?.name ?? "";
  // The host's default name is a term that an organizer has not met.
  if (name === "sage") return t().account.organizer;
  return name === "" ? node.slice(-6) : name;
}

/** Print requests arrive as questions too, but have their own page. */
export function juryQuestions(all: readonly QuestionView[]): readonly QuestionView[] {
  return all.filter(
    ({ text, isComment }) => isComment !== true && (text === null || decodePrintRequest(text) === undefined),
  );
}

export const questions = computed(() => juryQuestions(clarifications.value?.questions ?? []));

/** Draft answers by question. They survive switching tabs, and another organizer answering first. */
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

/** The questions that are unanswered or have a draft, oldest first. */
export const openQuestions = computed(() =>
  questions.value
    .filter(({ id, answers }) => answers.length === 0 || draftOf(id) !== "")
    .toSorted((a, b) => a.at - b.at),
);

/** Most contests have no balloons. They count once someone has chosen a colour or delivered one. */
export const waitingBalloons = computed(() => {
  const counts = status.value?.window === undefined && !isClass.value ? balloonCounts.value?.counts : undefined;
  const isOn = venueReply.value?.balloons ?? venueReply.fault !== null;
  if (counts === undefined || !isOn) return 0;
  const areUsed = counts.brought > 0 || Object.keys(counts.colours).length > 0;
  return areUsed ? counts.waiting - counts.hidden : 0;
});
export const waitingPrints = computed(() => (printsReply.value?.prints ?? []).filter(({ isPrinted }) => !isPrinted));
export const deadLetters = computed(() => life.value?.deadLetters.filter(({ practice }) => !practice) ?? []);

export const warnings = computed(() => {
  const state = status.value;
  if (state === null || machinesReply.value === null) return [];
  const { machines: all, diskWarning, loadWarnings, ignoredSettings } = machinesReply.value;
  const dependents = connectionsReply.value?.network?.dependents.length ?? 0;
  return warningsOf({
    machines: all,
    diskWarning,
    batteryWarning: nodeInfo.value?.batteryWarning,
    loadWarnings,
    ignoredSettings,
    dependents,
    status: state,
    waitingSince: activity.value?.waitingSince ?? null,
    now: Date.now(),
  });
});

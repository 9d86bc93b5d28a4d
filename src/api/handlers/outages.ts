/** Tells the organizer what an outage has cost, and carries out their answer, which is kept on the organizers' desk. */
import { setTimeout as sleep } from "node:timers/promises";
import Mutex from "p-mutex";
import { validateAdminCommand } from "../../../protocol/ledger/administration/orders.ts";
import { rankedOf } from "../../../protocol/ledger/clusters/history.ts";
import { submissionsBy } from "../../../protocol/ledger/submission-index.ts";
import { formatDuration } from "../../../protocol/model/format.ts";
import { orderOf } from "../../../protocol/model/order-request.ts";
import {
  type AffectedTeam,
  compensationFor,
  type Outage,
  type OutageAnswer,
  type OutageReport,
  outageReport,
} from "../../classroom/rules/outages/index.ts";
import { ApiError } from "../client/errors.ts";
import { nameOf } from "./jury.ts";
import { assertOnline, sendToLog, startedContest } from "./machine.ts";
import type { ServiceNode } from "./node-info.ts";
import { visitsOf } from "./presence.ts";
import { type AdminCommand, outagesOf, ownOutages } from "../../../sessions/index.ts";
import { endOf, isOverForAll, withOvertime } from "../../../protocol/contest/index.ts";
import { problemsWithPretests } from "../../../protocol/ledger/secrecy/final-tests.ts";

export const OUTAGE_PREFIX = "outage/";
/** Holds the time of the last command that asked for the final results. */
const RELEASED_KEY = "final-tests-released";
/** If everyone is back, the hidden tests wait this long for an organizer who may want to give the time back. */
const ANSWER_MS = 10 * 60_000;
/** After this time a finalization fails, and says what it still lacks. */
const FINAL_TESTS_MS_MAX = 10 * 60_000;
const POLL_MS = 200;
/** A warning is one line, and the page has the whole list. */
const NAMES_MAX = 40;
const REASON = "time lost in an outage";

const answerLock = new Mutex();

function keyOf({ by, from }: Outage): string {
  return `${OUTAGE_PREFIX}${by}/${from}`;
}

/** The times when an organizer's machine was off or asleep, oldest first. */
export function outagesAt(node: ServiceNode): readonly Outage[] {
  const state = node.stateNow?.() ?? node.state;
  if (state.live === null) return [];
  const logged = outagesOf(state.live.ledger).flatMap(({ machine, off }) =>
    off.map((each) => ({ ...each, by: machine })),
  );
  // The grades must not look settled in the moment before the log has this machine's own outage.
  const unlogged = ownOutages(state).map((each) => ({ ...each, by: node.id }));
  const outages = new Map([...unlogged, ...logged].map((outage) => [keyOf(outage), outage]));
  return [...outages.values()]
    .toSorted((a, b) => a.from - b.from)
    .map((outage) => ({
      ...outage,
      answer: node.organizing.desk.get(keyOf(outage))?.value as OutageAnswer | undefined,
    }));
}

export function lastOutageEnd(node: ServiceNode): number {
  return outagesAt(node).reduce((latest, { until }) => Math.max(latest, until), 0);
}

/** A contest that stays closed across this time has an outage to report. */
export function nextEndOf({ state }: ServiceNode): number | undefined {
  const timeline = state.live?.ledger.administration.timeline;
  const ends = timeline === undefined ? [] : [endOf(timeline), endOf(withOvertime(timeline))];
  return ends.find((end) => end !== null && end > Date.now()) ?? undefined;
}

/** Null if there is nothing to report. Only the organizers' machines know who has been there. */
export function outageReportAt(node: ServiceNode): OutageReport | null {
  const { live } = node.state;
  const outages = outagesAt(node);
  if (live === null || !node.organizing.isOrganizer || outages.every(({ answer }) => answer === "accept")) return null;
  const { ledger, basis } = live;
  const attendees = rankedOf(ledger.maps)
    .filter(({ id }) => ledger.maps.guests.has(id) && !ledger.administration.disqualified.has(id))
    .filter(({ id }) => node.organizing.roster.recordOf(id)?.isErased !== true)
    .map(({ id }) => ({
      team: id,
      name: nameOf(node, id),
      visits: visitsOf(node, id),
      hasSubmitted: submissionsBy(ledger, id).length > 0,
    }));
  const dependsOnHost = basis.manifest.evaluators === "organizers";
  return outageReport({ timeline: ledger.administration.timeline, outages, attendees, dependsOnHost });
}

const ABSENCES: Readonly<Record<NonNullable<AffectedTeam["absence"]>, string>> = {
  "not-back": "work may be missing from those who have not been back since",
  "other-device": "work may be missing from those who came back only on another device",
  "never-seen": "never connected, and may have been kept out",
};

export function outageWarnings(report: OutageReport | null): readonly string[] {
  if (report === null) return [];
  const offMs = report.outages.reduce((sum, { from, until }) => sum + until - from, 0);
  const lostMs = report.teams.reduce((most, each) => Math.max(most, each.lostMs), 0);
  const cost = lostMs > 0 ? `, and contestants lost up to ${formatDuration(lostMs)}` : "";
  const absences = Object.entries(ABSENCES).flatMap(([kind, text]) => {
    const names = report.teams.filter(({ absence }) => absence === kind).map(({ name }) => name);
    const more = names.length > NAMES_MAX ? ` and ${names.length - NAMES_MAX} more` : "";
    return names.length === 0 ? [] : [`${text}: ${names.slice(0, NAMES_MAX).join(", ")}${more}`];
  });
  return [`dikast was off for ${formatDuration(offMs)}${cost}; see \`dikast contest outage\``, ...absences];
}

/** Answers every outage that is open. @throws ApiError */
export async function answerOutages(node: ServiceNode, answer: OutageAnswer): Promise<void> {
  // Two presses at once must not give the time twice.
  await answerLock.withLock(async () => {
    const report = outageReportAt(node);
    if (report === null) throw new ApiError("DIKAST_NOT_FOUND", "there is no outage to decide about");
    // The answer would also cover the rest of this outage, which may yet reach across the end.
    if (node.isReadOnly === true && !isOverNow(node))
      throw new ApiError("DIKAST_READ_ONLY", "this contest is closed and still losing time; open it, and then answer");
    if (answer === "give-back") await giveTimeBack(node, report);
    await node.organizing.desk.writeAll(new Map(report.outages.map((outage) => [keyOf(outage), answer])), "");
  });
}

async function giveTimeBack(node: ServiceNode, report: OutageReport): Promise<void> {
  assertOnline(node);
  if (report.teams.every(({ lostMs }) => lostMs === 0))
    throw new ApiError("DIKAST_NOT_FOUND", "there is no lost time left to give back");
  const state = node.stateNow?.() ?? node.state;
  const { ledger } = startedContest(state);
  const mayExtend = validateAdminCommand(ledger, { type: "extend", byMs: 1 }, state.now) !== "final-tests-begun";
  const { extensionMs, extraTimes } = compensationFor(report, ledger.administration.timeline, state.now, mayExtend);
  if (extensionMs > 0) await sendToLog(node, orderOf({ type: "extend", byMs: extensionMs }));
  for (const { team, extraMs } of extraTimes)
    await sendToLog(node, orderOf({ type: "extra-time", node: team, extraMs, reason: REASON }));
}

/** The hidden tests rule out an extension, so they wait while an outage is unanswered. */
export function holdsFinalTests(node: ServiceNode, report = outageReportAt(node)): boolean {
  const unanswered = report?.outages.filter(({ answer }) => answer === undefined) ?? [];
  if (report === null || unanswered.length === 0) return false;
  const backAt = Math.max(...unanswered.map(({ until }) => until));
  if (Number(node.organizing.desk.get(RELEASED_KEY)?.value ?? 0) >= backAt) return false;
  if (report.teams.some(({ absence }) => absence !== undefined)) return true;
  const { now, manifest } = node.stateNow?.() ?? node.state;
  return now < backAt + Math.min(ANSWER_MS, manifest?.sessionMs ?? ANSWER_MS);
}

/** Whether the contest is over, its final tests have yet to begin, and no outage holds them. */
export function areFinalTestsFree(node: ServiceNode): boolean {
  const { live, now } = node.stateNow?.() ?? node.state;
  if (live === null || !node.organizing.isOrganizer) return false;
  const { ledger } = live;
  if (ledger.secrecy.finalRuns.size > 0 || !isOverForAll(ledger.administration.timeline, now)) return false;
  return problemsWithPretests(ledger).length > 0 && !holdsFinalTests(node);
}

/**
 * A script cannot answer a question. If it ends or finalizes the contest, the tests run, and the warnings stay.
 * Without the outage they would have run by now, so a finalization waits for them instead of failing.
 * @throws the signal's reason
 */
export async function releaseFinalTests(
  { node, signal }: { readonly node: ServiceNode; readonly signal: AbortSignal },
  command: AdminCommand,
): Promise<void> {
  if (!asksForResults(node, command) || !holdsFinalTests(node)) return;
  await node.organizing.desk.write(RELEASED_KEY, String(lastOutageEnd(node)), "");
  if (command.type !== "finalize") return;
  for (let waitedMs = 0; waitedMs < FINAL_TESTS_MS_MAX && awaitsFinalTests(node); waitedMs += POLL_MS) {
    await sleep(POLL_MS);
    signal.throwIfAborted();
  }
}

function asksForResults(node: ServiceNode, command: AdminCommand): boolean {
  // A finalization before the end is refused, and must change nothing.
  if (command.type === "finalize") return isOverNow(node);
  return command.type === "end" || (command.type === "extend" && command.byMs < 0);
}

function isOverNow(node: ServiceNode): boolean {
  const { live, now } = node.stateNow?.() ?? node.state;
  return live !== null && isOverForAll(live.ledger.administration.timeline, now);
}

function awaitsFinalTests({ state }: ServiceNode): boolean {
  return !state.guard.withholdsFinalTests && problemsWithPretests(startedContest(state).ledger).length > 0;
}

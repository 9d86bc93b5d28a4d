/** Tells the organizer what an outage has cost, and carries out their answer, which is kept on the organizers' desk. */
import Mutex from "p-mutex";
import { currentTime } from "../../../system/clock/index.ts";
import { validateAdminCommand } from "../../../protocol/ledger/administration/orders.ts";
import { rankedOf } from "../../../protocol/ledger/clusters/history.ts";
import { submissionsBy } from "../../../protocol/ledger/submission-index.ts";
import { orderOf } from "../../../protocol/model/order-request.ts";
import {
  compensationFor,
  DELIVERY_MS,
  hostsOf,
  type Outage,
  type OutageAnswer,
  type OutageReport,
  outageReport,
} from "../../classroom/rules/outages/index.ts";
import { ApiError } from "../client/errors.ts";
import { classroomOf } from "./classroom.ts";
import { nameOf } from "./jury.ts";
import { assertOnline, sendToLog, startedContest } from "./machine.ts";
import type { ServiceNode } from "./node-info.ts";
import { visitsOf } from "./presence.ts";
import { outageTimesOf, ownOutages } from "../../../sessions/index.ts";
import { endOf, isOverForAll, withOvertime } from "../../../protocol/contest/index.ts";
import { TIME_GIVEN_BACK } from "../../../protocol/ledger/administration/announced.ts";
import { allowsExtraTime } from "../../../protocol/ledger/administration/windows.ts";
import { type Acceptance, acceptanceOf, type Claim } from "../../../protocol/ledger/claims.ts";
import type { Hash } from "../../../protocol/model/index.ts";
import type { Period } from "../views/open/index.ts";
import { openClaims } from "./open-items/claims.ts";

const REASON = "time lost in an outage";

/** An open page delivers its work this soon after its host is back, even from a tab whose timers are slowed. */
const RETURN_MS = 120_000;

const answerLock = new Mutex();

function keyOf({ by, from }: Outage): string {
  return `${by}/${from}`;
}

/** The times when an organizer's machine was off or asleep, oldest first. */
export function outagesAt(node: ServiceNode): readonly Outage[] {
  const state = node.stateNow();
  if (state.live === null) return [];
  const logged = outageTimesOf(state.live.ledger).flatMap(({ machine, off }) =>
    off.map((each) => ({ ...each, by: machine })),
  );
  // The grades must not look settled in the moment before the log has this machine's own outage.
  const unlogged = ownOutages(state).map((each) => ({ ...each, by: node.id }));
  const outages = new Map([...unlogged, ...logged].map((outage) => [keyOf(outage), outage]));
  return [...outages.values()]
    .toSorted((a, b) => a.from - b.from)
    .map((outage) => ({
      ...outage,
      answer: node.organizing.desk.section("outage").get(keyOf(outage)),
    }));
}

export function lastOutageEnd(node: ServiceNode): number {
  return outagesAt(node).reduce((latest, { until }) => Math.max(latest, until), 0);
}

/** A contest that stays closed across this time has an outage to report. */
export function nextEndOf({ state }: ServiceNode): number | undefined {
  const timeline = state.live?.ledger.administration.timeline;
  const ends = timeline === undefined ? [] : [endOf(timeline), endOf(withOvertime(timeline))];
  return ends.find((end) => end !== null && end > currentTime() + state.clock.offsetMs) ?? undefined;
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
      loggedAt: submissionsBy(ledger, id).map(({ loggedAt }) => loggedAt),
    }));
  const dependsOnHost = basis.manifest.evaluators === "organizers";
  const { timeline } = ledger.administration;
  return outageReport({ timeline, outages, attendees, dependsOnHost, blockTimes: ledger.history.times });
}

/** Answers every outage that is open. @throws ApiError */
export async function answerOutages(node: ServiceNode, answer: OutageAnswer): Promise<void> {
  // Two presses at once must not give the time twice.
  await answerLock.withLock(async () => {
    const report = outageReportAt(node);
    if (report === null) throw new ApiError("DIKAST_NOT_FOUND", "there is no outage to decide about");
    // The answer would also cover the rest of this outage, which may yet reach across the end.
    if (node.isReadOnly && !isOverNow(node))
      throw new ApiError("DIKAST_READ_ONLY", "this contest is closed and still losing time; open it, and then answer");
    if (answer === "give-back") await giveTimeBack(node, report);
    const { desk } = node.organizing;
    await desk.commit(report.outages.map((outage) => desk.section("outage").change(keyOf(outage), answer)));
  });
}

async function giveTimeBack(node: ServiceNode, report: OutageReport): Promise<void> {
  assertOnline(node);
  if (report.teams.every(({ lostMs }) => lostMs === 0))
    throw new ApiError("DIKAST_NOT_FOUND", "there is no lost time left to give back");
  if (canGiveBack(node)) {
    // In a class, this work has always counted once the time was given back. Ranks change only after a preview.
    const { isClass } = await classroomOf({ node, dataDirectory: node.settings.dataDirectory });
    for (const claim of isClass ? claimsOfOutages(node, report) : []) {
      // An earlier claim may have used up the team's last attempt.
      const isValid = validateAdminCommand(startedContest(node.state).ledger, claim, node.state.now) === undefined;
      if (isValid) await sendToLog(node, orderOf(claim));
    }
    await sendToLog(node, orderOf({ type: "notice", problem: null, text: TIME_GIVEN_BACK }));
  }
  const state = node.stateNow();
  const { ledger } = startedContest(state);
  const mayExtend = validateAdminCommand(ledger, { type: "extend", byMs: 1 }, state.now) !== "final-tests-begun";
  const { extensionMs, extraTimes } = compensationFor(report, ledger.administration.timeline, state.now, mayExtend);
  if (extensionMs > 0) await sendToLog(node, orderOf({ type: "extend", byMs: extensionMs }));
  for (const { team, extraMs } of extraTimes)
    await sendToLog(node, orderOf({ type: "extra-time", node: team, extraMs, reason: REASON }));
}

export function canGiveBack({ state }: ServiceNode): boolean {
  const { ledger } = startedContest(state);
  return ledger.administration.finalized === null && allowsExtraTime(ledger);
}

/** The commands that count what was signed in time, and missed the end only because the host was off. */
export function claimsOfOutages(node: ServiceNode, { outages, teams }: OutageReport): readonly Acceptance[] {
  const losers = new Set(teams.flatMap(({ team, lostMs }) => (lostMs > 0 ? [team] : [])));
  const isInOutage = (at: number): boolean =>
    outages.some(({ from, until, answer }) => answer === undefined && from - DELIVERY_MS <= at && at <= until);
  return openClaims(node, startedContest(node.state).ledger)
    .filter(({ submission, at }) => submission.practice && losers.has(submission.submitter) && isInOutage(at))
    .map((claim) => acceptanceOf(claim, REASON));
}

/**
 * The outage in which each submission was signed, if it arrived when that was over. A later one is left out: anyone
 * could solve a problem in the last minute, and claim a time from an outage in the first hour.
 * @param madeLate is included whenever it came, because a pupil's browser may stay closed until the next lesson
 */
export function outagesBehind(
  node: ServiceNode,
  claims: readonly Claim[],
  madeLate: readonly Acceptance[],
): ReadonlyMap<Hash, Period> {
  if (claims.length === 0) return new Map();
  const { ledger } = startedContest(node.state);
  const cutOff = outageTimesOf(ledger).map(({ machine, from, until }) => ({ by: machine, from, until }));
  const outages = [...outagesAt(node), ...cutOff];
  const late = new Set(madeLate.map(({ submission }) => submission));
  return new Map(
    claims.flatMap(({ submission: { id, submitter, at: arrivedAt }, at }) => {
      const hosts = visitsOf(node, submitter).flatMap(hostsOf);
      const outage = outages.find(({ by, from, until }) => {
        // A standby that sleeps while a guest works at another machine has delayed nothing.
        if (hosts.length > 0 && !hosts.includes(by)) return false;
        return from - DELIVERY_MS <= at && at <= until && (arrivedAt <= until + RETURN_MS || late.has(id));
      });
      return outage === undefined ? [] : [[id, { from: outage.from, until: outage.until }] as const];
    }),
  );
}

export function isOverNow(node: ServiceNode): boolean {
  const { live, now } = node.stateNow();
  return live !== null && isOverForAll(live.ledger.administration.timeline, now);
}

/** Work that has not arrived and time that was lost. Only these hold the final tests, which rule out an extension. */
import { isMereStall } from "../../../classroom/rules/outages/index.ts";
import { startedContest } from "../machine.ts";
import { unheardMembers } from "../../../../sessions/index.ts";
import { endOf, withOvertime } from "../../../../protocol/contest/index.ts";
import { teamOf } from "../../../../protocol/ledger/clusters/history.ts";
import { submissionsBy } from "../../../../protocol/ledger/submission-index.ts";
import { formatDuration } from "../../../../protocol/model/format.ts";
import { isHiddenFreeze } from "../../../../protocol/model/hidden-scoreboard.ts";
import { type NodeId, supports } from "../../../../protocol/model/index.ts";
import type { ServiceNode } from "../node-info.ts";
import { canGiveBack, claimsOfOutages, lastOutageEnd, outageReportAt } from "../outages.ts";
import { unheardGuests } from "../unheard-guests.ts";
import { closedAt } from "./closed.ts";
import { eitherAnswer, type Item, isErased, namesOf, order, type Plan, type Situation } from "./item.ts";
import { problemsWithPretests } from "../../../../protocol/ledger/secrecy/final-tests.ts";
import { say } from "../../views/index.ts";

type Attendance = Pick<Situation, "node" | "state" | "live">;

/** Holds the time of the last command that asked for the final results. */
export const RELEASED_KEY = "final-tests-released";
/** After this time no one seems to be watching, and the contest must finish all the same. */
const HOLD_MS_MAX = 10 * 60_000;

export function missingItems(node: ServiceNode): readonly Item[] {
  const state = node.stateNow();
  const { live } = state;
  if (live === null || !node.organizing.isOrganizer) return [];
  return [...unheardItems({ node, state, live }), ...lostTimeItems({ node, state, live })];
}

function unheardTeams({ node, state, live }: Attendance): readonly NodeId[] {
  const { ledger, basis } = live;
  // In older contests, browsers do not report after the end. Only an outage shows that one is missing.
  if (!supports(basis.manifest, "facts")) {
    const affected = outageReportAt(node)?.teams ?? [];
    return affected.flatMap(({ team, absence }) => (absence === undefined || absence === "never-seen" ? [] : [team]));
  }
  const isAwaited = (team: NodeId): boolean => {
    const givenUpAt = closedAt(node, team);
    return givenUpAt === undefined || submissionsBy(ledger, team).some(({ at }) => at > givenUpAt);
  };
  const members = unheardMembers(state, live).map((member) => teamOf(ledger.maps, member));
  return [...new Set([...members.filter(isAwaited), ...unheardGuests(node)])].filter((team) => !isErased(node, team));
}

function unheardItems(attendance: Attendance): readonly Item[] {
  const { node, live } = attendance;
  const teams = unheardTeams(attendance);
  if (teams.length === 0) return [];
  const { registration, rules } = live.basis.manifest;
  // Anyone can leave a public round, and that must not delay the results of the others.
  const mayHold = registration.exam === true || isHiddenFreeze(rules.freezeMs);
  return [
    {
      kind: "unheard",
      subject: teams.join(),
      teams,
      text: say("unheard", namesOf(node, teams)),
      advice: say("askToReturn"),
      isWaiting: true,
      ...(mayHold && holdSince(attendance, Math.max(lastEndOf(attendance), lastOutageEnd(node)))),
      ...eitherAnswer(stopWaitingFor(teams)),
      planFor: stopWaitingFor,
    },
  ];
}

function stopWaitingFor(teams: readonly NodeId[]): Plan {
  return { label: say("stopWaiting"), text: say("laterWorkIsListed"), steps: [{ type: "stop-waiting", teams }] };
}

function lostTimeItems(attendance: Attendance): readonly Item[] {
  const { node } = attendance;
  const report = outageReportAt(node);
  const losers = report?.teams.filter(({ lostMs }) => lostMs > 0) ?? [];
  if (report === null || losers.length === 0) return [];
  const outages = report.outages.filter(({ answer }) => answer === undefined);
  const off = formatDuration(outages.reduce((sum, { from, until }) => sum + until - from, 0));
  const lost = formatDuration(losers.reduce((most, { lostMs }) => Math.max(most, lostMs), 0));
  const teams = losers.map(({ team }) => team);
  const claims = claimsOfOutages(node, report);
  if (claims.length === 0 && isMereStall(report, startedContest(node.state).ledger.administration.timeline)) return [];
  const accept = {
    label: say("giveTimeBack"),
    text: say("timeIsGivenBack"),
    steps: [...claims.map(order), { type: "answer-outages", answer: "give-back" } as const],
  };
  return [
    {
      kind: "lost-time",
      subject: [
        ...outages.map(({ by, from }) => `${by}/${from}`),
        ...claims.map(({ submission }) => submission),
      ].join(),
      teams,
      text: say("lostTime", off, lost, namesOf(node, teams)),
      ...holdSince(attendance, outages.at(-1)?.until ?? 0),
      ...(canGiveBack(node) ? { accept } : { advice: say("tooLateToGiveBack") }),
      decline: {
        label: say("giveNoTimeBack"),
        text: say("endStays"),
        steps: [{ type: "answer-outages", answer: "decline" }],
      },
    },
  ];
}

function lastEndOf({ state, live }: Attendance): number {
  return endOf(withOvertime(live.ledger.administration.timeline)) ?? state.now;
}

function holdSince({ node, state, live }: Attendance, since: number): Pick<Item, "holdsTestsUntil"> {
  const { ledger, basis } = live;
  if (ledger.secrecy.finalRuns.size > 0 || problemsWithPretests(ledger).length === 0) return {};
  if (Number(node.organizing.desk.get(RELEASED_KEY)?.value ?? 0) >= since) return {};
  const holdsTestsUntil = since + Math.min(HOLD_MS_MAX, basis.manifest.sessionMs);
  return state.now < holdsTestsUntil ? { holdsTestsUntil } : {};
}

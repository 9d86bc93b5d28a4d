/** Work that has not arrived and time that was lost. Only these hold the final tests, which rule out an extension. */
import { isMereStall } from "../../../classroom/rules/outages/index.ts";
import { startedContest } from "../machine.ts";
import { endOf, withOvertime } from "../../../../protocol/contest/index.ts";
import { formatDuration } from "../../../../protocol/model/format.ts";
import type { NodeId } from "../../../../protocol/model/index.ts";
import type { ServiceNode } from "../node-info.ts";
import { canGiveBack, claimsOfOutages, lastOutageEnd, outageReportAt } from "../outages.ts";
import { eitherAnswer, type Item, NAMES_MAX, namesOf, order, type Plan, type Situation } from "./item.ts";
import { problemsWithPretests } from "../../../../protocol/ledger/secrecy/final-tests.ts";
import { say } from "../../views/index.ts";
import { formatTime } from "../../../../system/platform/index.ts";
import { nameOf } from "../jury.ts";
import { givesGrades, pupilsAt } from "../pupils.ts";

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

function unheardItems(attendance: Attendance): readonly Item[] {
  const { node, live } = attendance;
  const unheard = pupilsAt(node, "silent").filter((pupil) => pupil.state === "unheard");
  const teams = unheard.map(({ team }) => team);
  if (teams.length === 0) return [];
  const contacts = unheard
    .slice(0, NAMES_MAX)
    .flatMap(({ team, heardAt, hadEdits = null }) =>
      heardAt === undefined ? [] : [say("lastHeard", nameOf(node, team), formatTime(heardAt), hadEdits)],
    );
  // Anyone can leave a public round, and that must not delay the results of the others.
  const mayHold = givesGrades(live.basis.manifest);
  return [
    {
      kind: "unheard",
      subject: teams.join(),
      teams,
      text: say("unheard", namesOf(node, teams)),
      advice: say("lines", ...contacts, say("askToReturn")),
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

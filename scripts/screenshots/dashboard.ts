/** Fake dashboard data for the screenshots, with pending requests and warnings. */
import { balloonsIn, newStandings, record } from "../../protocol/contest/index.ts";
import type { MachineView, RosterTeam } from "../../src/api/operations/index.ts";
import { bucketsOf } from "../../src/api/views/index.ts";
import type { Instant } from "../../protocol/model/index.ts";
import { hashOf, fakeContest, nodeOf } from "../../test/web/contest.ts";
import { answer, type Answers, openStage, type Stage } from "../../test/web/stage.ts";

const MINUTE_MS = 60_000;
const TEAMS = 40;
const GROUPS = 8;
/** The remaining balloons are still to be delivered. */
const BROUGHT_PART = 0.96;
const NOTHING = { isRunning: true, unjudged: 2, deadLetters: 0, unanswered: 2, rejudgings: 0, disputes: 0 };

/** `B3`: the third table of the second row. */
function placeOf(index: number): string {
  return `${String.fromCodePoint(65 + Math.floor(index / 10))}${(index % 10) + 1}`;
}

function loginOf({ node, displayName }: MachineView, index: number): RosterTeam {
  const login = { id: node, name: displayName, username: `team${index + 1}`, password: "pear-lamp-7" };
  const labels = { category: "", organization: "", country: "" };
  return { ...login, ...labels, members: [], unofficial: false, lookAlike: null, listed: null };
}

export async function openDashboard(more: Answers = {}): Promise<Stage & { readonly status: object }> {
  const made = fakeContest({ teams: TEAMS, problems: 9, minutesOver: 130, pendingShare: 0 });
  const { answers, rules, submissions } = made;
  const [organizer, second] = [nodeOf(TEAMS), nodeOf(TEAMS + 1)];
  const { status } = answers["status"] as { readonly status: object };
  const { life } = answers["life"] as { readonly life: object };
  const teams = new Map(made.teams.map((team) => [team.id, team]));
  const machines = made.teams.map(
    ({ id, displayName }, index): MachineView => ({
      node: id,
      displayName,
      place: placeOf(index),
      role: "participant",
      registeredAt: rules.startsAt - 30 * MINUTE_MS,
      removed: null,
      disqualified: null,
      judges: true,
      connected: index !== 11,
      cluster: index % GROUPS,
      isClusterLeader: index >= GROUPS && index < 2 * GROUPS,
      isCentralLeader: index === 0,
      standing: "good",
      clockOffMs: index === 23 ? 4_000 : 2,
      problems: 1,
      disk: index === 31 ? "low" : "roomy",
      isShortOfMemory: false,
      reach: index % 9 === 5 ? "relayed" : "direct",
    }),
  );
  const names = new Map(machines.map((machine) => [machine.node, machine]));
  const fold = newStandings(rules, [...teams.values()]);
  for (const submission of submissions) record(fold, submission);
  const all = balloonsIn(fold);
  const balloons = all.map((balloon, index) => ({
    ...balloon,
    displayName: names.get(balloon.team)?.displayName ?? "",
    place: names.get(balloon.team)?.place ?? "",
    label: rules.problems.find(({ id }) => id === balloon.problem)?.label ?? "",
    colour: null,
    isHidden: false,
    brought: index < all.length * BROUGHT_PART ? { by: "Mia", at: balloon.at + 2 * MINUTE_MS } : null,
  }));
  const waiting = balloons.filter(({ brought }) => brought === null);
  const now = Date.now() as Instant;
  const question = (index: number, problem: string | null, text: string, minutesAgo: number) => ({
    id: hashOf(9_000 + index),
    asker: nodeOf(index),
    displayName: names.get(nodeOf(index))?.displayName ?? "",
    at: (now - minutesAgo * MINUTE_MS) as Instant,
    problem,
    text,
    answers: [],
  });
  const said = { id: hashOf(9_100), at: (now - 40 * MINUTE_MS) as Instant, by: organizer };
  const stage = await openStage(
    {
      ...answers,
      "open-items": { type: "open-items", items: [], canFinalize: false },
      status: { type: "status", status: { ...status, node: organizer, role: "sage" } },
      life: { type: "life", life: { ...life, freeze: "auto", unfinished: NOTHING, deadLetters: [], uncollected: 0 } },
      machines: answer("machines", {
        type: "machines",
        machines,
        organizers: [
          { node: organizer, name: "Laura", isSelf: true, connected: true },
          { node: second, name: "Ivo", isSelf: false, connected: true },
        ],
        diskWarning: null,
      }),
      roster: answer("roster", { type: "roster", teams: machines.map(loginOf), addresses: [] }),
      people: answer("people", {
        type: "people",
        people: machines.map((machine, index) => ({
          id: machine.node,
          name: machine.displayName,
          team: loginOf(machine, index),
          machine,
        })),
        matching: TEAMS,
        total: TEAMS,
        teams: TEAMS,
        logins: TEAMS,
        groups: { category: [], organization: [], division: [], room: [] },
      }),
      statistics: answer("statistics", {
        type: "statistics",
        problems: rules.problems.map(({ id }) => {
          const own = submissions.filter(({ problem }) => problem === id);
          const teamsAmong = (some: typeof own): number => new Set(some.map(({ submitter }) => submitter)).size;
          const buckets = bucketsOf(own, (at) => at - rules.startsAt, rules.durationMs, 30);
          const solved = teamsAmong(own.filter(({ verdict }) => verdict === "AC"));
          return { problem: id, buckets, submissions: own.length, tried: teamsAmong(own), solved, first: null };
        }),
      }),
      balloons: answer("balloons", {
        type: "balloons",
        balloons: waiting,
        counts: { waiting: waiting.length, hidden: 0, brought: balloons.length - waiting.length, colours: {} },
      }),
      prints: answer("prints", {
        type: "prints",
        prints: [
          {
            id: hashOf(9_200),
            team: nodeOf(4),
            displayName: names.get(nodeOf(4))?.displayName ?? "",
            place: placeOf(4),
            at: now - MINUTE_MS,
            title: "flow.cpp",
            isPrinted: false,
          },
        ],
      }),
      clarifications: answer("clarifications", {
        type: "clarifications",
        notices: [{ ...said, problem: null, text: "Lunch is in the hall at noon." }],
        questions: [
          question(7, "problem-c", "May the same edge be used twice?", 4),
          question(19, null, "Can we get another keyboard?", 1),
        ],
      }),
      orders: answer("orders", {
        type: "orders",
        orders: [
          {
            ...said,
            order: "notice",
            team: null,
            problem: null,
            text: "Lunch is in the hall at noon.",
            byMs: null,
            flag: false,
          },
        ],
      }),
      rejudgings: answer("rejudgings", { type: "rejudgings", rejudgings: [] }),
      ...more,
    },
    { ...made.hello, node: organizer, organizes: true },
  );
  return { ...stage, status: { ...status, node: organizer, role: "sage" } };
}

/** The jury's routes about teams, problems and similar solutions. */
import * as v from "valibot";
import type { ReplyOf } from "../../../api/operations/index.ts";
import { integer, nothing, ofSubmission, text as shortText } from "../../../api/operations/schemas.ts";
import { OPERATIONS } from "../../../api/operations/table.ts";
import { type Route, route } from "./route.ts";
import { bool, count, described, list, Made, object, text } from "./schemas.ts";
import { timeOf } from "./submissions.ts";
import { orderOf } from "../../../../protocol/model/order-request.ts";

const team = {
  id: text,
  name: text,
  started: described(v.nullable(text), "Null until the team starts its individual window."),
  ends: described(v.nullable(text), "When its time ends. Null until it starts, and during a pause."),
  extra_time: described(v.number(), "In seconds."),
};

function teamObject(each: ReplyOf<"team-times">["teams"][number]) {
  const times = { started: timeOf(each.startedAt), ends: timeOf(each.endsAt), extra_time: each.extraMs / 1000 };
  return { id: each.team, name: each.displayName, ...times };
}

const Side = object({ id: text, team: text });
const Similar = object({
  pairs: list(object({ left: Side, right: Side, similarity: described(v.number(), "From 0 to 1.") })),
  compared: described(count, "How many teams' solutions were compared."),
  teams: count,
});

function similarObject({ pairs, compared, teams }: ReplyOf<"jury-similar">) {
  const side = ({ submission, displayName }: (typeof pairs)[number]["left"]) => ({ id: submission, team: displayName });
  const listed = pairs.map(({ left, right, similarity }) => ({ left: side(left), right: side(right), similarity }));
  return { pairs: listed, compared, teams };
}

const Counts = list(object({ name: text, submissions: count }));

function countsOf(tally: Readonly<Record<string, number>>) {
  return Object.entries(tally).map(([name, submissions]) => ({ name, submissions }));
}

export const JURY_TEAM_ROUTES: readonly Route[] = [
  route({
    method: "GET",
    path: "/jury/submissions/{submission}/similar",
    id: "jurySimilar",
    summary: "Other teams' solutions that resemble this submission",
    scope: "jury",
    request: ofSubmission,
    reply: Similar,
    errors: [400, 404],
    answer: async ({ ask, signal }, request) => similarObject(await ask("jury-similar", request, { signal })),
  }),
  route({
    method: "GET",
    path: "/jury/teams",
    id: "juryTeams",
    summary: "All teams, with the start and end of their time",
    scope: "jury",
    request: nothing,
    reply: list(object(team)),
    answer: async ({ ask }) => (await ask("team-times", {})).teams.map(teamObject),
  }),
  route({
    method: "GET",
    path: "/jury/teams/{team}",
    id: "juryTeam",
    summary: "A team's results, including those that the freeze hides",
    scope: "jury",
    request: OPERATIONS["jury-team"].request,
    reply: object({
      ...team,
      rank: described(v.nullable(count), "0 for an unofficial team, and null for a disqualified one."),
      submissions: count,
      problems: list(object({ id: text, solved: bool, attempts: count, points: v.number() })),
    }),
    errors: [400, 404],
    answer: async ({ ask }, request) => {
      const reply = await ask("jury-team", request);
      const problems = (reply.row?.cells ?? []).map(({ problem, solved, attempts, pointsMicros }) => ({
        id: problem,
        solved,
        attempts,
        points: pointsMicros / 1_000_000,
      }));
      return { ...teamObject(reply), rank: reply.row?.rank ?? null, submissions: reply.submissions, problems };
    },
  }),
  route({
    method: "POST",
    path: "/jury/teams/{team}/extra-time",
    id: "extraTime",
    summary: "Sets a team's total extra time",
    scope: "jury",
    request: v.object({
      ...OPERATIONS["jury-team"].request.entries,
      seconds: integer(0, 31 * 24 * 3600),
      reason: v.optional(shortText(200), ""),
    }),
    reply: Made,
    errors: [400, 404],
    answer: async ({ ask, signal }, { team: named, seconds, reason }) => {
      const { team: node } = await ask("jury-team", { team: named });
      const command = { type: "extra-time", node, extraMs: seconds * 1000, reason } as const;
      return { id: (await ask("order", orderOf(command), { signal })).id };
    },
  }),
  route({
    method: "GET",
    path: "/jury/problems/{problem}",
    id: "juryProblem",
    summary: "A problem's statistics, including results that the freeze hides",
    scope: "jury",
    request: OPERATIONS["jury-problem"].request,
    reply: object({
      id: text,
      label: text,
      name: text,
      submissions: count,
      tried: described(count, "How many teams have submitted."),
      solved: count,
      first: described(v.nullable(text), "The name of the first team to solve it."),
      verdicts: Counts,
      languages: Counts,
    }),
    errors: [400, 404],
    answer: async ({ ask }, request) => {
      const { problem, label, name, submissions, tried, solved, ...rest } = await ask("jury-problem", request);
      const counts = { verdicts: countsOf(rest.verdicts), languages: countsOf(rest.languages) };
      return {
        id: problem,
        label,
        name,
        submissions,
        tried,
        solved,
        first: rest.first?.displayName ?? null,
        ...counts,
      };
    },
  }),
  route({
    method: "GET",
    path: "/jury/problems/{problem}/similar",
    id: "juryProblemSimilar",
    summary: "The most similar pairs of solutions to a problem",
    scope: "jury",
    request: OPERATIONS["jury-problem"].request,
    reply: Similar,
    errors: [400, 404],
    answer: async ({ ask, signal }, request) => similarObject(await ask("jury-similar", request, { signal })),
  }),
];

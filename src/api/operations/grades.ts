/** Operations for a contest that runs on one laptop: what its start implies, and the grades. */
import * as v from "valibot";
import { boardOf, finalTestsOrder, logOf, membersOf, standingsView } from "../../../sessions/index.ts";
import { isOver } from "../../contest/index.ts";
import { type Caveat, caveatsOf } from "../../ledger/administration/caveats.ts";
import { hasFallback } from "../../ledger/clusters/attendance.ts";
import { ApiError } from "../client/errors.ts";
import { boardWith, judgeWaiting } from "../handlers/grades.ts";
import { problemId, sendToLog } from "../handlers/machine.ts";
import { rejudgeAndApply } from "../handlers/rejudging.ts";
import { rosterOf } from "../handlers/roster.ts";
import { DONE, operation } from "./operation.ts";
import { nothing, problem } from "./schemas.ts";

export const GRADES_OPERATIONS = {
  "start-conditions": operation({
    request: nothing,
    allow: ["organizer"],
    when: "always",
    run: ({ state: { manifest } }) => ({
      type: "start-conditions",
      allowsLate: manifest?.registration.late === true,
      /** Whether the organizer's machines judge when there are too few others. */
      hasFallback: manifest !== null && hasFallback(manifest),
    }),
  }),
  /** Everything that may still change the results. */
  caveats: operation({
    request: nothing,
    allow: ["organizer"],
    when: "always",
    invalidatedBy: ["standings-changed", "caught-up", "contest-changed", "rejudged", "phase-changed", "dead-letter"],
    run: ({ state }) => {
      const log = logOf(state);
      return { type: "caveats", caveats: log === null ? [] : caveatsOf(log.ledger, state.now) };
    },
  }),
  /** Rejudges a problem, and applies the new verdicts as soon as they are all there. */
  "rejudge-and-apply": operation({
    request: v.object({ problem }),
    allow: ["organizer"],
    when: "online",
    run: async ({ node }, request) => ({
      type: "rejudging-started",
      rejudging: await rejudgeAndApply(node, problemId(node, request.problem)),
    }),
  }),
  /** The final tests start automatically within a minute of the end. This starts them at once. */
  "run-final-tests": operation({
    request: v.object({ problem }),
    allow: ["organizer"],
    when: "online",
    run: async ({ node, state }, request) => {
      if (state.live === null) throw new ApiError("DIKAST_NO_BOARD", "the contest has not started");
      const wish = finalTestsOrder(state, state.live, problemId(node, request.problem));
      return await sendToLog(node, { type: "order", wish }).then(() => DONE);
    },
  }),
  /**
   * A spreadsheet with a row for each contestant. It includes what a freeze hides. With `judgeHere`, this machine first
   * judges the submissions that have no verdict yet.
   */
  grades: operation({
    request: v.object({ judgeHere: v.optional(v.boolean(), false) }),
    allow: ["organizer"],
    when: "always",
    run: async ({ node, signal }, { judgeHere }) => {
      const local = judgeHere ? await judgeWaiting(node, signal) : undefined;
      const { state } = node;
      const [standings, logged, log] = [standingsView(state), boardOf(state, true), logOf(state)];
      if (standings === null || logged === null || log === null)
        throw new ApiError("DIKAST_NO_BOARD", "the contest has not started");
      const open = caveatsOf(log.ledger, state.now);
      const here = local && boardWith(log.ledger, local);
      const board = here?.board ?? logged;
      const caveats = open.flatMap((each): readonly Caveat[] => {
        if (each.type !== "unjudged" || here === undefined) return [each];
        return here.left === 0 ? [] : [{ type: "unjudged", count: here.left }];
      });
      const { rules, submissions } = standings;
      const disqualified = (membersOf(state) ?? []).flatMap((each) =>
        each.disqualified === null ? [] : each.displayName,
      );
      const teams = await rosterOf(node).teams();
      const classList = new Map(teams.flatMap(({ name, listed }) => (listed == null ? [] : [[name, listed] as const])));
      const results = { name: node.manifest()?.name ?? "Contest", rules, board, submissions, disqualified, classList };
      const { gradesOf } = await import("../../archive/index.ts");
      return await gradesOf(results, !isOver(rules, state.now), caveats);
    },
  }),
};

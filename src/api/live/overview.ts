/** Handlers for the counts and rows of the organizer's page. */
import { activityAt, statisticsAt } from "../handlers/dashboard.ts";
import { peopleAt } from "../handlers/people.ts";
import type { OVERVIEW_OPERATIONS } from "../operations/overview.ts";
import type { Handlers } from "../operations/router.ts";
import type { Context } from "./context.ts";

export const OVERVIEW_HANDLERS: Handlers<typeof OVERVIEW_OPERATIONS, Context> = {
  activity: ({ node }, { full }) => ({ type: "activity", ...activityAt(node, full) }),
  statistics: ({ node }) => ({ type: "statistics", problems: statisticsAt(node) }),
  people: async ({ node }, { search, limit }) => ({ type: "people", ...(await peopleAt(node, search, limit)) }),
};

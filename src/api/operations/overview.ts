/**
 * The counts and rows of the organizer's page. No reply grows with the contest.
 *
 * Each row is a contract (`operation.ts`). `allow` lists the roles that may call it, and `invalidatedBy` lists the
 * events after which a page reads it again. The event `roster` announces the member list, `latecomer` a late joiner,
 * `caught-up` that this node has fetched the log, and `desk-changed` a change in the organizers' private store.
 */
import * as v from "valibot";
import { type ActivityView, LIST_ROWS_MAX, type PeopleView, type ProblemStatistics } from "../views/index.ts";
import { type Contracts, typed } from "./operation.ts";
import { flag, integer, text } from "./schemas.ts";

export const rowLimit = integer(0, LIST_ROWS_MAX);
export const searchText = text(200);

const RESULT_EVENTS = [
  "standings-changed",
  "roster",
  "caught-up",
  "contest-changed",
  "freeze-changed",
  "phase-changed",
] as const;

export const OVERVIEW_OPERATIONS = {
  /** The latest submissions and the leaders. With `full`, the leaders are those behind the freeze. */
  activity: {
    request: v.object({ full: flag }),
    reply: typed<{ type: "activity" } & ActivityView>(),
    allow: ["organizer"],
    invalidatedBy: [...RESULT_EVENTS, "latecomer"],
  },
  /** Each problem's submissions over time. */
  statistics: {
    reply: typed<{ type: "statistics"; problems: readonly ProblemStatistics[] }>(),
    allow: ["organizer"],
    invalidatedBy: RESULT_EVENTS,
  },
  /** Finds people by a part of their name, username, category, organization or members, or by an id. */
  people: {
    request: v.object({ search: v.optional(searchText, ""), limit: v.optional(rowLimit, LIST_ROWS_MAX) }),
    reply: typed<{ type: "people" } & PeopleView>(),
    allow: ["organizer"],
    invalidatedBy: ["roster", "latecomer", "caught-up", "contest-changed", "desk-changed", "admitted", "removed"],
  },
} satisfies Contracts;

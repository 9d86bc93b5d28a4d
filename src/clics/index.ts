/**
 * The objects and the event feed of the CLICS Contest API, computed from the ledger. Pure.
 *
 * ```ts
 * const view = viewOf({ ledger, at, role: "public", version: "2023-06" });
 * endpointsOf(view).teams; // [{ id: "…", name: "Ada", … }]
 * for (const event of feedOf(view)) write(`${JSON.stringify(event)}\n`);
 * ```
 */
export { accessOf } from "./access.ts";
export { unexpressedRulesOf } from "./awards.ts";
export { changesSince, type Deletion, type Known } from "./changes.ts";
export { SOURCES_FILE, submissionIdOf, submissionObjectOf } from "./course.ts";
export { type ContestEndpoints, endpointsOf, informationOf } from "./endpoints.ts";
export { type FeedEvent, feedOf, resolverFeedOf } from "./feed.ts";
export { hashIdOf, idOf, teamIdOf } from "./values.ts";
export { scoreboardOf } from "./scoreboard.ts";
export {
  API_VERSIONS,
  type ApiObject,
  type ApiVersion,
  type ContestView,
  type Knowledge,
  NO_KNOWLEDGE,
  type Role,
  viewOf,
} from "./view.ts";

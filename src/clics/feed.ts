/** The event feed: what is referred to comes before what refers to it, the state last. */
import {
  contestOf,
  groupsOf,
  judgementTypesOf,
  languagesOf,
  organizationsOf,
  problemsOf,
  teamsOf,
} from "./configuration.ts";
import { clarificationsOf, type Dated, judgementsOf, runsOf, stateOf, submissionsOf } from "./course.ts";
import { awardsOf } from "./scoreboard.ts";
import type { ApiObject, ContestView } from "./view.ts";

export interface FeedEvent {
  readonly type: string;
  /** Null: there is only one of its type. */
  readonly id: string | null;
  readonly data: ApiObject;
}

/** Everything so far. */
export function* feedOf(view: ContestView): Generator<FeedEvent> {
  yield* objectsOf(view);
  yield* eventsOf("awards", awardsOf(view));
  yield { type: "state", id: null, data: stateOf(view) };
}

/**
 * A finished file for the ICPC resolver. It gives its own medals where the feed names no award: this one names them where the contest does. It refuses a feed without
 * `end_of_updates`: this one has it as soon as the contest is finalized and no verdict is hidden, since lifting the freeze is what
 * the resolver is for.
 */
export function* resolverFeedOf(view: ContestView): Generator<FeedEvent> {
  yield* objectsOf(view);
  if (view.knowledge?.appearance?.medals && view.hiddenFrom === null) yield* eventsOf("awards", awardsOf(view));
  const state = stateOf(view);
  const end = state["end_of_updates"] ?? (view.hiddenFrom === null ? state["finalized"] : null);
  yield { type: "state", id: null, data: { ...state, end_of_updates: end } };
}

function* objectsOf(view: ContestView): Generator<FeedEvent> {
  yield { type: "contest", id: null, data: contestOf(view) };
  yield* eventsOf("judgement-types", judgementTypesOf(view));
  yield* eventsOf("languages", languagesOf(view));
  yield* eventsOf("problems", problemsOf(view));
  yield* eventsOf("groups", groupsOf(view));
  yield* eventsOf("organizations", organizationsOf(view));
  yield* eventsOf("teams", teamsOf(view));
  const dated = [
    ...datedEvents("submissions", submissionsOf(view)),
    ...datedEvents("judgements", judgementsOf(view)),
    ...datedEvents("runs", runsOf(view)),
    ...datedEvents("clarifications", clarificationsOf(view)),
  ];
  // Stable: a submission stands before its judgement, and that before its runs, of the same instant.
  dated.sort((a, b) => a.at - b.at);
  for (const { event } of dated) yield event;
}

function* eventsOf(type: string, objects: readonly ApiObject[]): Generator<FeedEvent> {
  for (const data of objects) yield { type, id: String(data["id"]), data };
}

function datedEvents(
  type: string,
  objects: readonly Dated[],
): readonly { readonly at: number; readonly event: FeedEvent }[] {
  return objects.map(({ at, data }) => ({ at, event: { type, id: data.id, data } }));
}

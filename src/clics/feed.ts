/** The event feed. An object comes before those that refer to it, and the state comes last. */
import { contestOf, judgementTypesOf, languagesOf, problemsOf } from "./configuration.ts";
import { clarificationsOf, type Dated, judgementsOf, runsOf, stateOf, submissionsOf } from "./course.ts";
import { awardsOf, unexpressedRulesOf } from "./awards.ts";
import type { ApiObject, ContestView } from "./view.ts";
import { groupsOf, organizationsOf, teamsOf } from "./teams.ts";

export interface FeedEvent {
  readonly type: string;
  /** Null for a singleton. */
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
 * A complete file for the ICPC resolver. The resolver assigns its own medals if the feed has no awards, so awards are
 * included only if the contest defines medals, or has rules by which the resolver's own would be wrong. It refuses a
 * feed without `end_of_updates`, so that is set as soon as the contest is finalized and no verdict is hidden, even
 * before the freeze is lifted.
 */
export function* resolverFeedOf(view: ContestView): Generator<FeedEvent> {
  // A complete file has no need for replaced judgements, which older resolvers would count.
  for (const event of objectsOf(view)) if (event.data["current"] !== false) yield event;
  const needsAwards = view.knowledge?.appearance?.medals != null || unexpressedRulesOf(view).length > 0;
  if (needsAwards && view.hiddenFrom === null) yield* eventsOf("awards", awardsOf(view));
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
  // The sort is stable, so at equal times a submission precedes its judgement, which precedes its runs.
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

/** What each collected draft would earn. The scores are on the organizers' desk, so a standby has them too. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { logFailure } from "../../../system/errors/index.ts";
import { isOverFor } from "../../../protocol/contest/index.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { hashOfText, type NodeId } from "../../../protocol/model/index.ts";
import { collectedDraftsOf, judgeDraft } from "./collected-drafts.ts";
import { draftsVersionOf } from "./guest-drafts.ts";
import { startedContest } from "./machine.ts";
import type { ServiceNode } from "./node-info.ts";
import type { DraftScore } from "../views/open/index.ts";

/** Opening a draft takes a key agreement, and the list of open items is made every few seconds. */
const opened = new WeakMap<ServiceNode, Map<NodeId, { version: number; drafts: readonly DraftScore[] }>>();

function draftsHere(node: ServiceNode, team: NodeId): readonly DraftScore[] {
  const dataDirectory = node.settings.dataDirectory;
  const teams = opened.get(node) ?? new Map();
  opened.set(node, teams);
  const version = draftsVersionOf(dataDirectory, team);
  if (teams.get(team)?.version === version) return teams.get(team).drafts;
  const drafts = collectedDraftsOf({ node, dataDirectory }, team).map(({ problem, language, files, at, lateAt }) => {
    const id = hashOfText(JSON.stringify([team, problem, language, files]));
    return { team, problem, id, at, isLate: lateAt !== undefined };
  });
  teams.set(team, { version, drafts });
  return drafts;
}

function revisionOf({ administration }: Ledger, problem: string): number {
  return administration.revisions.get(problem)?.filter(({ sealedBundle }) => sealedBundle !== null).length ?? 0;
}

function finishedTeams(node: ServiceNode): readonly NodeId[] {
  const { live, now } = node.stateNow();
  if (live?.basis.manifest.registration.collectDrafts !== true || !node.organizing.isOrganizer) return [];
  return [...live.ledger.maps.guests.keys()].filter((team) =>
    isOverFor(live.ledger.administration.timeline, team, now),
  );
}

function scoresOf(node: ServiceNode, team: NodeId): readonly DraftScore[] {
  const { ledger, basis } = startedContest(node.state);
  const here = draftsHere(node, team);
  return basis.manifest.problems.flatMap(({ id: problem }): readonly DraftScore[] => {
    const stored = node.organizing.desk.section("draft").get(`${team}/${problem}`);
    const draft = here.find((each) => each.problem === problem);
    const isCurrent = stored?.revision === revisionOf(ledger, problem);
    // A pupil who has moved to another of the organizer's machines has left an older draft at the first one.
    if (stored !== undefined && stored.host !== node.id && stored.at > (draft?.at ?? 0))
      return [isCurrent ? stored : { ...stored, micros: null }];
    if (draft === undefined) return [];
    return [isCurrent && stored?.id === draft.id ? stored : draft];
  });
}

/** The last drafts of those whose time is over, unless they were submitted as they are. */
export function draftScoresOf(node: ServiceNode): readonly DraftScore[] {
  return finishedTeams(node).flatMap((team) => scoresOf(node, team));
}

/** Judges the drafts that have no score yet, one at a time. @throws the signal's reason */
export async function scoreDrafts(node: ServiceNode, signal: AbortSignal): Promise<void> {
  const options = { node, dataDirectory: node.settings.dataDirectory };
  for (const team of finishedTeams(node)) {
    // Other requests must not wait while a whole class's drafts are opened.
    await nextTurn(undefined, { signal });
    const { live, now } = node.stateNow();
    if (live === null || !isOverFor(live.ledger.administration.timeline, team, now)) continue;
    for (const draft of scoresOf(node, team).filter(({ micros }) => micros === undefined)) {
      const revision = revisionOf(live.ledger, draft.problem);
      // A draft that cannot be judged is listed as such, and the teacher sees the reason on opening it.
      const { micros } = await judgeDraft(options, team, draft.problem, signal).catch(
        logFailure("judge a draft", { micros: null }),
      );
      signal.throwIfAborted();
      // Time that was given back meanwhile has closed the draft again, which is no reason to give up on it.
      if (!finishedTeams(node).includes(team)) break;
      const stored = { ...draft, micros, host: node.id, revision };
      await node.organizing.desk.section("draft").set(`${team}/${draft.problem}`, stored);
    }
  }
}

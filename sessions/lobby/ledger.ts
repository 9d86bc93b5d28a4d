/** What the lobby's facts mean. They go through the log's own fold, so the start changes nothing. */
import type { Revision } from "../../protocol/ledger/administration/state.ts";
import { applyFact } from "../../protocol/ledger/facts/fold.ts";
import { plannedLedger } from "../../protocol/ledger/planned.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import {
  type Block,
  decodeBody,
  type Hash,
  type Instant,
  type ListedMember,
  type LogEntry,
  type Manifest,
  ORDER_KIND,
} from "../../protocol/model/index.ts";
import type { Machine } from "../state.ts";

/** A fact is verified before it enters the lobby. */
const VERIFIED = { verify: () => true };

/** Undefined until the manifest is known. Its own start is always the unknown one. */
export function lobbyLedger(m: Machine): Ledger | undefined {
  const { lobby, manifest, joining } = m;
  if (manifest === null) return undefined;
  const transfers = joining.seats?.chain ?? [];
  if (lobby.folded?.facts === lobby.facts.size && lobby.folded.transfers === transfers.length)
    return lobby.folded.ledger;
  const askers = [...lobby.admissions.values()].flatMap(({ body }): ListedMember[] => {
    const admission = decodeBody("admission", body);
    if (admission === undefined) return [];
    const { node: id, displayName, capabilities, region } = admission;
    return [{ id, displayName, role: "participant", capabilities, region }];
  });
  askers.sort((a, b) => (a.id < b.id ? -1 : 1));
  const ledger = foldLobby(m, { ...manifest, startsAt: null }, askers);
  lobby.folded = { facts: lobby.facts.size, transfers: transfers.length, ledger };
  return ledger;
}

function foldLobby({ contest, joining, lobby }: Machine, manifest: Manifest, members: readonly ListedMember[]): Ledger {
  const ledger = plannedLedger(contest, manifest, members);
  const apply = (entry: LogEntry, at: number): void => {
    applyFact(ledger, ledger.facts, entry, { at, index: 0 } as Block, VERIFIED);
  };
  for (const message of joining.seats?.chain ?? []) apply({ type: "authority", message }, 0);
  for (const { message, at } of [...lobby.facts.values()].sort((a, b) => a.at - b.at))
    apply({ type: message.kind === ORDER_KIND ? "order" : "question", message }, at);
  return ledger;
}

/** The contest as it is planned now, with these members: its start, its length and the announcements so far. */
export function plannedContestOf(m: Machine, manifest: Manifest, members: readonly ListedMember[]): Ledger {
  if (m.lobby.facts.size === 0) return plannedLedger(m.contest, manifest, members);
  return foldLobby(m, { ...manifest, startsAt: plannedStartOf(m) }, members);
}

/** Whether the contest is known, and has not begun. */
export function hasLobby({ live, manifest }: Machine): boolean {
  return live === null && manifest !== null;
}

/** The ledger that has the announcements and questions: the lobby's, until they reach the log. */
export function clarificationLedger(m: Machine): Ledger | undefined {
  if (m.live === null) return lobbyLedger(m);
  const early = m.lobby.facts.size === 0 ? undefined : lobbyLedger(m);
  if (early === undefined) return m.live.ledger;
  if (m.live.chain.committed.head.index < 0) return early;
  return hasClarificationsOf(m.live.ledger, early) ? m.live.ledger : early;
}

function hasClarificationsOf({ administration: logged }: Ledger, { administration: early }: Ledger): boolean {
  if (logged.notices.length < early.notices.length) return false;
  return [...early.questions].every(([id, { answers }]) => {
    const question = logged.questions.get(id);
    return question !== undefined && question.answers.length >= answers.length;
  });
}

/** The start as it is planned now. Null if the organizer will start the contest by hand. */
export function plannedStartOf(m: Machine): Instant | null {
  return decidedStartOf(m) ?? ((m.manifest?.startsAt ?? null) as Instant | null);
}

/** Null unless the organizer has set a start since the contest was created. It may equal the manifest's again. */
export function decidedStartOf(m: Machine): Instant | null {
  const decided = m.lobby.facts.size === 0 ? undefined : lobbyLedger(m)?.facts.result.decided;
  const action = decided?.inForce.get("schedule")?.action;
  return action?.type === "schedule" ? (action.startsAt as Instant) : null;
}

/** The length that was decided before the start. Undefined if there is none, or if the log has caught up with it. */
export function earlyDurationOf(m: Machine): number | undefined {
  if (m.lobby.facts.size === 0 || m.live?.ledger.facts.result.decided.inForce.has("extend") === true) return undefined;
  const action = lobbyLedger(m)?.facts.result.decided.inForce.get("extend")?.action;
  return action?.type === "extend" ? action.durationMs : undefined;
}

/** The bundles of problems that were replaced before the start. Only the organizer's machines need the locked ones. */
export function earlyBundlesOf(m: Machine): readonly Hash[] {
  const revisions =
    m.lobby.facts.size === 0 ? [] : [...(lobbyLedger(m)?.administration.revisions.values() ?? [])].flat();
  const isSage = m.joining.seats?.isHolder(m.self) === true;
  return revisions.flatMap(({ sealedBundle, publicTests, secretTests, finalTests }) =>
    [sealedBundle, publicTests?.bundle, ...(isSage ? [secretTests?.bundle, finalTests?.bundle] : [])].filter(
      (bundle) => bundle != null,
    ),
  );
}

/** Each problem's last replacement from before the start, as long as the log has neither it nor a later one. */
export function unloggedRevisionsOf(m: Machine): ReadonlyMap<string, Revision> {
  const early = m.lobby.facts.size === 0 ? undefined : lobbyLedger(m)?.administration.revisions;
  const unlogged = new Map<string, Revision>();
  for (const [problem, revisions] of early ?? []) {
    const last = revisions.at(-1);
    const logged = m.live?.ledger.administration.revisions.get(problem) ?? [];
    const isOvertaken = logged.some(({ sealedBundle, isEarly }) => !isEarly || sealedBundle === last?.sealedBundle);
    if (last !== undefined && !isOvertaken) unlogged.set(problem, last);
  }
  return unlogged;
}

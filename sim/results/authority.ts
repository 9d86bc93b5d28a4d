/** Which of the organizer's decisions must hold in the end, which may, and which must not. */
import { losesData } from "../faults/mishap.ts";
import type { Attempt, History, TrueDecision } from "./history.ts";
import { TOLERANCE_MS } from "./promises.ts";
import type { NodeId } from "../../protocol/model/index.ts";

/** Whether the machine that got the second request had to know of the first one. */
export function knows(history: History, second: Attempt, first: Attempt): boolean {
  if (first.givenMs >= second.givenMs || forgets(history, second.node, first.givenMs, second.givenMs)) return false;
  return first.node === second.node || hadReached(history, first, second.node, second.givenMs);
}

/** Whether this request had the time to reach another machine. */
export function hadReached(
  history: History,
  { node, doneMs }: Pick<Attempt, "node" | "doneMs">,
  other: number,
  byMs: number,
): boolean {
  const fromMs = byMs - TOLERANCE_MS;
  return doneMs <= fromMs && history.contact.held(node, other, fromMs, byMs);
}

/** Whether this machine loses its data between the two times. */
export function forgets({ contest }: History, node: number, fromMs: number, untilMs = Infinity): boolean {
  const { mishap } = contest.scenario;
  if (mishap === undefined || !losesData(mishap) || contest.mishap.victim?.index !== node) return false;
  return fromMs <= mishap.atMs && mishap.atMs <= untilMs;
}

/** Whether the only machine that had something from this time on may have taken it with its disk. */
export function isLostWithDisk(history: History, node: number, sinceMs: number): boolean {
  if (!forgets(history, node, sinceMs)) return false;
  const { contact, contest } = history;
  return !contest.world.hosts.some(
    (host) =>
      host.index !== node &&
      contest.stateOf(host)?.live != null &&
      contact.held(node, host.index, sinceMs - TOLERANCE_MS, sinceMs + TOLERANCE_MS),
  );
}

export function hasLoginReset({ decisions }: History, team: NodeId): boolean {
  return decisions.some(
    ({ command }) => command.type === "teams" && command.teams.some(({ id, login }) => id === team && login),
  );
}

/** It was given at a machine that the organizer had already removed, and no one has confirmed it since. */
export function isUnauthorized({ contest, confirmed }: History, { node, givenMs, id }: TrueDecision): boolean {
  const { removedMs } = contest.organizer;
  const isConfirmed = id !== undefined && confirmed.has(id);
  return node === contest.scenario.removal?.removed && givenMs > removedMs && !isConfirmed;
}

/**
 * Whether it rests on the word of a machine that the organizer then removed, or took the seat back from, without having
 * heard of it.
 */
export function restsOnRemoved(history: History, node: number, toldMs: number, witnesses: readonly number[]): boolean {
  const { scenario, organizer } = history.contest;
  const { removal } = scenario;
  const isSuccessor = (witness: number): boolean => witness >= scenario.sages && history.successors.has(witness);
  if (history.reclaimsMs.length > 0 && witnesses.some(isSuccessor)) return true;
  if (removal === undefined || organizer.removedMs === Infinity || !witnesses.includes(removal.removed)) return false;
  return !hadReached(history, { node, doneMs: toldMs }, removal.by, organizer.removedMs);
}

/** Whether the node may have had only a machine that was then removed to give it a time. */
export function mayRestOnRemoved(history: History, node: number, atMs: number): boolean {
  const { removal } = history.contest.scenario;
  if (removal === undefined || history.contact.held(node, removal.by, atMs - TOLERANCE_MS, atMs + TOLERANCE_MS))
    return false;
  return restsOnRemoved(history, node, atMs, [removal.removed]);
}

/** A removal accepts only what its signer has seen, and so does a sage that takes its seat back. */
function mayBeDisowned(history: History, decision: TrueDecision): boolean {
  const { scenario, organizer } = history.contest;
  const { removal } = scenario;
  if (decision.node === removal?.removed && organizer.removedMs < Infinity)
    return !hadReached(history, decision, removal.by, organizer.removedMs);
  return decision.node >= scenario.sages && history.reclaimsMs.length > 0;
}

/** Whether the organizer can rely on this decision, unless another one replaces it. */
export function isBinding(history: History, decision: TrueDecision): boolean {
  const { outcome, node, doneMs } = decision;
  return outcome === "done" && !mayBeDisowned(history, decision) && !isLostWithDisk(history, node, doneMs);
}

/**
 * The decisions on one subject that may be in force in the end. Of two that were made without knowing of each other,
 * either may win. `undefined` stands for none at all.
 */
export function possibleWinners<Decision extends TrueDecision>(
  history: History,
  onSubject: readonly Decision[],
): readonly (Decision | undefined)[] {
  const binding = onSubject.filter((each) => isBinding(history, each));
  const standing = onSubject.filter(
    (each) => !isUnauthorized(history, each) && !binding.some((later) => knows(history, later, each)),
  );
  return binding.length === 0 ? [...standing, undefined] : standing;
}

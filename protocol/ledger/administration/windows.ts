/** Individual windows and extra time: who has started, until when each team competes, and who may read statements. */
import {
  awaitsStart,
  elapsedMs,
  isOver,
  isOverForAll,
  isPaused,
  ownTimeline,
  type Timeline,
} from "../../contest/index.ts";
import {
  type Action,
  decodeBody,
  type Instant,
  type NodeId,
  requestIdOf,
  rule,
  type SignedMessage,
} from "../../model/index.ts";
import { START_KIND } from "../../model/messages/jury.ts";
import { isBeforeWindow } from "../../result/outcomes.ts";
import { competes } from "../clusters/history.ts";
import { contestantOf } from "../clusters/mandates.ts";
import { isTrustedJudge } from "../secrecy/judges.ts";
import type { Ledger } from "../state.ts";
import { mayOrder } from "./authority.ts";
import { isCurrentLogin } from "./teams.ts";
import { isSecretLevel } from "../../model/secrecy.ts";

export type StartError =
  | "no-window"
  | "login-reset"
  | "not-a-contestant"
  | "disqualified"
  | "started-already"
  | "not-started"
  | "start-paused"
  | "over";

export function isContestant({ maps }: Ledger, node: NodeId): boolean {
  return competes(maps.members.get(node)) || maps.guests.has(node);
}

export function validateStart(ledger: Ledger, team: NodeId, at: number): StartError | undefined {
  const { timeline, disqualified, finalized } = ledger.administration;
  if (timeline.windowMs === undefined) return "no-window";
  if (!isContestant(ledger, team)) return "not-a-contestant";
  if (disqualified.has(team)) return "disqualified";
  if (!awaitsStart(timeline, team)) return "started-already";
  if (at < timeline.startsAt) return "not-started";
  if (isPaused(timeline, at)) return "start-paused";
  return finalized !== null || isOver(ownTimeline(timeline, team), at) ? "over" : undefined;
}

/** The caller checks the signatures. */
export function validateStartMessage(ledger: Ledger, message: SignedMessage, at: number): StartError | undefined {
  const body = message.kind === START_KIND ? decodeBody(START_KIND, message.body) : undefined;
  if (body === undefined) return "not-a-contestant";
  // It happened on the other side of a fork, and the result decides what it means.
  if (ledger.facts.result.marks.has(requestIdOf(message))) return undefined;
  if (!isCurrentLogin(ledger, message.signer, body.login?.key)) return "login-reset";
  const restartedAt = ledger.administration.timeline.restarts?.[message.signer]?.at(-1) ?? -1;
  return (
    validateStart(ledger, message.signer, at) ?? (Math.min(body.at, at) > restartedAt ? undefined : "started-already")
  );
}

/** The time of the restart that this message, logged at `at`, follows. Undefined for the team's first start. */
export function restartBefore({ restarts }: Timeline, message: SignedMessage, at: number): Instant | undefined {
  const signedAt = Math.min(decodeBody(START_KIND, message.body)?.at ?? 0, at);
  return restarts?.[message.signer]?.findLast((restartedAt) => restartedAt < signedAt);
}

/** When the window that this message asks for was opened, if it was. */
export function loggedStart(timeline: Timeline, message: SignedMessage, at: number): Instant | undefined {
  const restartedAt = restartBefore(timeline, message, at);
  if (restartedAt === undefined) return timeline.starts?.[message.signer];
  return timeline.laterStarts?.[message.signer]?.find((start) => start > restartedAt);
}

export { isBeforeWindow };

export function mustStartFirst(timeline: Timeline, team: NodeId, at: number): boolean {
  return awaitsStart(timeline, team) && !isOver(ownTimeline(timeline, team), at);
}

type RestartError = "no-restarts" | "no-window" | "no-start" | "over";

/** A window closes with the contest, so after its end only extra time can help. */
export function validateRestart(ledger: Ledger, team: NodeId, at: number): RestartError | undefined {
  const { timeline } = ledger.administration;
  if (timeline.windowMs === undefined) return "no-window";
  if (awaitsStart(timeline, team)) return "no-start";
  return isOver(timeline, at) ? "over" : undefined;
}

type ExtraTime = Extract<Action, { readonly type: "extra-time" }>;

/** Running the final tests publishes them, unless only trusted judges have them. */
export const allowsExtraTime = rule(({ secrecy, basis: { manifest } }: Ledger): boolean => {
  return secrecy.finalRuns.size === 0 || isSecretLevel(manifest);
});

/** As with the contest's end, time that a team has already used cannot be taken back. */
export function validateExtraTime(
  ledger: Ledger,
  { node, extraMs }: ExtraTime,
  at: number,
): "unknown-node" | "too-short" | "final-tests-begun" | undefined {
  const { timeline } = ledger.administration;
  const byMs = extraMs - (timeline.extraMs?.[node] ?? 0);
  if (!isContestant(ledger, node) || byMs === 0) return "unknown-node";
  if (!allowsExtraTime(ledger)) return "final-tests-begun";
  const own = ownTimeline(timeline, node);
  return byMs < 0 && own.durationMs + byMs < elapsedMs(own, at) ? "too-short" : undefined;
}

/** Whether statements and the scoreboard are still withheld from this node or guest. */
export function isClosedTo(ledger: Ledger, node: NodeId, at: number): boolean {
  const { timeline } = ledger.administration;
  if (!awaitsStart(timeline, contestantOf(ledger, node)) || isOverForAll(timeline, at)) return false;
  return !mayOrder(ledger, node) && !isTrustedJudge(ledger, node);
}

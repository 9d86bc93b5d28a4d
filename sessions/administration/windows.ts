/**
 * Individual windows at a node. Sages do not publish the statement keys of such a contest. A node asks for them once
 * the log entitles it, and a holder checks that in its own ledger before it answers (docs/guides/classroom.md).
 */
import { currentStart, endOf, ownTimeline, type Timeline, withOvertime } from "../../protocol/contest/index.ts";
import { isClosedTo, isContestant, validateStart } from "../../protocol/ledger/administration/windows.ts";
import { nodeOf } from "../../protocol/ledger/clusters/mandates.ts";
import { isTrustedJudge, trustedJudges } from "../../protocol/ledger/secrecy/judges.ts";
import type { LedgerChange } from "../../protocol/ledger/state.ts";
import type { Instant, NodeId } from "../../protocol/model/index.ts";
import { START_KIND } from "../../protocol/model/messages/jury.ts";
import { certainNow } from "../clock/doubt.ts";
import { forward, notify, send, setTimer, setTimerAt } from "../effects.ts";
import { ACCEPT, ignore, type Validity } from "../routing.ts";
import type { Live, Machine } from "../state.ts";
import type { WindowView } from "../views.ts";
import { readsAsOrganizer } from "./reading.ts";
import { dropFact } from "../unlogged/set.ts";
import { withholdsStatements } from "../../protocol/model/messages/manifest.ts";
import { countStatementRequest } from "../secrecy/state.ts";

export const STATEMENTS_TIMER = "statements";
/** A contestant's clock is running, so the first requests follow each other quickly. */
const RETRY_FIRST_MS = 250;
const RETRY_MAX_MS = 10_000;

/** Undefined unless the contest has individual windows. */
export function windowView(m: Machine): WindowView | undefined {
  const { live, self, now } = m;
  const windowMs = m.manifest?.windowMs;
  if (windowMs === undefined) return undefined;
  if (live === null) return { durationMs: windowMs, startedAt: null, isClosed: true, mayStart: false };
  const { ledger } = live;
  const { timeline } = ledger.administration;
  const startedAt = currentStart(timeline, self) ?? null;
  return {
    durationMs:
      startedAt === null ? windowMs + (timeline.extraMs?.[self] ?? 0) : ownTimeline(timeline, self).durationMs,
    startedAt,
    isClosed: isClosed(m),
    mayStart: validateStart(ledger, self, now) === undefined,
  };
}

export function isClosed(m: Machine): boolean {
  const { live, self, now } = m;
  return live !== null && isClosedTo(live.ledger, self, now) && !readsAsOrganizer(m, live.ledger);
}

/** The contest ends for a contestant with its own time, and for everyone else with the last contestant's. */
export function timelineUntilEnd({ self }: Machine, { ledger }: Live): Timeline {
  const { timeline } = ledger.administration;
  return isContestant(ledger, self) ? ownTimeline(timeline, self) : withOvertime(timeline);
}

export function onStartLogged(
  m: Machine,
  live: Live,
  { team, at, fact }: Extract<LedgerChange, { type: "started" }>,
): void {
  notify(m, { type: "window-opened", team, at });
  for (const [id, { message, isAutomatic }] of m.requests) {
    if (message.kind !== START_KIND || message.signer !== team) continue;
    // The team may have started earlier on the other side of a fork, and that start counts.
    if (fact !== undefined && fact !== id && isAutomatic === true) continue;
    for (const request of dropFact(m, id))
      m.effects.push({ type: "reply", request, body: { type: "started", id, at }, final: true });
  }
  if (nodeOf(live.ledger, team) === m.self) requestStatements(m, live);
}

/** Asks the trusted judges in turn. If they do not answer, it also asks former sages and started contestants. */
export function requestStatements(m: Machine, live: Live): void {
  const { ledger } = live;
  const { timeline } = ledger.administration;
  if (!withholdsStatements(live.basis.manifest) || m.problemKeys !== null) return;
  if (m.now < timeline.startsAt || isClosed(m)) {
    const next = m.now < timeline.startsAt ? timeline.startsAt : endOf(withOvertime(timeline));
    if (next !== null) setTimerAt(m, STATEMENTS_TIMER, Math.max(next, m.now + RETRY_FIRST_MS) as Instant);
    return;
  }
  const turn = countStatementRequest(m.secrets);
  const started = (Object.keys(timeline.starts ?? {}) as NodeId[]).filter((team) => ledger.maps.members.has(team));
  for (const holders of [trustedJudges(ledger), turn === 0 ? [] : [...ledger.administration.seats.seats, ...started]]) {
    const others = holders.filter((node) => node !== m.self);
    const holder = others[turn % Math.max(1, others.length)];
    if (holder !== undefined) send(m, holder, "statement-request", { at: m.now });
  }
  setTimer(m, STATEMENTS_TIMER, Math.min(RETRY_MAX_MS, RETRY_FIRST_MS * 2 ** turn));
}

export function onStatementRequest(m: Machine, { ledger }: Live, signer: NodeId): Validity {
  // A message for a guest goes to every host, and a host may be a contestant who has not started.
  if (isClosedTo(ledger, signer, certainNow(m)) || ledger.maps.guests.has(signer)) return ignore("not-entitled");
  // A node would be a way around an exam's limits on logins, which only the organizers' hosts can apply.
  const isOpenExam = ledger.basis.manifest.registration.exam === true && ledger.administration.finalized === null;
  if (isOpenExam && !isTrustedJudge(ledger, signer)) return ignore("not-entitled");
  if (m.problemKeys === null) return ignore("no-keys");
  forward(m, signer, m.problemKeys);
  return ACCEPT;
}

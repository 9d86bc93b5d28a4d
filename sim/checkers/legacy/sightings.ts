/** Everything that honest nodes have shown their users as committed, on any branch of the log. */
import { type Pause, signedBoardOf, type Timeline } from "../../../protocol/contest/index.ts";
import type { LoggedAdminCommand } from "../../../protocol/ledger/administration/state.ts";
import { competes } from "../../../protocol/ledger/clusters/history.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import { isSealed } from "../../../protocol/ledger/submission.ts";
import type { Hash, Instant, NodeId, Verdict } from "../../../protocol/model/index.ts";
import { wasRerun } from "../../../protocol/ledger/confirmation/status.ts";

export interface SeenSubmission {
  readonly submitter: NodeId;
  /** The earliest time that it was shown with. */
  at: number;
  counted: boolean;
  encrypted: boolean;
  /** It had a receipt on a branch that did not encrypt its verdict. */
  plain: boolean;
  verdict: Verdict | undefined;
}

export interface SeenFinalization {
  /** The scoreboard's rows, once no verdict is encrypted. */
  rows: string | undefined;
  /** The ids of the commands, questions and teams that were seen together with it. */
  readonly includes: Set<string>;
  /** The submissions that it was first seen with. */
  readonly counts: ReadonlySet<string>;
}

/** A request that was retried across a partition can be committed on both branches, at different times. */
interface LaterStart {
  readonly team: NodeId;
  readonly at: number;
}

function laterStartsOf({ laterStarts = {} }: Timeline): ReadonlyMap<string, LaterStart> {
  const all = Object.entries<readonly number[]>(laterStarts).flatMap(([team, times]) =>
    times.map((at) => ({ team: team as NodeId, at })),
  );
  return new Map(all.map((start) => [`start/${start.team}/${start.at}`, start]));
}

function mapped<K, V>(map: ReadonlyMap<K, V>, change: (value: V) => V): Map<K, V> {
  return new Map([...map].map(([key, value]) => [key, change(value)]));
}

export class Sightings {
  readonly submissions = new Map<Hash, SeenSubmission>();
  /** Each command that took effect, with every time at which it did. */
  readonly commands = new Map<string, LoggedAdminCommand>();
  readonly pauses = new Map<number, Pause>();
  /** The earliest start of each team. */
  readonly starts = new Map<NodeId, number>();
  /** Teams that started on both branches. */
  readonly restarted = new Set<NodeId>();
  readonly questions = new Set<Hash>();
  readonly contestants = new Set<NodeId>();
  /** The highest serial number of each seat's transfers. */
  readonly transfers = new Map<NodeId, number>();
  readonly finalizations = new Map<Hash, SeenFinalization>();
  readonly laterStarts = new Map<string, LaterStart>();
  hasPublishedKeys = false;

  add(ledger: Ledger): void {
    const { administration, maps, secrecy } = ledger;
    const { timeline, seats } = administration;
    this.#addSubmissions(ledger);
    for (const command of administration.orders) this.commands.set(`${command.id}/${command.at}`, command);
    for (const pause of timeline.pauses ?? [])
      if (this.pauses.get(pause.from)?.until == null) this.pauses.set(pause.from, pause);
    for (const [team, at] of Object.entries<number>(timeline.starts ?? {})) {
      const known = this.starts.get(team as NodeId) ?? at;
      if (known !== at) this.restarted.add(team as NodeId);
      this.starts.set(team as NodeId, Math.min(at, known));
    }
    for (const [key, start] of laterStartsOf(timeline)) this.laterStarts.set(key, start);
    for (const id of administration.questions.keys()) this.questions.add(id);
    for (const id of maps.guests.keys()) this.contestants.add(id);
    for (const member of maps.latecomers) if (competes(member)) this.contestants.add(member.id);
    for (const seat of seats.seats)
      this.transfers.set(seat, Math.max(seats.nextSerial(seat), this.transfers.get(seat) ?? 0));
    this.hasPublishedKeys ||= secrecy.rootKeys.size > 0;
    this.#addFinalization(ledger);
  }

  /** If two sages started the contest separately, nothing counts from before the start that prevails. */
  notBefore(startsAt: Instant): Sightings {
    const clamp = (at: number): Instant => Math.max(at, startsAt) as Instant;
    const moved = <V extends { readonly at: number }>(value: V): V => ({ ...value, at: clamp(value.at) });
    return Object.assign(new Sightings(), this, {
      submissions: mapped(this.submissions, moved),
      commands: mapped(this.commands, moved),
      laterStarts: mapped(this.laterStarts, moved),
      starts: mapped(this.starts, clamp),
      pauses: mapped(this.pauses, ({ from, until }) => ({ from: clamp(from), until: until && clamp(until) })),
    });
  }

  #addSubmissions({ submissions }: Ledger): void {
    for (const submission of submissions.values()) {
      const { id, submitter, at, practice, sealed, verdict } = submission;
      let seen = this.submissions.get(id);
      if (seen === undefined) {
        seen = { submitter, at, counted: false, encrypted: false, plain: sealed !== true, verdict: undefined };
        this.submissions.set(id, seen);
      }
      seen.at = Math.min(seen.at, at);
      seen.counted ||= !practice;
      seen.encrypted ||= isSealed(submission);
      if (verdict === null || isSealed(submission)) continue;
      // A correction takes the false verdict's place, and must stay from then on. Invariant 4 checks that it is right.
      if (wasRerun(submission) && submission.confirmation?.replaced !== undefined)
        seen.verdict = verdict.statement.verdict;
      else seen.verdict ??= verdict.statement.verdict;
    }
  }

  #addFinalization(ledger: Ledger): void {
    const { finalized, orders, questions, timeline } = ledger.administration;
    if (finalized === null) return;
    const seen = this.finalizations.get(finalized.board) ?? {
      rows: undefined,
      includes: new Set<string>(),
      counts: new Set(ledger.submissions.keys()),
    };
    this.finalizations.set(finalized.board, seen);
    const { maps } = ledger;
    const starts = Object.keys(timeline.starts ?? {}).map((team) => `start/${team}`);
    for (const id of [...orders.map((order) => order.id), ...starts, ...laterStartsOf(timeline).keys()])
      seen.includes.add(id);
    for (const known of [questions, maps.members, maps.guests]) for (const id of known.keys()) seen.includes.add(id);
    seen.rows ??= rowsOf(ledger);
  }
}

/** Undefined while verdicts are encrypted. */
export function rowsOf({ standings, secrecy }: Ledger): string | undefined {
  if (secrecy.sealed.size > 0) return undefined;
  return signedBoardOf(standings)
    .rows.map(({ team, solved, penaltyMinutes }) => `${team}: ${solved}/${penaltyMinutes}`)
    .sort()
    .join();
}

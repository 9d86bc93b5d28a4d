/**
 * A node's notices about submissions in the log. They are the same on every node, so a simulation builds them once.
 * Most blocks of a large contest concern other nodes and need no further work.
 */
import { type Hash, memo, type NodeId } from "../../protocol/model/index.ts";
import type { LedgerChange } from "../../protocol/ledger/state.ts";
import { collects } from "../administration/collecting.ts";
import { submissionIn } from "../evaluation/task.ts";
import type { Notice } from "../notices.ts";
import type { Live, Machine, ParticipantEffect } from "../state.ts";
import { readableVerdict } from "../secrecy/readable.ts";
import { openedVerdict } from "../../protocol/ledger/submission.ts";

export type ChangeOf<Type extends LedgerChange["type"]> = Extract<LedgerChange, { readonly type: Type }>;
/** The ordinary changes in a submission's life. */
type StatusChange = ChangeOf<"received" | "assigned" | "settled">;

const effects = memo<StatusChange, readonly ParticipantEffect[]>();

export function notifyOfChange(m: Machine, change: StatusChange, index: number): void {
  if (m.config.isUnattended === true && change.submission.submitter !== m.self) return;
  const verdict = change.type === "settled" ? readableVerdict(m, change.submission, change.verdict) : undefined;
  const read =
    change.type === "settled" && verdict !== undefined && verdict !== change.verdict ? { ...change, verdict } : change;
  for (const effect of effectsOf(read, index)) m.effects.push(effect);
}

function effectsOf(change: StatusChange, index: number): readonly ParticipantEffect[] {
  const known = effects.get(change);
  if (known !== undefined) return known;
  const made = noticesOf(change, index).map((notice): ParticipantEffect => ({ type: "notify", notice }));
  effects.set(change, made);
  return made;
}

function noticesOf(change: StatusChange, index: number): readonly Notice[] {
  const { submission } = change;
  const { id, submitter, problem, at } = submission;
  switch (change.type) {
    case "received":
      return [{ type: "submission-accepted", submission: id, submitter, problem, at }];
    case "assigned": {
      const { attempt } = change;
      const assigned = submission.assignments[attempt - 1];
      if (assigned === undefined) return [];
      const { cluster, choice } = assigned;
      return [{ type: "assigned", submission: id, attempt, cluster, ...(choice && { choice }) }];
    }
    case "settled": {
      // A later block of the same group may have published the key.
      const { resultKey } = submission;
      const {
        voters,
        statement,
        at: settledAt,
      } = resultKey ? openedVerdict(change.verdict, resultKey) : change.verdict;
      const { attempt, cluster, scoreMicros, verdict } = statement;
      const tookMs = settledAt - at;
      const about = { submission: id, submitter, problem, attempt, cluster, verdict, scoreMicros, voters, tookMs };
      return [
        { type: "verdict-settled", ...about },
        { type: "board-changed", index },
      ];
    }
  }
}

/** A block that uninvolved nodes only report. Null if the block needs more work. */
interface Outline {
  readonly effects: readonly ParticipantEffect[];
  readonly submissions: ReadonlySet<Hash>;
  readonly submitters: ReadonlySet<NodeId>;
}

const outlines = memo<readonly LedgerChange[], { readonly outline: Outline | null }>();

function outlineOf(changes: readonly LedgerChange[], index: number): Outline | null {
  const known = outlines.get(changes);
  if (known !== undefined) return known.outline;
  const plain = changes.filter((change) => isStatusChange(change));
  const outline =
    plain.length < changes.length
      ? null
      : {
          effects: plain.flatMap((change) => effectsOf(change, index)),
          submissions: new Set(plain.map(({ submission }) => submission.id)),
          submitters: new Set(plain.map(({ submission }) => submission.submitter)),
        };
  outlines.set(changes, { outline });
  return outline;
}

function isStatusChange(change: LedgerChange): change is StatusChange {
  return change.type === "received" || change.type === "assigned" || change.type === "settled";
}

/** Returns true if this node is not involved in these changes and has reported them. */
export function passBy(m: Machine, live: Live, changes: readonly LedgerChange[], index: number): boolean {
  // A leader acts on every submission, and an evaluator with waiting jobs checks whether one can start.
  if (changes.length === 0 || live.leading !== null || live.evaluator.queue.size > 0) return false;
  if (m.guests.pages.length > 0 || collects(m) || isCarried(m, live)) return false;
  const outline = outlineOf(changes, index);
  if (outline === null || hasPartIn(m, live, outline)) return false;
  if (m.config.isUnattended !== true) for (const effect of outline.effects) m.effects.push(effect);
  return true;
}

/** A carrier's guests may begin to listen at any time. */
function isCarried({ guests }: Machine, { ledger }: Live): boolean {
  return guests.isCarrying && ledger.maps.guests.size > 0;
}

/** True if this node submitted, judges, stores or watches one of the submissions. */
function hasPartIn(m: Machine, live: Live, { submissions, submitters }: Outline): boolean {
  const { running, done, unsigned, summons } = live.evaluator;
  if (submitters.has(m.self)) return true;
  // A single sum lets the processor load all these sizes in parallel.
  const kept = m.outbox.size + m.watches.size + live.bodies.size + live.tasks.size + live.deputyTasks.size;
  if (kept + running.size + done.size + unsigned.size + summons.size === 0) return false;
  return (
    hasOneOf(m.outbox, submissions) ||
    hasOneOf(m.watches, submissions) ||
    hasOneOf(live.bodies, submissions) ||
    hasTaskOf(live.tasks, submissions) ||
    hasTaskOf(live.deputyTasks, submissions) ||
    hasTaskOf(running, submissions) ||
    hasTaskOf(done, submissions) ||
    hasTaskOf(unsigned, submissions) ||
    hasTaskOf(summons, submissions)
  );
}

function hasOneOf(kept: ReadonlyMap<Hash, unknown>, submissions: ReadonlySet<Hash>): boolean {
  if (kept.size === 0) return false;
  for (const id of submissions) if (kept.has(id)) return true;
  return false;
}

function hasTaskOf(tasks: ReadonlyMap<string, unknown>, submissions: ReadonlySet<Hash>): boolean {
  if (tasks.size === 0) return false;
  for (const id of tasks.keys()) if (submissions.has(submissionIn(id))) return true;
  return false;
}

/** The session machine holds the decisions about the start, and the sage beside it carries them out. */
import { RESCHEDULE_TIMER, type SageState } from "../../sage/index.ts";
import type { Event, StepResult } from "../../protocol/model/index.ts";
import {
  decidedStartOf,
  type ParticipantCommand,
  type ParticipantState,
  START_IS_FIXED,
} from "../../sessions/index.ts";

type Step = (participant: ParticipantState, sage: SageState, event: Event) => StepResult;

export function withPlannedStart(participant: ParticipantState, sage: SageState, event: Event, step: Step): StepResult {
  if (participant.live !== null) return step(participant, sage, event);
  // Once a sage has accepted a member list, every later ballot proposes that list again, with its start.
  if (sage.ballots.accepted !== null && event.type === "command-received") {
    const command = event.command as ParticipantCommand;
    if (command.type === "order" && command.wish.type === "schedule")
      return {
        effects: [{ type: "reply", request: event.request, body: START_IS_FIXED, final: true }],
        validity: null,
      };
  }
  const result = step(participant, sage, event);
  const startsAt = decidedStartOf(participant);
  if (startsAt === sage.decidedStart) return result;
  sage.decidedStart = startsAt;
  const { effects } = step(participant, sage, { type: "timer-fired", at: event.at, timer: RESCHEDULE_TIMER });
  return { ...result, effects: [...result.effects, ...effects] };
}

/** The two sides of an interactive problem, whichever threads they run in. */
import type { Program, RunInput, RunLimits, ValidatorOutcome } from "../../engine.ts";
import type { PackReference } from "../../sandbox.ts";
import type { ProgramIo } from "../interpreter/program-io.ts";
import type { Finish } from "./communication.ts";
import type { ConversationSide } from "./conversation.ts";
import { type Engines, runWith } from "./engines.ts";

/** The interactor's exit code for a rejection, which is final. */
const REJECTED = 43;

export interface InteractorJob {
  readonly program: Program;
  readonly packs: readonly PackReference[];
  readonly input: RunInput;
  readonly limits: RunLimits;
}

/** Runs the submission from its first turn to its end. */
export type SubmissionSide = (side: ConversationSide, finish: Finish) => ValidatorOutcome;

/** For a side that has a thread of its own. */
export function blocking(side: ConversationSide): Finish {
  return (steps) => {
    for (let step = steps.next(); ; step = steps.next()) {
      if (step.done === true) return step.value;
      side.awaitTurn();
    }
  };
}

export function ioOf(side: ConversationSide, finish: Finish): ProgramIo {
  return {
    read: (max) => finish(side.read(max)),
    write: (_fd, bytes) => finish(side.write(bytes)),
    close: () => side.close(),
  };
}

export function runInteractor(
  engines: Engines,
  job: InteractorJob,
  side: ConversationSide,
  finish: Finish,
): ValidatorOutcome {
  engines.usePacks(job.packs);
  let settles = false;
  try {
    const outcome = runWith(engines, job.program, job.input, job.limits, ioOf(side, finish));
    settles = outcome.status.type === "exited" && outcome.status.code === REJECTED;
    return outcome;
  } finally {
    side.end(settles);
  }
}

/** Upsolving on a live node: once the tests are released, it judges its owner's submissions alone. */
import path from "node:path";
import { currentTime, timeoutSignal } from "../../../system/clock/index.ts";
import type { Sandbox } from "../../../sandbox/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { testsAt } from "../../../protocol/ledger/secrecy/tests.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { isSecretLevel } from "../../../protocol/model/secrecy.ts";
import { type LocalJudge, LocalSubmissions, type Practice, UPSOLVING_FOLDER } from "../practice/index.ts";
import { lockedName, revisionName } from "./judging.ts";
import type { ProblemLibrary } from "./problem-library.ts";

export interface PracticeOptions {
  readonly id: NodeId;
  readonly dataDirectory: string;
  readonly machine: NodeMachine;
  readonly library: ProblemLibrary;
  readonly sandbox: () => Promise<Sandbox>;
  /** Whether the organizer has published the tests without their keys. Only her machines know that. */
  readonly areTestsPublished: () => boolean;
}

/** The tests are on disk already. This covers unpacking them, and ends the wait if they never arrived. */
const TESTS_WAIT_MS = 60_000;

export function practiceOn(options: PracticeOptions): Practice {
  const { id, dataDirectory, machine, library, sandbox } = options;
  const judge: LocalJudge = {
    sandbox,
    use: async (problem, signal) => {
      const ledger = machine.participant.live?.ledger;
      const revision = ledger?.administration.revisions.get(problem)?.length ?? 0;
      const locked = ledger && testsAt(ledger, problem, revision).secretTests;
      const name = locked === undefined ? revisionName(problem, revision) : lockedName(locked.bundle);
      return await library.use(name, AbortSignal.any([signal, timeoutSignal(TESTS_WAIT_MS)]));
    },
  };
  const areTestsReleased = (): boolean => {
    const { final, secrecy } = machine.status();
    return final && ((secrecy?.keys ?? "published") === "published" || options.areTestsPublished());
  };
  const judgesAlone = (): boolean => {
    const { live, now, peers, self } = machine.participant;
    const { endsAt, secrecy, clock } = machine.status();
    const isOver = live !== null && endsAt !== null && endsAt <= Math.max(now, currentTime() + clock.offsetMs);
    const hasTests = !isSecretLevel(machine.manifest() ?? {}) || secrecy?.keys === "published";
    const isAlone = ![...peers].some(([id, { connected }]) => connected && id !== self);
    return areTestsReleased() || (isOver && hasTests && isAlone);
  };
  const submissions = new LocalSubmissions(path.join(dataDirectory, UPSOLVING_FOLDER), id, judge);
  return { judge, submissions, areTestsReleased, judgesAlone };
}

/**
 * The independent judge of results. It works out what a contest's results must be from its `History` alone, and reads a
 * node only to see what that node shows. It shares no code with the function that decides the results.
 */
import { signedBoardOf } from "../../protocol/contest/index.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";
import type { Host } from "../world/host.ts";
import { unauthorizedDecisions, wrongDecisions } from "./decisions.ts";
import { readableVerdicts, wrongFreeze } from "./freeze.ts";
import type { History } from "./history.ts";
import type { Finding } from "./promises.ts";
import { Schedule } from "./schedule.ts";
import { falseVerdicts, wrongSubmissions } from "./submissions.ts";

const DEPOSED_WITHIN_MS = 60_000;

export class Judge {
  readonly #history: History;
  /** What each finalization showed when it was first seen. */
  readonly #finalResults = new Map<string, string>();

  constructor(history: History) {
    this.#history = history;
  }

  /** The promises that hold at every honest node at every moment. */
  *watch(host: Host): Generator<Finding> {
    const { contest } = this.#history;
    const state = contest.stateOf(host);
    if (state?.live == null) return;
    const shown = state.live.ledger;
    if (this.#history.nowMs > this.#lockedOutFromMs()) yield* unauthorizedDecisions(this.#history, shown);
    yield* readableVerdicts(this.#history, new Schedule(this.#history, shown.basis.manifest), shown);
    const { finalized } = shown.administration;
    if (finalized === null) return;
    for (const [part, results] of Object.entries(finalResultsOf(shown))) {
      const name = `${finalized.by}/${finalized.at}/${finalized.board}/${part}`;
      const first = this.#finalResults.get(name) ?? results;
      this.#finalResults.set(name, first);
      if (results !== first) yield { promise: "final-results", what: `node ${host.index} shows other final ${part}` };
    }
  }

  /** A node's scoreboard follows its log, so a removal takes effect when a leader that ignores it has been deposed. */
  #lockedOutFromMs(): number {
    const { organizer, scenario } = this.#history.contest;
    const faultsEndMs = scenario.faults.length > 0 || scenario.cartel !== undefined ? scenario.safetyMs : 0;
    return Math.max(organizer.removedMs, faultsEndMs) + DEPOSED_WITHIN_MS;
  }

  /** The promises that hold once the faults are over and the machines have met again. */
  *conclude(shown: Ledger): Generator<Finding, undefined> {
    const history = this.#history;
    const evidence = { history, schedule: new Schedule(history, shown.basis.manifest), shown };
    yield* wrongSubmissions(evidence);
    yield* falseVerdicts(evidence);
    yield* wrongDecisions(evidence);
    yield* wrongFreeze(evidence);
    yield* unauthorizedDecisions(history, shown);
    return undefined;
  }
}

/** The rows can be compared only when no verdict is encrypted any more. */
function finalResultsOf({ standings, secrecy }: Ledger): Record<string, string> {
  const counted = [...standings.submissions.values()].flat().map(({ id, at }) => `${id}/${at}`);
  const submissions = counted.sort().join();
  if (secrecy.sealed.size > 0) return { submissions };
  const rows = signedBoardOf(standings).rows.map(
    ({ team, rank, solved, penaltyMinutes, pointsMicros }) =>
      `${team}/${rank}/${solved}/${penaltyMinutes}/${pointsMicros}`,
  );
  return { submissions, rows: rows.sort().join() };
}

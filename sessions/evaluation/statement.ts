/** Turns what the sandbox found into the statement that an evaluator signs (protocol.md §6.5). */
import {
  type Hash,
  hashOf,
  type JudgeResult,
  DISPUTE_PANEL,
  type Statement,
  type Task,
} from "../../protocol/model/index.ts";
import { signedScoreOf } from "../../protocol/model/signed-score.ts";

/** The statement that an evaluator signs. Measured time and memory differ between machines, so they are left out. */
export function statementOf(task: Task, result: JudgeResult, digest: Hash, deterministic: boolean): Statement {
  const counted = deterministic ? result.tests : [];
  return {
    ...task,
    verdict: result.verdict,
    ...signedScoreOf(result),
    costMax: counted.reduce((most, test) => Math.max(most, test.cost), 0),
    memoryBytesMax: counted.reduce((most, test) => Math.max(most, test.memoryBytes), 0),
    testsDone: result.tests.length,
    digest,
    witness: task.cluster === DISPUTE_PANEL ? proofOfRun(task, result) : null,
    ...(result.testValues === undefined ? {} : { testValues: result.testValues }),
  };
}

/** Proof of execution: the hash of all test results (§7). */
function proofOfRun({ submission, attempt }: Task, { tests }: JudgeResult): Hash {
  const results = tests.map(({ id, verdict, cost, memoryBytes }) => [id, verdict, cost, memoryBytes]);
  return hashOf(new TextEncoder().encode(JSON.stringify([submission, attempt, results])));
}

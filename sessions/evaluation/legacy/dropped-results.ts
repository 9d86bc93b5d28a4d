/**
 * Before protocol 4 a result does not name its branch. If the same task is assigned again after a fork, with other
 * tests or encryption, a second result would be evidence against an honest evaluator. It abstains instead.
 */
import { sameFinding } from "../../../protocol/ledger/disputes/finding.ts";
import type { Block, Statement } from "../../../protocol/model/index.ts";
import type { Live, Machine } from "../../state.ts";
import { taskId } from "../task.ts";
import { keepDroppedResult } from "../../log/legacy/resending.ts";

/** The newest ones are kept. A fork's tasks are assigned again within minutes. */
const DROPPED_RESULTS_MAX = 20_000;

export function rememberDroppedResults(m: Machine, old: Live, fresh: Live, dropped: readonly Block[]): void {
  const logged = dropped
    .flatMap(({ entries }) => entries)
    .flatMap((entry) => (entry.type === "verdict" ? [entry.certificate] : []))
    .filter(({ votes }) => votes.some(({ evaluator }) => evaluator === m.self));
  const signed = [...logged, ...old.evaluator.done.values()].map(({ statement }) => statement);
  for (const statement of [...old.forks.results.values(), ...signed].slice(-DROPPED_RESULTS_MAX))
    keepDroppedResult(fresh, nameOf(statement), statement);
}

export function contradictsDroppedResult({ forks }: Live, statement: Statement): boolean {
  const earlier = forks.results.get(nameOf(statement));
  return earlier !== undefined && !sameFinding(earlier, statement);
}

function nameOf(statement: Statement): string {
  return `${taskId(statement)}/${statement.session}/${statement.cluster}`;
}

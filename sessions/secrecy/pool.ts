/** Whether a solver has any use for a problem's keys. `drawPanel` in the ledger draws from the pool counted here. */
import type { NodeId } from "../../protocol/model/index.ts";
import { canJudgeIn } from "../../protocol/model/language-table.ts";
import { nodeOf } from "../../protocol/ledger/clusters/mandates.ts";
import { isSolver, poolMin, solversOf } from "../../protocol/ledger/secrecy/solvers.ts";
import { problemOf } from "../../protocol/ledger/secrecy/tests.ts";
import type { Ledger } from "../../protocol/ledger/state.ts";

/**
 * A key cannot be taken back, and in a small contest no panel ever forms. So a solver waits until the pool is large
 * enough in one of its languages. Panels are drawn from the next session on, which leaves time to unpack the tests.
 */
export function mayBeDrawn(ledger: Ledger, node: NodeId, problem: string): boolean {
  if (!isSolver(ledger, node, problem)) return false;
  const languages = problemOf(ledger, problem)?.languages ?? ledger.basis.manifest.languages;
  return languages.some((language) => canJudge(ledger, node, language) && hasFullPool(ledger, problem, language));
}

/** The problems whose tests some solver's node is entitled to. */
export function problemsSharedWithSolvers(ledger: Ledger): readonly string[] {
  return [...ledger.secrecy.solves.keys()].filter((problem) =>
    solversOf(ledger, problem).some((node) => mayBeDrawn(ledger, node, problem)),
  );
}

function hasFullPool(ledger: Ledger, problem: string, language: string): boolean {
  let missing = poolMin(ledger);
  for (const contestant of ledger.secrecy.solves.get(problem)?.keys() ?? []) {
    const node = nodeOf(ledger, contestant);
    if (canJudge(ledger, node, language) && isSolver(ledger, node, problem)) missing -= 1;
    if (missing === 0) return true;
  }
  return false;
}

function canJudge({ maps, basis, quarantine }: Ledger, node: NodeId, language: string): boolean {
  const capabilities = maps.members.get(node)?.capabilities;
  if (capabilities?.judgeProfile !== basis.manifest.judgeProfile || quarantine.suspended.has(node)) return false;
  return canJudgeIn(capabilities.languages, language);
}

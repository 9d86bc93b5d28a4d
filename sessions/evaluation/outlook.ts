/** What a node can tell about the judging that lies ahead of it. */
import { isTrustedJudge, keepsSecrets } from "../../protocol/ledger/secrecy/judges.ts";
import { isSolver, SOLVERS_MIN } from "../../protocol/ledger/secrecy/solvers.ts";
import { isJudgeToken, isSecretLevel } from "../../protocol/model/secrecy.ts";
import type { Machine } from "../state.ts";
import { TRUSTED } from "../../protocol/model/index.ts";

/** Whether this node may soon be asked to judge other people's programs. */
export function mayJudgeSoon({ manifest, live, config, self }: Machine): boolean {
  if (manifest === null || !isSecretLevel(manifest)) return true;
  if (config.role !== "participant" || isJudgeToken(config.token)) return true;
  if (live === null) return false;
  const { ledger } = live;
  if (!keepsSecrets(ledger) || isTrustedJudge(ledger, self)) return true;
  // The next solve may bring work at once, and loading the compilers takes time.
  return [...ledger.secrecy.solves].some(
    ([problem, solves]) => solves.size >= SOLVERS_MIN - 1 && isSolver(ledger, self, problem),
  );
}

/** Whether everyone may have to wait for this machine's verdicts. */
export function mayJudgeAlone({ live, config, self }: Machine): boolean {
  return isJudgeToken(config.token) || (live !== null && isTrustedJudge(live.ledger, self));
}

/** At a trusted judge that is at work: how long the oldest live submission has waited for the trusted judges. */
export function judgingDelayMs({ live, self, now }: Machine): number {
  if (live === null || live.evaluator.running.size === 0 || !isTrustedJudge(live.ledger, self)) return 0;
  const { pending, administration } = live.ledger;
  for (const { id, assignments, loggedAt } of pending.values()) {
    const isBackground = administration.waiting.has(id) || administration.inWork.has(id);
    if (!isBackground && assignments.at(-1)?.cluster === TRUSTED) return Math.max(0, now - loggedAt);
  }
  return 0;
}

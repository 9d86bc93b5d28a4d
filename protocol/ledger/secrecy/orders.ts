/** Orders about trusted judges and keys, and what secrecy demands of the other orders. */
import { type Action, hashOf, unreachable } from "../../model/index.ts";
import { isSecretLevel } from "../../model/secrecy.ts";
import type { LoggedAdminCommand, AdminCommandError } from "../administration/state.ts";
import type { Ledger } from "../state.ts";
import { problemsWithPretests, startFinalTests, validateFinalTests } from "./final-tests.ts";
import { openVerdicts } from "./freeze.ts";
import { isDecidedJudge } from "./judges.ts";
import { rotateSourceKey } from "./source-keys.ts";
import { problemOf } from "./tests.ts";

export type SecrecyAction = Extract<
  Action,
  { readonly type: "judge" | "open-verdicts" | "final-tests" | "publish-keys" }
>;

/** Named judges, with the removed ones but without those that have left. */
const JUDGES_MAX = 1000;
/** With those that have left. Every node remembers them, because they have signed verdicts. */
const JUDGES_EVER_MAX = 50_000;

/** `hiddenFrom` is the start of the freeze, or null if there is none now. */
export function validateSecrecyCommand(
  ledger: Ledger,
  action: SecrecyAction,
  at: number,
  hiddenFrom: number | null,
): AdminCommandError | undefined {
  switch (action.type) {
    case "judge":
      return validateJudge(ledger, action);
    case "open-verdicts": {
      const sealed = action.keys.filter(({ submission }) => ledger.secrecy.sealed.has(submission));
      if (sealed.length === 0) return "nothing-selected";
      const isHidden = sealed.some(
        ({ submission }) => hiddenFrom !== null && (ledger.submissions.get(submission)?.at ?? 0) >= hiddenFrom,
      );
      return isHidden ? "still-frozen" : undefined;
    }
    case "final-tests":
      return validateFinalTests(ledger, action, at);
    case "publish-keys":
      return validatePublication(ledger, action.keys, hiddenFrom);
    default:
      return unreachable(action);
  }
}

function validateJudge(
  ledger: Ledger,
  { node, trusted, invite }: Extract<SecrecyAction, { readonly type: "judge" }>,
): AdminCommandError | undefined {
  const { administration, maps, secrecy } = ledger;
  const isDecided = isDecidedJudge(ledger, node);
  if (invite !== undefined) {
    // The sage that accepted the invite had not heard of the judge's removal, or of the new recovery key.
    if (isDecided || invite < administration.seats.keyReplacements) return "unknown-judge";
  }
  // Removing a machine that was never added bars it from using the judges' invite.
  if (isDecided && secrecy.judges.get(node)?.trusted === trusted) return "unknown-judge";
  if (trusted && (maps.guests.has(node) || maps.members.get(node)?.role === "participant")) return "contestant";
  const places = secrecy.judges.size - secrecy.away.size - secrecy.lockedOut.size;
  const isFull = places >= JUDGES_MAX || secrecy.judges.size >= JUDGES_EVER_MAX;
  return isFull && !secrecy.judges.has(node) ? "too-many" : undefined;
}

function validatePublication(
  ledger: Ledger,
  keys: Extract<SecrecyAction, { readonly type: "publish-keys" }>["keys"],
  hiddenFrom: number | null,
): AdminCommandError | undefined {
  const { basis, administration, secrecy } = ledger;
  if (!isSecretLevel(basis.manifest)) return "no-secrets";
  if (secrecy.rootKeys.size > 0) return "published";
  if (administration.finalized === null) return "not-final";
  // The root keys open the frozen verdicts too.
  if (hiddenFrom !== null || secrecy.sealed.size > 0) return "still-frozen";
  const given = new Map(keys.map(({ problem, key }) => [problem, hashOf(key)]));
  const fits = basis.manifest.problems.every(({ id, rootKeyHash }) => given.get(id) === rootKeyHash);
  return fits && keys.length === basis.manifest.problems.length ? undefined : "wrong-key";
}

/** Why secrecy forbids one of the ordinary orders. */
export function validateAgainstSecrecy(ledger: Ledger, action: Action): AdminCommandError | undefined {
  const isSecret = isSecretLevel(ledger.basis.manifest);
  if (action.type === "extend") {
    // An extension from another room can arrive after the final tests, and the organizer must be able to end it.
    const takesBack = action.byMs < 0 && ledger.facts.result.decided.moves.length > 0;
    return ledger.secrecy.finalRuns.size > 0 && !takesBack ? "final-tests-begun" : undefined;
  }
  if (action.type === "finalize") {
    if (action.withholdKeys !== undefined && !isSecret) return "no-secrets";
    return problemsWithPretests(ledger).length > 0 ? "final-tests-due" : undefined;
  }
  if (action.type !== "replace") return undefined;
  if ((action.secretTests !== undefined) !== isSecret) return isSecret ? "open-tests" : "no-secrets";
  if (isSecret && action.publicTests !== undefined) return "open-tests";
  const hasRootKey = problemOf(ledger, action.problem)?.rootKeyHash !== undefined;
  return action.finalTests === undefined || hasRootKey ? undefined : "no-secrets";
}

export function applySecrecyCommand(ledger: Ledger, order: LoggedAdminCommand, action: SecrecyAction): void {
  switch (action.type) {
    case "judge":
      if (ledger.secrecy.judges.get(action.node)?.trusted === true)
        for (const { id } of ledger.basis.manifest.problems) rotateSourceKey(ledger, id);
      ledger.secrecy.away.delete(action.node);
      ledger.secrecy.lockedOut.delete(action.node);
      ledger.secrecy.judges.set(action.node, { name: action.name, trusted: action.trusted });
      return;
    case "open-verdicts":
      openVerdicts(ledger, action.keys);
      return;
    case "final-tests":
      startFinalTests(ledger, order, action);
      return;
    case "publish-keys":
      for (const { problem, key } of action.keys) ledger.secrecy.rootKeys.set(problem, key);
      return;
    default:
      unreachable(action);
  }
}

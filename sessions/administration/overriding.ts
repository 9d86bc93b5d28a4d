/** Turns the jury's command into an override: fills in what it left out, and encrypts the ruling during a freeze. */
import { hasMaximum, pointsOf } from "../../protocol/contest/index.ts";
import { type OverrideError, validateRuling } from "../../protocol/ledger/administration/overrides.ts";
import { problemOf } from "../../protocol/ledger/secrecy/tests.ts";
import { isSealed, judged, type LedgerSubmission } from "../../protocol/ledger/submission.ts";
import type { Action } from "../../protocol/model/index.ts";
import type { Ruling } from "../../protocol/model/messages/jury.ts";
import { sealRuling } from "../../protocol/model/sealed-ruling.ts";
import { readableSubmission, resultKeyFor } from "../secrecy/readable.ts";
import type { Live, Machine } from "../state.ts";
import type { OverrideCommand } from "./commands.ts";

export function overrideActionOf(
  m: Machine,
  live: Live,
  command: OverrideCommand,
): Action | OverrideError | "wrong-key" | "no-reason" {
  const logged = live.ledger.submissions.get(command.submission);
  if (logged === undefined) return "unknown-submission";
  if (logged.verdict === null && logged.lacksSource !== true) return "not-judged";
  if (command.reason.trim() === "") return "no-reason";
  const readable = readableSubmission(m, logged);
  if (isSealed(readable)) return "wrong-key";
  // Relative points change with the other teams' values, so there are none that an accepted submission could keep.
  const isRelative = problemOf(live.ledger, logged.problem)?.optimization !== undefined;
  if (isRelative && command.verdict === "AC" && command.pointsMicros == null) return "bad-points";
  const ruling = rulingOf(live, readable, command);
  const fault = validateRuling(live.ledger, readable, ruling);
  if (fault !== undefined) return fault;
  const key = isSealed(logged) ? resultKeyFor(m, logged) : undefined;
  const sent = key === undefined ? ruling : ({ type: "sealed", box: sealRuling(ruling, key) } as const);
  return { type: "override", submission: logged.id, ruling: sent };
}

function rulingOf({ ledger }: Live, submission: LedgerSubmission, command: OverrideCommand): Ruling {
  const { reason, verdict = null, pointsMicros = null } = command;
  if (verdict === null && pointsMicros === null) return { type: "open", verdict, pointsMicros, reason };
  const now = judged(submission);
  const problem = problemOf(ledger, submission.problem);
  if (problem === undefined || ledger.basis.manifest.rules.type === "icpc")
    return { type: "open", verdict: verdict ?? "WA", pointsMicros, reason };
  // Without a maximum, an accepted submission keeps its points.
  const full = hasMaximum(problem) ? problem.pointsMicros : pointsOf(problem, now);
  const kept = now.verdict === undefined || now.verdict === "JE" ? "WA" : now.verdict;
  const isFull = hasMaximum(problem) && pointsMicros === full;
  return {
    type: "open",
    verdict: verdict ?? (isFull ? "AC" : kept),
    pointsMicros: pointsMicros ?? (verdict === "AC" ? full : 0),
    reason,
  };
}

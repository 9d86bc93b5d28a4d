/**
 * What the organizer's command `finalize` depends on: the work that must be done first, and the hashes that it signs.
 *
 * A sealed verdict is one that is encrypted during the freeze. A fact is a signed statement that the result depends on,
 * such as a submission.
 */
import { isOverForAll, newStandings, signedBoardOf, type Board } from "../../contest/index.ts";
import { type Hash, hashOf, hashOfText, toHex } from "../../model/index.ts";
import type { Ledger } from "../state.ts";
import { rescore } from "../submission.ts";
import { mayCount } from "../facts/finalizing.ts";
import { latestTimeline } from "./latest.ts";
import { type AdminCommandError, unansweredOf } from "./state.ts";
import { awaitedDisputes } from "./settling.ts";

/** The work that prevents finalizing the contest. */
export interface Unfinished {
  readonly isRunning: boolean;
  /** This and `deadLetters` count only submissions that can reach the scoreboard. */
  readonly unjudged: number;
  readonly deadLetters: number;
  /** The number of questions without an answer. */
  readonly unanswered: number;
  /** The number of rejudgings that are neither applied nor cancelled. */
  readonly rejudgings: number;
  /** The number of verdicts with an open dispute. */
  readonly disputes: number;
}

export function unfinished(ledger: Ledger, at: number): Unfinished {
  const { administration, pending } = ledger;
  return {
    isRunning: !isOverForAll(latestTimeline(ledger), at),
    unjudged: [...pending.values()].filter(mayCount).length,
    deadLetters: [...administration.deadLetters.values()].filter(mayCount).length,
    unanswered: unansweredOf(administration).length,
    rejudgings: [...administration.rejudgings.values()].filter(
      ({ status }) => status === "judging" || status === "judged",
    ).length,
    disputes: awaitedDisputes(ledger).length,
  };
}

/**
 * Only open work prevents finalizing. The command names the facts that count, so its scoreboard needs no check against
 * what the log has when it arrives.
 */
export function validateFinalize(ledger: Ledger, at: number): AdminCommandError | undefined {
  const work = unfinished(ledger, at);
  if (work.isRunning) return "not-over";
  if (work.unjudged + work.deadLetters + work.rejudgings + work.disputes > 0) return "unjudged";
  return work.unanswered > 0 ? "unanswered" : undefined;
}

export function hasEncryptedVerdicts({ secrecy, submissions }: Ledger): boolean {
  return [...secrecy.sealed].some((id) => submissions.get(id)?.practice === false);
}

/**
 * Covers everything that decides the scoreboard, so that a leader cannot hold `finalize` back and log something else
 * first. Opening an encrypted verdict does not change it, because a sage may be doing that at the same time.
 */
export function verdictsHashOf({ submissions, standings: { rules, teams } }: Ledger): Hash {
  // Readable verdicts count through the scoreboard that they give. Encrypted ones count by their ciphertext.
  const plainStandings = { ...newStandings(rules, []), teams };
  const encrypted: string[] = [];
  for (const submission of submissions.values()) {
    const { id, at, practice, verdict, override, sealedOverride } = submission;
    if (practice || verdict === null) continue;
    const { sealed } = verdict.statement;
    if (sealed === undefined) rescore(plainStandings, submission);
    else encrypted.push(`${id}/${at}/${toHex(sealed)}/${(sealedOverride ?? override)?.id ?? ""}`);
  }
  // A merge logs the same submissions in another order.
  return hashOfText([boardHashOf(signedBoardOf(plainStandings)), ...encrypted.sort()].join());
}

/**
 * The hash that the organizer signs at finalization, of a scoreboard from `signedBoardOf`. Scoreboards are plain data
 * in a fixed order.
 */
export function boardHashOf(board: Board): Hash {
  return hashOf(new TextEncoder().encode(JSON.stringify(board)));
}

/** Tests and programs are published once the results are final and nothing is hidden, whichever comes last. */
import type { KnownProblem } from "../../../src/api/views/index.ts";
import { life, status } from "../../state/contest.ts";
import { gradeTexts } from "../../texts/en/organizer/grades.ts";
import { knownTestsText } from "../known-tests.tsx";

export function finalizingPublishes(withholdKeys: boolean, known: readonly KnownProblem[]): string {
  const words = gradeTexts();
  if (status.value?.secrecy?.keys !== "secret") return "";
  if (withholdKeys)
    return known.length === 0 ? words.staysSecret : [words.publishesNothing, ...known.map(knownTestsText)].join(" ");
  return life.value?.frozenFrom === null ? words.publishesNow : words.publishesLater;
}

export function revealingPublishes(): string {
  const { final, secrecy } = status.value ?? {};
  return final === true && secrecy?.keys === "secret" ? gradeTexts().publishesNow : "";
}

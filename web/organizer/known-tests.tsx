/** Says that some problems' tests are not secret, wherever the page would otherwise promise that. */
import type { Setup } from "../../src/api/operations/index.ts";
import type { KnownProblem } from "../../src/api/views/index.ts";
import { secrecyTexts } from "../texts/en/organizer/secrecy.ts";
import { useResource } from "../use-resource.ts";

export function knownTestsText({ label, count, total, how, where }: KnownProblem): string {
  const text = secrecyTexts().known;
  const which = count === total ? text.all(label) : text.some(label, count, total);
  return `${which} ${where === "" ? text.sent : text.how[how](where)}`;
}

export function KnownTests({ problems }: { readonly problems: readonly KnownProblem[] }) {
  if (problems.length === 0) return null;
  return <p class="message tone-slow">{problems.map(knownTestsText).join(" ")}</p>;
}

export function knownProblemsOf({ problems }: Pick<Setup, "problems">): readonly KnownProblem[] {
  return problems.flatMap(({ label, knownTests }) => (knownTests === undefined ? [] : { ...knownTests, label }));
}

/** For a contest that this machine hosts. */
export function useKnownProblems(): readonly KnownProblem[] {
  return useResource("known-tests", {}).value?.problems ?? [];
}

/** What an open item holds back, and how dikast would answer it. */
import type { Answer, OpenKind } from "../index.ts";
import type { Item } from "./item.ts";

/** These change no result, or finalizing is their answer: it includes late facts. */
const NEVER_BLOCKING: ReadonlySet<OpenKind> = new Set(["mail", "backup", "solutions", "late-facts"]);

/**
 * Work counts if more than its author's word speaks for it, and what someone has decided stays in force. The other
 * kinds are best waited for, or need a person's own words.
 */
const SUGGESTIONS: Partial<Record<OpenKind, Answer>> = {
  outage: "accept",
  "lost-time": "accept",
  "vouched-times": "accept",
  absent: "accept",
  drafts: "accept",
  "judge-errors": "accept",
  "final-test-errors": "accept",
  "new-verdicts": "accept",
  "replaced-tests": "accept",
  "late-facts": "accept",
  "claimed-times": "decline",
  "late-work": "decline",
  unheard: "decline",
  machines: "decline",
  marks: "decline",
  conflicts: "decline",
  held: "decline",
  clocks: "decline",
};

export function blocksFinalizing({ kind, isHarmless, parts }: Item): boolean {
  return parts?.some(blocksFinalizing) ?? (isHarmless !== true && !NEVER_BLOCKING.has(kind));
}

export function suggestionFor(item: Item): Answer | undefined {
  const answer = item.suggested ?? SUGGESTIONS[item.kind];
  if (answer === undefined) return undefined;
  // A device may never return, but a program that is being judged will get its verdict.
  if (item.isWaiting === true && item.kind !== "unheard" && item.kind !== "machines") return item.suggested;
  return [answer, "decline" as const].find((each) => item[each] !== undefined);
}

import type { TestRun } from "../../src/api/views/index.ts";
import { explanationTexts } from "../texts/en/explanations.ts";

/** The default checker's explanation in the reader's language. What a problem's own checker says stays as it is. */
export function checkerText(
  { mismatch, isWithoutChecker }: Pick<TestRun, "mismatch" | "isWithoutChecker">,
  said: string,
): string {
  if (isWithoutChecker === true) return explanationTexts().checker.secret;
  return mismatch === undefined ? said : explanationTexts().checker[mismatch.code](mismatch);
}

import type { TestRun } from "../../src/api/views/index.ts";
import { t } from "../texts/index.ts";

/** The default checker's explanation in the reader's language. What a problem's own checker says stays as it is. */
export function checkerText(
  { mismatch, isWithoutChecker }: Pick<TestRun, "mismatch" | "isWithoutChecker">,
  said: string,
): string {
  if (isWithoutChecker === true) return t().checker.secret;
  return mismatch === undefined ? said : t().checker[mismatch.code](mismatch);
}

/** What this machine has not heard, before a step that cannot be undone. */
import { type ReasonToWait, doubtText } from "../../protocol/model/doubts.ts";
import { printable, styled } from "./output.ts";
import { hinted } from "./command-scope.ts";

interface Doubts {
  readonly doubts: readonly ReasonToWait[];
  readonly withholdsFinalTests: boolean;
}

export function doubtLines({ doubts, withholdsFinalTests }: Doubts): readonly string[] {
  const lines = doubts.map(doubtText);
  if (withholdsFinalTests)
    lines.push(
      "the final tests are waiting, because the contest may have been extended elsewhere; to start them, run: dikast decide --accept final-tests-due",
    );
  return lines.map((line) => styled("yellow", hinted(printable(line))));
}

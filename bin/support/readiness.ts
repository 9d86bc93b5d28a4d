/** Prints the readiness checks. */
import type { Check, Readiness } from "../../src/node/readiness/index.ts";
import { forTerminal, print, printable, styled } from "./output.ts";
import { type ContestLabel, hinted } from "./command-scope.ts";

const MARKS = {
  ok: ["green", "ok  "],
  warn: ["yellow", "note"],
  fail: ["red", "FAIL"],
  wait: ["cyan", "wait"],
} as const;

const TEXT_COLUMN = 20;

export function printReadiness({ ready, healthy, checks }: Readiness, label?: ContestLabel): void {
  for (const check of checks) print(forTerminal(checkLine(check, label), TEXT_COLUMN));
  if (ready) print(styled(["green", "bold"], "Ready."));
  else if (healthy)
    print(
      styled("cyan", hinted("Not ready yet: wait for the items marked wait, then run `dikast doctor` again.", label)),
    );
  else print(styled(["red", "bold"], "Not ready: fix the items marked FAIL."));
}

function checkLine({ id, state, text, fix }: Check, label: ContestLabel | undefined): string {
  const [style, mark] = MARKS[state];
  const line = `  ${styled(style, mark)}  ${id.padEnd(10)}  ${printable(text)}`;
  return fix === "" || state === "ok" ? line : `${line}\n${" ".repeat(TEXT_COLUMN)}→ ${hinted(printable(fix), label)}`;
}

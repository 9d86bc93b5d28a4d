/** The check of the final results. Its code is not loaded until there are some. */
import type { Board } from "../../protocol/contest/index.ts";
import { lazy } from "../parts/lazy.tsx";
import { hello, status } from "../state/contest.ts";

const ResultCheck = lazy(async () => (await import("./result-check.tsx")).ResultCheck, { isQuiet: true });
const LeftOutRows = lazy(async () => (await import("./result-check.tsx")).LeftOutRows, { isQuiet: true });

export function LeftOut({ board }: { readonly board: Board }) {
  return status.value?.final === true ? <LeftOutRows board={board} /> : null;
}

export function FinalResults() {
  const isFinal = status.value?.final === true;
  return isFinal || hello.value?.archived === true ? <ResultCheck /> : null;
}

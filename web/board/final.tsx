/** Says that the results are final. The code that checks them is not loaded until then. */
import { lazy } from "../parts/lazy.tsx";
import { hello, status } from "../state/contest.ts";

const ResultCheck = lazy(async () => (await import("./result-check.tsx")).ResultCheck, { isQuiet: true });

export function FinalResults({ isFrozen }: { readonly isFrozen: boolean }) {
  const isFinal = status.value?.final === true;
  return isFinal || hello.value?.archived === true ? <ResultCheck isFinal={isFinal && !isFrozen} /> : null;
}

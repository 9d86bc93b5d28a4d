/** Says how old the results are, so that a machine that is cut off does not show old ones as current. */
import { Ago } from "../parts/time.tsx";
import { status } from "../state/contest.ts";
import { boardTexts } from "../texts/en/board.ts";

/** A frozen scoreboard is not the final one, even after the organizer has finalized. */
export function ResultsAge({ isFrozen = false }: { readonly isFrozen?: boolean }) {
  const { final, asOf, hasLateFacts } = status.value ?? {};
  if (final === true && !isFrozen)
    return hasLateFacts === true ? <p class="muted small results-age">{boardTexts().mayChange}</p> : null;
  if (asOf === undefined) return null;
  return (
    <p class="muted small results-age">
      {boardTexts().notFinal} <Ago at={asOf} />
    </p>
  );
}

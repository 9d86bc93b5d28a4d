/** The one line that says what kind of results a scoreboard shows. */
import { statusLineOf } from "../../protocol/model/status-line.ts";
import { status } from "../state/contest.ts";
import { boardTexts } from "../texts/en/board.ts";
import { Freeze } from "./freeze.tsx";
import { ResultsAge } from "./results-age.tsx";
import { showsUnfrozen } from "./state.ts";

export function BoardStatus({ isFrozen, isOnWall }: { readonly isFrozen: boolean; readonly isOnWall: boolean }) {
  const words = boardTexts();
  const frozen = isFrozen || (showsUnfrozen.value && status.value?.frozen === true);
  const { results } = statusLineOf(status.value && { ...status.value, frozen });
  // `Freeze` stays mounted, because it hides the results again when it leaves.
  return (
    <>
      <Freeze isFrozen={isFrozen} isOnWall={isOnWall} />
      {results === "provisional" && <p class="message frozen">{words.provisional}</p>}
      {results === "may-change" && <p class="message frozen tone-slow">{words.mayChange}</p>}
      {results === "not-final" && <ResultsAge />}
      {results === "final" && (
        <p class="message frozen tone-good final-results">
          <span>
            {words.final} <a href="/thanks">{words.check}</a>
          </span>
        </p>
      )}
    </>
  );
}

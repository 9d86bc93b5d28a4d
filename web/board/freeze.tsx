/** The freeze banner. Organizers can view the unfrozen scoreboard, except in projector mode. */
import { useEffect } from "preact/hooks";
import { duration } from "../parts/time.tsx";
import { contestTimeOf } from "../state/time.ts";
import { hello } from "../state/contest.ts";
import { isHiddenBoard } from "../state/rules.ts";
import { ownStandings } from "../state/standings.ts";
import { boardTexts } from "../texts/en/board.ts";
import { showsUnfrozen } from "./state.ts";

export function Freeze({ isFrozen, isOnWall }: { readonly isFrozen: boolean; readonly isOnWall: boolean }) {
  const words = boardTexts();
  useEffect(() => {
    if (isOnWall) showsUnfrozen.value = false;
    return () => (showsUnfrozen.value = false);
  }, [isOnWall]);
  if (!isFrozen && (!showsUnfrozen.value || ownStandings.value?.hiddenFrom == null)) return null;
  const from = ownStandings.value?.hiddenFrom ?? null;
  const since = from === null ? null : contestTimeOf(from);
  return (
    <p class={showsUnfrozen.value ? "message tone-slow frozen" : "message tone-pending frozen"}>
      {showsUnfrozen.value
        ? words.behindMore
        : isHiddenBoard.value
          ? words.hiddenBoard
          : since === null
            ? words.frozen
            : words.frozenSince(duration(since, true))}
      {hello.value?.organizes === true && !isOnWall && (
        <button
          type="button"
          class="button compact"
          aria-pressed={showsUnfrozen.value}
          onClick={() => (showsUnfrozen.value = !showsUnfrozen.value)}
        >
          {words.behind}
        </button>
      )}
    </p>
  );
}

/**
 * The button that drafts the round after a finished one, and opens the draft.
 *
 * A *round* is one contest of a series. `callHome` asks the program as a whole, and not this contest's node. Its
 * operation `make` opens a folder in the setup, which is the view at `/make`.
 */
import { urlAt } from "../../base.ts";
import { callHome } from "../../node.ts";
import { isClass } from "../../state/classroom.ts";
import { hello, status } from "../../state/contest.ts";
import { homeTexts } from "../../texts/en/home.ts";
import { nextTexts } from "../../texts/en/organizer/next.ts";
import { useResource } from "../../use-resource.ts";
import { ActionButton } from "../action-button.tsx";

/** The contest's id if it can have a next round. The rules come from its folder. */
export function useFinishedRound(): string | undefined {
  const hasFolder = useResource("contest-folder", {}).value?.folder != null;
  const { contest, phase } = status.value ?? {};
  // A read-only contest has moved to another machine, and its club belongs there.
  const isOwnContest = hasFolder && hello.value?.isReadOnly !== true;
  return isOwnContest && phase === "ended" && !isClass.value ? contest : undefined;
}

export function NextRound() {
  const contest = useFinishedRound();
  if (contest === undefined) return null;
  const open = async (): Promise<void> => {
    const { folder } = await callHome("next-round", { contest });
    await callHome("make", { folder });
    location.assign(urlAt(undefined, "/make"));
  };
  return (
    <div class="setup-buttons next-round">
      <ActionButton class={status.value?.final === true ? "primary" : ""} onAction={open}>
        {homeTexts().nextRound}
      </ActionButton>
      <span class="muted">{nextTexts().roundMore}</span>
    </div>
  );
}

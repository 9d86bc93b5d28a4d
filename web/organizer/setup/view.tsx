/** `/make`: creates a contest, or shows its invite once registration is open. */
import { hello } from "../../state/contest.ts";
import { NewContest } from "./new-contest.tsx";
import { Invitation } from "./invitation.tsx";
import { Draft } from "./draft.tsx";
import { isChoosing, making } from "./state.ts";

export function SetupView() {
  if (hello.value?.state === "contest") return <Invitation />;
  if (making.value === undefined) return <div class="empty" aria-busy="true" />;
  if (making.value === null || isChoosing.value) return <NewContest />;
  return <Draft making={making.value} />;
}

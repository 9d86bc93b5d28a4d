/** `/make`: creates a contest, or shows its invite once registration is open. */
import { lazy } from "../../parts/lazy.tsx";
import { hello } from "../../state/contest.ts";
import { NewContest } from "./new-contest.tsx";
import { Invitation } from "./invitation.tsx";
import { Draft } from "./draft.tsx";
import { form } from "./editor/form.ts";
import { isChoosing, making } from "./state.ts";
import { useUnsavedProblem } from "./editor/unsaved.ts";

const ProblemEditor = lazy(async () => (await import("./editor/view.tsx")).ProblemEditor);

export function SetupView() {
  if (hello.value?.state === "contest") return <Invitation />;
  return <DraftView />;
}

function DraftView() {
  useUnsavedProblem(making.value?.folder);
  if (making.value === undefined) return <div class="empty" aria-busy="true" />;
  if (making.value === null || isChoosing.value) return <NewContest />;
  if (form.value !== null) return <ProblemEditor form={form.value} />;
  return <Draft key={making.value.folder} making={making.value} />;
}

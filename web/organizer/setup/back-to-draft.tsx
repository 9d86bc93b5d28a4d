/** Until the start, this button returns to the draft, where problems can be added and removed. */
import { urlAt } from "../../base.ts";
import { callHome } from "../../node.ts";
import { isClass } from "../../state/classroom.ts";
import { life, status } from "../../state/contest.ts";
import { gradeTexts } from "../../texts/en/organizer/grades.ts";
import { useResource } from "../../use-resource.ts";
import { ActionButton } from "../action-button.tsx";

export function BackToDraft({ class: kind = "" }: { readonly class?: string }) {
  const words = gradeTexts();
  const hasFolder = useResource("contest-folder", {}).value?.folder != null;
  const { contest, phase } = status.value ?? {};
  if (contest === undefined || phase !== "waiting" || life.value !== null || !hasFolder) return null;
  const more = isClass.value ? words.changeProblemsMore : words.changeContestProblemsMore;
  const reopen = async (): Promise<void> => {
    const { folder } = await callHome("back-to-draft", { contest });
    await callHome("make", { folder });
    location.assign(urlAt(undefined, "/make"));
  };
  return (
    <ActionButton
      class={kind}
      confirm={{ title: words.changeProblems, text: more, yes: words.changeProblems }}
      onAction={reopen}
    >
      {words.changeProblems}
    </ActionButton>
  );
}

/** A comment on a submission. It travels as a private answer, so only the submitter and the organizers can read it. */
import type { Hash } from "../../../protocol/model/index.ts";
import { status } from "../../state/contest.ts";
import { classTexts } from "../../texts/en/organizer/classroom.ts";
import { issueCommand } from "../commands.ts";
import { FormButton } from "./form-dialog.tsx";

export const COMMENT_CHARACTERS_MAX = 2_000;

export async function sendComment(submission: Hash, text: string): Promise<"done" | "kept"> {
  return await issueCommand({ type: "answer", question: submission, toAll: false, quote: false, text });
}

export function CommentButton({ submission, name }: { readonly submission: Hash; readonly name: string }) {
  const words = classTexts();
  if (status.value?.final === true) return null;
  return (
    <FormButton
      label={words.comment}
      title={words.commentTitle(name)}
      submit={words.commentSend}
      onSubmit={async (field) => await sendComment(submission, field("text"))}
    >
      <label class="field">
        {words.comment}
        <textarea class="input" name="text" required rows={5} maxLength={COMMENT_CHARACTERS_MAX} />
      </label>
      <p class="muted small">{words.commentMore}</p>
    </FormButton>
  );
}

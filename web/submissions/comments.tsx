/** The organizers' private comments on a submission. */
import { MessageText } from "../parts/message-text.tsx";
import { ContestTime } from "../parts/time.tsx";
import { clarifications, hello, isJuryLink } from "../state/contest.ts";
import { t } from "../texts/index.ts";

export function Comments({ submission }: { readonly submission: string }) {
  const answers = clarifications.value?.questions.find(({ id }) => id === submission)?.answers ?? [];
  return (
    <>
      {answers.map(
        ({ at, by, text }) =>
          text !== null && (
            <div key={`${at}/${by}`} class="card entry notice">
              <p class="entry-head">
                <strong>
                  {hello.value?.organizes === true || isJuryLink.value
                    ? t().questions.sentComment
                    : t().questions.comment}
                </strong>
                <ContestTime at={at} />
              </p>
              <MessageText text={text} />
            </div>
          ),
      )}
    </>
  );
}

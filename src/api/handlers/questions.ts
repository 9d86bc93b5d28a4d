/** Chooses the questions that an organizer's page shows, because a long contest has thousands. */
import type { NodeId } from "../../../protocol/model/index.ts";
import type { QuestionView } from "../../../sessions/index.ts";
import { matchesQuestion } from "../views/index.ts";

export interface ShownQuestions {
  readonly questions: readonly QuestionView[];
  /** How many answered ones are left out. Absent if none is. */
  readonly omitted?: number;
}

/** Leaves out other people's answered questions, except for the latest that match. The order stays as it is. */
export function withLatestAnswered(
  questions: readonly QuestionView[],
  reader: NodeId,
  answeredMax: number,
  search: string,
): ShownQuestions {
  const answered = questions.filter(
    ({ asker, answers, isComment }) => answers.length > 0 && asker !== reader && !isComment,
  );
  const latest = answered
    .filter((question) => matchesQuestion(question, search))
    .sort((a, b) => (b.answers.at(-1)?.at ?? 0) - (a.answers.at(-1)?.at ?? 0))
    .slice(0, answeredMax);

  const omitted = new Set(answered);
  for (const question of latest) omitted.delete(question);
  if (omitted.size === 0) return { questions };
  return { questions: questions.filter((question) => !omitted.has(question)), omitted: omitted.size };
}

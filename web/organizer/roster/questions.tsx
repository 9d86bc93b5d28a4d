/** The rows of an import that the teacher must decide before anything is saved. */
import {
  described,
  type ImportAnswers,
  type ImportQuestion,
  NEW_PERSON,
} from "../../../src/classroom/rules/roster/index.ts";
import { listTexts } from "../../texts/en/organizer/lists.ts";

interface Props {
  readonly questions: readonly ImportQuestion[];
  readonly answers: ImportAnswers;
  readonly onAnswers: (answers: ImportAnswers) => void;
}

export function Questions({ questions, answers, onAnswers }: Props) {
  const words = listTexts();
  if (questions.length === 0) return null;
  // One person cannot be in two rows, so the other row is open again.
  const choose = (row: number, id: string): void => {
    const others = Object.entries(answers).filter(([, other]) => other !== id || id === NEW_PERSON);
    onAnswers({ ...Object.fromEntries(others), [row]: id });
  };
  const acceptAll = (): void => {
    const taken = new Set(Object.values(answers));
    const suggested = questions.map(
      ({ row, suggestion }) => [row, taken.has(suggestion) ? NEW_PERSON : suggestion] as const,
    );
    onAnswers({ ...Object.fromEntries(suggested), ...answers });
  };
  return (
    <section class="roster-result roster-questions">
      <h3>{words.questions}</h3>
      <p class="message tone-slow">{words.questionsMore}</p>
      {questions.map(({ row, reason, candidates, suggestion, ...person }) => (
        <fieldset key={row}>
          <legend>{described(person)}</legend>
          <small class="muted">{words.reasons[reason]}</small>
          {[...candidates, { id: NEW_PERSON, name: words.someoneNew, details: "" }].map((each) => (
            <label key={each.id}>
              <input
                type="radio"
                name={`row-${row}`}
                checked={answers[row] === each.id}
                onChange={() => choose(row, each.id)}
              />{" "}
              {described(each)} {each.id === suggestion && <em class="muted">{words.suggested}</em>}
            </label>
          ))}
        </fieldset>
      ))}
      {questions.length > 1 && (
        <button type="button" class="button" onClick={acceptAll}>
          {words.acceptAll}
        </button>
      )}
    </section>
  );
}

/** The button and dialog for the weights of a contest and its problems. */
import type { ContestGrades } from "../../../src/classroom/rules/grades/index.ts";
import { call } from "../../node.ts";
import { status } from "../../state/contest.ts";
import { gradeTexts } from "../../texts/en/organizer/grades.ts";
import { peopleTexts } from "../../texts/en/organizer/people.ts";
import { type Field, FormButton } from "../jury/form-dialog.tsx";

export function WeightsButton({ grades }: { readonly grades: ContestGrades }) {
  const words = gradeTexts();
  const fields = [
    { problem: null, title: words.wholeWeight, weight: grades.weight ?? 1 },
    ...grades.problems
      .filter(({ id }) => status.value?.withdrawn?.includes(id) !== true)
      .map(({ id, label, name, weight = 1 }) => ({ problem: id, title: `${label}. ${name}`, weight })),
  ];
  const save = async (field: Field): Promise<void> => {
    for (const [index, { problem, weight: before }] of fields.entries()) {
      const weight = Number(field(`weight-${index}`));
      if (weight !== before) await call("weight", { problem, weight });
    }
  };
  return (
    <FormButton label={words.weights} title={words.weights} submit={peopleTexts().save} onSubmit={save}>
      <p>{words.weightsMore}</p>
      {fields.map(({ title, weight }, index) => (
        <label key={title} class="field">
          {title}
          <input
            class="input"
            name={`weight-${index}`}
            type="number"
            required
            min={0}
            max={100}
            step="any"
            defaultValue={String(weight)}
          />
        </label>
      ))}
    </FormButton>
  );
}

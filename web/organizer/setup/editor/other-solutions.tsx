/**
 * Further solutions, each with the verdict that it must get.
 *
 * This is a part of the problem editor, whose `form` is the problem being edited. The model solution, which writes the
 * answers, is number 1, so these count from 2.
 */
import type { ExpectedResult } from "../../../../src/api/operations/index.ts";
import { Icon } from "../../../parts/icon.tsx";
import { editorTexts } from "../../../texts/en/organizer/editor.ts";
import { Folded } from "./folded.tsx";
import { edit, type Form, type SolutionRow, SOLUTIONS_MAX, withNewKey } from "./form.ts";
import { CodeField } from "./solution.tsx";

function addSolution(): void {
  edit(({ solution: { language }, solutions }) => {
    let number = solutions.length + 2;
    while (solutions.some(({ name }) => name === `solution${number}`)) number += 1;
    const added = { name: `solution${number}`, expected: "accepted", language, source: "" } as const;
    return { solutions: [...solutions, withNewKey(added)] };
  });
}

export function OtherSolutions({ form }: { readonly form: Form }) {
  const text = editorTexts().others;
  return (
    <Folded title={text.title} isUsed={form.solutions.length > 0}>
      <section class="card padded setup-section">
        <h2>{text.title}</h2>
        <p class="muted">{text.more}</p>
        {form.solutions.map((row, index) => (
          <Solution key={row.key} form={form} row={row} number={index + 2} />
        ))}
        <div class="setup-buttons">
          <button type="button" class="button" disabled={form.solutions.length >= SOLUTIONS_MAX} onClick={addSolution}>
            <Icon name="plus" />
            {text.add}
          </button>
        </div>
      </section>
    </Folded>
  );
}

/** The model solution is number 1. */
function Solution({ form, row, number }: { readonly form: Form; readonly row: SolutionRow; readonly number: number }) {
  const text = editorTexts().others;
  const title = text.solution(number);
  const change = (fields: Partial<SolutionRow>): void =>
    edit(({ solutions }) => ({
      solutions: solutions.map((other) => (other.key === row.key ? { ...other, ...fields } : other)),
    }));
  return (
    <div class="setup-solution" role="group" aria-label={title}>
      <CodeField
        program={row}
        labels={{ solution: title, language: `${title}: ${text.language}`, load: text.load }}
        task={form}
        onChange={change}
      >
        <input
          class="input compact"
          aria-label={`${title}: ${text.name}`}
          required
          maxLength={100}
          value={row.name}
          // It becomes the name of a file.
          onInput={({ currentTarget: { value } }) => change({ name: value.replaceAll(/^\W|[^\w.-]/g, "_") })}
        />
        <select
          class="input compact"
          aria-label={`${title}: ${text.expected}`}
          value={row.expected}
          onChange={(event) => change({ expected: event.currentTarget.value as ExpectedResult })}
        >
          {Object.entries(text.results).map(([value, label]) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      </CodeField>
      <button
        type="button"
        class="button plain icon compact"
        aria-label={text.remove(number)}
        title={text.remove(number)}
        onClick={() => edit(({ solutions }) => ({ solutions: solutions.filter(({ key }) => key !== row.key) }))}
      >
        <Icon name="close" />
      </button>
    </div>
  );
}

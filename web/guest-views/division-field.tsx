/** The field in which a newcomer chooses her division, the group of contestants with which she is ranked. */
import type { Signal } from "@preact/signals";
import { loginTexts } from "../texts/en/login.ts";

interface DivisionFieldProps {
  readonly choices: readonly string[];
  readonly chosen: Signal<string>;
}

export function DivisionField({ choices, chosen }: DivisionFieldProps) {
  return (
    <label class="field">
      {loginTexts().byName.division}
      <select
        class="input"
        required
        value={chosen.value}
        onChange={(event) => (chosen.value = event.currentTarget.value)}
      >
        {["", ...choices].map((choice) => (
          <option key={choice}>{choice}</option>
        ))}
      </select>
    </label>
  );
}

/** A form with one field, for an address or a path. */
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { outcomeOf } from "./state.ts";
import { ErrorMessage } from "../parts.tsx";

interface LineFormProps {
  readonly words: { readonly address: string; readonly submit: string };
  readonly onSubmit: (typed: string) => Promise<void>;
}

export function LineForm({ words, onSubmit }: LineFormProps): JSX.Element {
  const [typed, setTyped] = useState("");
  const [fault, setFault] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  const submit = async (): Promise<void> => {
    setBusy(true);
    setFault(await outcomeOf(async () => await onSubmit(typed.trim())));
    setBusy(false);
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        void submit();
      }}
    >
      <div class="where-row">
        <label class="field">
          {words.address}
          <input
            class="input"
            required
            spellcheck={false}
            value={typed}
            onInput={(event) => setTyped(event.currentTarget.value)}
          />
        </label>
        <button type="submit" class="button" disabled={isBusy}>
          {words.submit}
        </button>
      </div>
      <ErrorMessage text={fault} />
    </form>
  );
}

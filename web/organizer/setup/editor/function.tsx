/** The parts of the problem editor that only function problems have. */
import { RESULT_ORDERS, type ResultOrder } from "../../../../protocol/model/functions/comparison.ts";
import {
  contains,
  EXAMPLE_SIGNATURE,
  nestingOf,
  NotationError,
  orMistake,
  parseSignature,
  type Signature,
} from "../../../../protocol/model/functions/signature.ts";
import { USUAL_TOLERANCE } from "../../../../protocol/model/tolerance.ts";
import { editorTexts } from "../../../texts/en/organizer/editor.ts";
import { edit, type Form, withoutGenerated } from "./form.ts";

/** Undefined unless the form has a valid one. */
export function signatureOf({ signature }: Pick<Form, "signature">): Signature | undefined {
  const parsed = signature === null ? undefined : orMistake(() => parseSignature(signature));
  return parsed instanceof NotationError ? undefined : parsed;
}

export function returnsFloats(form: Pick<Form, "signature">): boolean {
  const signature = signatureOf(form);
  return signature !== undefined && contains(signature.result, "float");
}

function setSignature(signature: string | null): void {
  // Floats are hardly ever meant to be compared exactly.
  edit(({ tests, tolerance }) => ({
    signature,
    tests: tests.map(withoutGenerated),
    tolerance: tolerance ?? (returnsFloats({ signature }) ? USUAL_TOLERANCE : null),
  }));
}

export function KindChoice({ form: { signature } }: { readonly form: Form }) {
  const text = editorTexts().function;
  const parsed = signature ? orMistake(() => parseSignature(signature)) : undefined;
  const mistake = parsed instanceof NotationError ? parsed.message : undefined;
  return (
    <section class="card padded setup-section">
      <h2>{text.kind}</h2>
      <div class="setup-buttons" role="radiogroup" aria-label={text.kind}>
        <label class="setup-inline">
          <input type="radio" name="kind" checked={signature === null} onChange={() => setSignature(null)} />
          {text.program}
        </label>
        <label class="setup-inline">
          <input type="radio" name="kind" checked={signature !== null} onChange={() => setSignature("")} />
          {text.function}
        </label>
      </div>
      {signature !== null && (
        <>
          <label class="field">
            {text.signature}
            <input
              class="input setup-signature"
              required
              spellcheck={false}
              autocapitalize="off"
              placeholder={EXAMPLE_SIGNATURE}
              aria-invalid={mistake !== undefined}
              value={signature}
              onInput={(event) => setSignature(event.currentTarget.value)}
            />
          </label>
          {mistake !== undefined && <small class="setup-mistake">{mistake}</small>}
          <small class="muted">{text.signatureMore}</small>
        </>
      )}
    </section>
  );
}

export function FunctionComparison({ form }: { readonly form: Form }) {
  const text = editorTexts();
  const result = signatureOf(form)?.result;
  const depth = result === undefined ? 0 : nestingOf(result);
  const orders = RESULT_ORDERS.filter((order, levels) => levels <= depth || order === form.order);
  return (
    depth > 0 && (
      <div class="setup-judging">
        <label class="field">
          {text.function.order}
          <select
            class="input"
            value={form.order}
            onChange={({ currentTarget: { value } }) => edit(() => ({ order: value as ResultOrder }))}
          >
            {orders.map((order) => (
              <option key={order} value={order}>
                {text.function.orders[order]}
              </option>
            ))}
          </select>
        </label>
      </div>
    )
  );
}

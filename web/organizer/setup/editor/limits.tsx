/** The fields for a problem's tolerance and limits. */
import { useState } from "preact/hooks";
import { editorTexts } from "../../../texts/en/organizer/editor.ts";
import { locale } from "../../../texts/index.ts";

const TOLERANCES = [0.01, 0.001, 1e-4, 1e-6, 1e-9];

type Values = Readonly<Record<"tolerance" | "timeMs" | "memoryMiB", number | null>>;

interface LimitsProps {
  readonly values: Values;
  /** A problem's own checker decides about tolerance. */
  readonly hasChecker?: boolean;
  readonly onChange: (changed: Partial<Values>) => void;
}

function timeMsIn(seconds: string): number | null {
  return Math.round(Number(seconds.replace(",", ".")) * 1000) || null;
}

export function Limits({ values: { tolerance, timeMs, memoryMiB }, hasChecker = false, onChange }: LimitsProps) {
  const text = editorTexts();
  const [typed, setSeconds] = useState<string | null>(null);
  // The limit can also be set from elsewhere, and then replaces what was typed.
  const seconds = typed !== null && timeMsIn(typed) === timeMs ? typed : timeMs === null ? "" : String(timeMs / 1000);
  return (
    <div class="setup-judging">
      {!hasChecker && (
        <label class="field">
          {text.tolerance}
          <select
            class="input"
            value={String(tolerance ?? "")}
            onChange={({ currentTarget: { value } }) => onChange({ tolerance: Number(value) || null })}
          >
            <option value="">{text.exact}</option>
            {[...new Set([...TOLERANCES, ...(tolerance === null ? [] : [tolerance])])].map((each) => (
              <option key={each} value={String(each)}>
                {text.within(each.toLocaleString(locale(), { maximumFractionDigits: 20 }))}
              </option>
            ))}
          </select>
        </label>
      )}
      <label class="field">
        {text.timeLimit}
        <input
          class="input"
          inputMode="decimal"
          pattern="\d{1,3}([.,]\d{1,3})?"
          placeholder={text.automatic}
          value={seconds}
          onInput={({ currentTarget: { value } }) => {
            setSeconds(value);
            onChange({ timeMs: timeMsIn(value) });
          }}
        />
      </label>
      <label class="field">
        {text.memoryLimit}
        <input
          class="input"
          type="number"
          min={1}
          placeholder={text.automatic}
          value={memoryMiB ?? ""}
          onInput={({ currentTarget: { value } }) => onChange({ memoryMiB: Number(value) || null })}
        />
      </label>
    </div>
  );
}

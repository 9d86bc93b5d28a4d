/** The form controls for contest settings. */
import { useEffect, useState } from "preact/hooks";
import type { Setup } from "../../../src/api/operations/index.ts";
import { controlOf, defaultText, type Setting } from "../../../protocol/contest/settings/index.ts";
import { Languages } from "./languages.tsx";
import { setupTexts } from "../../texts/en/organizer/setup.ts";
import { localOf } from "../local-time.ts";

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

/** Null restores the default. */
export type Value = string | readonly string[] | null;

interface ControlProps {
  readonly label: string;
  readonly row: Setting;
  readonly setup: Setup;
  readonly onChange: (value: Value) => Promise<void>;
}

const SEPARATORS = { lines: /[\s,]+/, names: /\n/ };

export function Control({ label, row, setup, onChange }: ControlProps) {
  const [name] = row.keys;
  const control = controlOf(row);
  const choices = row.kind.type === "choice" ? row.kind.choices : {};
  const { settings, moments, durations } = setup;
  const written = settings[name];
  const plain = typeof written === "string" ? written : "";
  const save = (value: Value): void => void onChange(value);
  switch (control) {
    case "none":
      return null;
    case "text":
    case "number":
      return (
        <input
          class="input"
          aria-label={label}
          inputMode={control === "number" ? "numeric" : undefined}
          placeholder={defaultText(row)}
          // With `value`, progress in judging the solutions would overwrite what is being typed.
          key={plain}
          defaultValue={plain}
          onChange={(event) => save(event.currentTarget.value.trim() || null)}
        />
      );
    case "boolean":
      return (
        <select
          class="input"
          aria-label={label}
          value={String(plain === "" ? row.default : /^(?:true|yes|on)$/i.test(plain))}
          onChange={(event) => save(event.currentTarget.value)}
        >
          <option value="true">{setupTexts().settings.yes}</option>
          <option value="false">{setupTexts().settings.no}</option>
        </select>
      );
    case "choice":
      return (
        <select
          class="input"
          aria-label={label}
          value={Object.hasOwn(choices, plain) ? plain : (defaultText(row) ?? Object.keys(choices)[0])}
          onChange={(event) => save(event.currentTarget.value)}
        >
          {Object.entries(choices).map(([each, meaning]) => (
            <option key={each} value={each}>
              {setupTexts().settings.choices[each] ?? meaning}
            </option>
          ))}
        </select>
      );
    case "hours-and-minutes":
      return <Duration label={label} ms={durations[name] ?? 0} onChange={save} />;
    case "time":
      return <Moment label={label} at={moments[name]} onChange={save} />;
    case "start":
      return <Start label={label} at={moments[name]} written={plain} onChange={save} />;
    case "lines":
    case "names":
      return (
        <textarea
          class="input"
          aria-label={label}
          spellcheck={false}
          // A list that is refused stays in the field, to be corrected.
          key={String(written)}
          defaultValue={(typeof written === "string" ? [written] : (written ?? [])).join("\n")}
          onChange={(event) =>
            save(
              event.currentTarget.value
                .split(SEPARATORS[control])
                .map((line) => line.trim())
                .filter(Boolean),
            )
          }
        />
      );
    case "languages":
      return <Languages languages={setup.languages} chosen={written} onChange={save} />;
  }
}

interface Changed {
  readonly label: string;
  readonly onChange: (value: Value) => void;
}

/** Saves when the focus leaves all fields, because a half-edited value such as 0:00 may be invalid. */
function Duration({ label, ms, onChange }: Changed & { readonly ms: number }) {
  const text = setupTexts().settings;
  const saved = {
    days: String(Math.floor(ms / DAY_MS)),
    hours: String(Math.floor((ms % DAY_MS) / HOUR_MS)),
    minutes: String(Math.floor((ms % HOUR_MS) / MINUTE_MS)),
  };
  const [typed, setTyped] = useState<typeof saved | null>(null);
  useEffect(() => setTyped(null), [ms]);
  const parts = typed ?? saved;
  const save = (): void => {
    if (typed === null) return;
    const minutes = Math.max(
      0,
      Math.round((Number(typed.days) * 24 + Number(typed.hours)) * 60 + Number(typed.minutes)),
    );
    onChange(`${Math.floor(minutes / 60)}:${digits(minutes % 60)}:00`);
  };
  const part = (unit: keyof typeof parts) => (
    <label class="setup-inline">
      <input
        class="input"
        type="number"
        min={0}
        aria-label={`${label}: ${text[unit]}`}
        value={parts[unit]}
        onInput={(event) => setTyped({ ...parts, [unit]: event.currentTarget.value })}
        onKeyDown={({ key }) => key === "Enter" && save()}
      />
      {text[unit]}
    </label>
  );
  return (
    <span
      class="setup-duration"
      onFocusOut={({ currentTarget, relatedTarget }) => currentTarget.contains(relatedTarget as Node | null) || save()}
    >
      {part("days")}
      {part("hours")}
      {part("minutes")}
    </span>
  );
}

function Moment({ label, at, onChange }: Changed & { readonly at: number | undefined }) {
  // Each keystroke is saved, and a late reply must not undo the next one.
  const [typed, setTyped] = useState<string | null>(null);
  return (
    <input
      class="input"
      type="datetime-local"
      aria-label={label}
      value={typed ?? (at === undefined ? "" : localOf(at))}
      onInput={(event) => setTyped(event.currentTarget.value)}
      onBlur={() => setTyped(null)}
      onChange={(event) => onChange(instantOf(event.currentTarget.value))}
    />
  );
}

/** A newly set start defaults to the first full hour that is at least an hour away. */
function Start({
  label,
  at,
  written,
  onChange,
}: Changed & { readonly at: number | undefined; readonly written: string }) {
  const text = setupTexts().settings;
  const isFixed = at !== undefined;
  return (
    <span class="setup-duration">
      <select
        class="input"
        aria-label={label}
        value={isFixed ? "time" : written === "" ? "hand" : "written"}
        onChange={(event) => {
          const next = Math.ceil((Date.now() + HOUR_MS) / HOUR_MS) * HOUR_MS;
          onChange(event.currentTarget.value === "time" ? instantOf(localOf(next)) : null);
        }}
      >
        <option value="hand">{text.byHand}</option>
        <option value="time">{text.atTime}</option>
        {written !== "" && !isFixed && <option value="written">{written}</option>}
      </select>
      {isFixed && <Moment label={`${label}: ${text.atTime}`} at={at} onChange={onChange} />}
    </span>
  );
}

function digits(value: number): string {
  return String(value).padStart(2, "0");
}

/** Adds the local time zone's offset on that day. */
export function instantOf(local: string): string | null {
  if (local === "") return null;
  const east = -new Date(local).getTimezoneOffset();
  const zone = `${east < 0 ? "-" : "+"}${digits(Math.floor(Math.abs(east) / 60))}:${digits(Math.abs(east) % 60)}`;
  return `${local}:00${zone}`;
}

/** The form for contest.yaml, made from the table of settings. Every change is saved immediately. */
import { signal } from "@preact/signals";
import { Fragment } from "preact";
import { useEffect, useId, useState } from "preact/hooks";
import type { Setup } from "../../../src/api/operations/index.ts";
import {
  CONTEST_SETTINGS,
  controlOf,
  type Section,
  SECTIONS,
  type Setting,
  settingsIn,
} from "../../../protocol/contest/settings/index.ts";
import { Control, type Value } from "./setting-controls.tsx";
import { afterSaves, preset, saveSetting, withUnsaved } from "./state.ts";
import { withoutCommands } from "../../without-commands.ts";
import { setupTexts } from "../../texts/en/organizer/setup.ts";

const { rules, languages, registration, allowed, due, window: ownWindow } = CONTEST_SETTINGS;
/** These come before the problems. */
const RULES: readonly Setting[] = [rules, languages, registration, allowed];
const FOR_HOMEWORK: ReadonlySet<Setting> = new Set([due, ownWindow]);
/** What is typed stays in its field anyway, also if it is refused. */
const CLICKED: ReadonlySet<string> = new Set(["boolean", "choice", "languages"]);

/** "allow-list" was chosen but cannot be saved yet, because the file is invalid without a list. */
const wantsList = signal(false);

/** Each field's latest change, which resolves to its error message or to null. */
const saves = new Map<string, Promise<string | null>>();

/** A field is saved when it loses the focus, which may be by the very click that uses it. @throws if one was refused */
export async function untilSaved(): Promise<void> {
  const refused = (await Promise.all(saves.values())).find((each) => each !== null);
  if (refused !== undefined) throw new Error(refused);
}

/** Registration must not open with other rules than the form shows. @throws */
export async function untilRulesAreSaved(): Promise<void> {
  await afterSaves();
  await untilSaved();
  if (wantsList.peek()) throw new Error(setupTexts().settings.lacksList);
}

export function Settings({ making }: { readonly making: Setup }) {
  const text = setupTexts().settings;
  // The grades' settings must not move while one of them is being changed.
  const [isClass] = useState(preset.peek() !== undefined);
  const shown = isClass
    ? [...settingsIn("basics"), ...settingsIn("grades")]
    : settingsIn("basics").filter((row) => !FOR_HOMEWORK.has(row));
  const isFolded = (row: Setting): boolean => controlOf(row) !== "none" && !shown.includes(row) && !RULES.includes(row);
  return (
    <section class="card padded setup-section">
      <h2>{text.title}</h2>
      <p class="muted">{text.lead}</p>
      <Table rows={shown} making={making} />
      <details>
        <summary>{text.more}</summary>
        {(Object.keys(SECTIONS) as Section[])
          .filter((section) => settingsIn(section).some(isFolded))
          .map((section) => (
            <Fragment key={section}>
              <h3>{text.groups[section] ?? SECTIONS[section]}</h3>
              <Table rows={settingsIn(section).filter(isFolded)} making={making} />
            </Fragment>
          ))}
      </details>
    </section>
  );
}

export function Rules({ making }: { readonly making: Setup }) {
  return (
    <section class="card padded setup-section">
      <h2>{setupTexts().settings.rules}</h2>
      <Table rows={RULES} making={making} />
    </section>
  );
}

function Table({ rows, making }: { readonly rows: readonly Setting[]; readonly making: Setup }) {
  const isListed = wantsList.value || making.settings["registration"] === "allow-list";
  const isHidden = making.settings["hide_scoreboard"] === "true";
  return (
    <div class="setup-settings">
      {rows
        .filter((row) => controlOf(row) !== "none" && (row.keys[0] !== "allow_list" || isListed))
        .filter((row) => row.keys[0] !== "scoreboard_freeze_duration" || !isHidden)
        .filter((row) => row.keys[0] !== "duration" || making.settings["due_date"] === undefined)
        .map((row) => (
          <Field key={row.keys[0]} row={row} making={making} />
        ))}
    </div>
  );
}

/** One setting without its explanation. */
export function ShortField({ name, making }: { readonly name: string; readonly making: Setup }) {
  const row = (Object.keys(SECTIONS) as Section[]).flatMap(settingsIn).find(({ keys }) => keys[0] === name);
  return row === undefined ? null : <Field key={name} row={row} making={making} isShort />;
}

interface FieldProps {
  readonly row: Setting;
  readonly making: Setup;
  readonly isShort?: boolean;
}

function Field({ row, making, isShort = false }: FieldProps) {
  const [name] = row.keys;
  // A new contest starts with a row's `initial` value, so the value of an omitted key is not what the form shows.
  const help =
    row.ifOmitted === undefined || row.control === "languages" || row.initial !== undefined
      ? row.help
      : `${row.help} Default: ${row.ifOmitted}.`;
  const text = setupTexts().settings.keys[name] ?? { name: row.label, more: withoutCommands(help) };
  const id = useId();
  const [error, setError] = useState("");
  useEffect(() => () => void saves.delete(id), []);
  const save = async (value: Value): Promise<void> => {
    if (name === "registration") {
      wantsList.value = value === "allow-list" && making.settings["allow_list"] === undefined;
      if (wantsList.value) return;
    }
    const saving = saveSetting(name, value);
    saves.set(id, saving);
    const refused = await saving;
    if (name === "allow_list" && refused === null) wantsList.value = false;
    setError(refused ?? "");
  };
  const current = CLICKED.has(controlOf(row)) ? withUnsaved(making.settings) : making.settings;
  const settings = wantsList.value ? { ...current, registration: "allow-list" } : current;
  return (
    <div class={isShort ? "field" : "setup-setting"} role="group" aria-labelledby={id} aria-describedby={`${id}-more`}>
      <strong id={id}>{text.name}</strong>
      <div>
        <Control label={text.name} row={row} making={{ ...making, settings }} onChange={save} />
        {error !== "" && (
          <small class="tone-bad setup-state" role="alert">
            {error}
          </small>
        )}
      </div>
      <small id={`${id}-more`} class="muted" hidden={isShort}>
        {text.more}
      </small>
    </div>
  );
}

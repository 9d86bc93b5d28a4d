/** The inputs for the details of a team or a person, made from the table of fields. */
import { useId } from "preact/hooks";
import {
  charactersMaxOf,
  FIELD_NAMES,
  type FieldName,
  FIELDS,
  MAIL_LANGUAGES,
  shownCellOf,
  type SomeDetails,
} from "../../../src/classroom/rules/roster/index.ts";
import { labelsOf } from "./state.ts";
import { listTexts } from "./texts.ts";

const isFlag = (name: FieldName): number => Number(FIELDS[name].kind === "flag");
/** The checkboxes stand together at the end. */
const IN_FORM_ORDER = FIELD_NAMES.toSorted((a, b) => isFlag(a) - isFlag(b));
const LOGIN_LENGTHS_MAX = { name: 60, username: 100, password: 100 };

interface TextFieldProps {
  readonly name: FieldName | keyof typeof LOGIN_LENGTHS_MAX;
  /** Undefined if the teams differ in this field. */
  readonly value: string | undefined;
  readonly hint?: string | undefined;
}

export function TextField({ name, value, hint }: TextFieldProps) {
  const id = useId();
  const isLogin = name === "name" || name === "username" || name === "password";
  const labels = name === "category" || name === "organization" ? labelsOf(name).map((label) => label.name) : [];
  return (
    <div class="field">
      <label for={id}>{listTexts()[name]}</label>
      <input
        id={id}
        class="input"
        name={name}
        required={name === "name"}
        autocomplete="off"
        maxLength={isLogin ? LOGIN_LENGTHS_MAX[name] : charactersMaxOf(FIELDS[name])}
        list={`${id}-known`}
        defaultValue={value ?? ""}
        placeholder={value === undefined ? listTexts().keep : ""}
      />
      <datalist id={`${id}-known`}>
        {(name === "language" ? MAIL_LANGUAGES : labels).map((label) => (
          <option key={label} value={label} />
        ))}
      </datalist>
      {hint !== undefined && <small>{hint}</small>}
    </div>
  );
}

interface DetailFieldsProps {
  /** Empty for someone new. */
  readonly of: readonly SomeDetails[];
  /** Leaves out what several teams cannot share. */
  readonly isGroup?: boolean;
}

export function DetailFields({ of, isGroup = false }: DetailFieldsProps) {
  const text = listTexts();
  const inputOf = (name: FieldName) => {
    const { kind, isShared = false } = FIELDS[name];
    if (kind === "mailboxes" || (!isShared && (of.length > 1 || (isGroup && kind === "names")))) return null;
    const hint = Reflect.get(text, `${name}More`) as string | undefined;
    const [first = "", other] = new Set(of.map((team) => shownCellOf(team, name)));
    const value = other === undefined ? first : undefined;
    if (kind === "flag")
      return (
        <label key={name} class="setup-choice">
          <input type="checkbox" name={name} defaultChecked={Boolean(value)} />
          {hint ?? text[name]}
        </label>
      );
    if (kind !== "names") return <TextField key={name} name={name} value={value} hint={hint} />;
    const lines = [of[0]?.[name] ?? []].flat().join("\n");
    return (
      <label key={name} class="field">
        {text[name]}
        <textarea class="input" name={name} rows={3} placeholder={hint} defaultValue={lines} />
      </label>
    );
  };
  return <>{IN_FORM_ORDER.map(inputOf)}</>;
}

/** Only the fields that the user changed, so that teams keep the values in which they differ. */
export function changesIn(form: HTMLFormElement): Record<string, string | boolean | readonly string[]> {
  const changes: Record<string, string | boolean | readonly string[]> = {};
  for (const input of form.querySelectorAll<HTMLInputElement>("[name]")) {
    const { name, type, value, defaultValue, checked, defaultChecked } = input;
    if (type === "checkbox" ? checked === defaultChecked : value === defaultValue) continue;
    const lines = value.split("\n").flatMap((line) => line.trim() || []);
    changes[name] = type === "checkbox" ? checked : type === "textarea" ? lines : value;
  }
  // On its own, an external id would replace the ICPC id.
  if ("externalId" in changes) changes["icpcId"] = new FormData(form).get("icpcId") as string;
  return changes;
}

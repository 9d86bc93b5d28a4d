/** The dialogs that add, edit, reset, move, merge and erase a person. */
import { useState } from "preact/hooks";
import type { ClassView, PersonView } from "../../../src/api/operations/index.ts";
import {
  cellOf,
  charactersMaxOf,
  type FieldName,
  FIELDS,
  type ListedRows,
  PRIVATE_PERSON_FIELDS,
} from "../../../src/classroom/rules/roster/index.ts";
import { call } from "../../node.ts";
import { Dialog } from "../../parts/dialog.tsx";
import { groupTexts } from "../../texts/en/organizer/members.ts";
import { peopleTexts } from "../../texts/en/organizer/people.ts";
import { rosterTexts } from "../../texts/en/organizer/roster.ts";
import { useResource } from "../../use-resource.ts";
import { type Field, FormDialog } from "../jury/form-dialog.tsx";
import { classesReply } from "./state.ts";
import { Notes, Pending } from "../parts.tsx";

export interface ClassProps {
  readonly of: ClassView;
  readonly people: readonly PersonView[];
  readonly reload: () => Promise<void>;
}

interface Someone {
  readonly id: string;
  readonly name: string;
  readonly listed: ListedRows | null | undefined;
}

export type Task =
  | { readonly type: "add"; readonly person?: undefined }
  | { readonly type: "edit" | "reset" | "move"; readonly person: PersonView }
  | { readonly type: "merge" | "erase"; readonly person: Someone };

function isPartOfName(cell: string, name: string): boolean {
  return cell !== "" && ` ${name} `.includes(` ${cell} `);
}

/** The list's cells that say more than the name. */
export function detailsOf({ name, listed }: Someone): readonly string[] {
  return [...new Set(listed?.rows.flat())].filter((cell) => cell !== "" && !isPartOfName(cell, name));
}

export function PersonDialogs(props: ClassProps & { readonly task: Task; readonly onClose: () => void }) {
  const { task, reload, onClose } = props;
  const words = peopleTexts();
  const [login, setLogin] = useState<PersonView | null>(null);
  if (login !== null) return <LoginDialog person={login} onClose={onClose} />;
  let hasNewLogin = false;
  const submit = async (field: Field): Promise<void> => {
    const person = await carryOut(props, task, field);
    await reload();
    hasNewLogin = person !== undefined;
    setLogin(person ?? null);
  };
  return (
    <FormDialog
      title={task.type === "add" ? words.add : `${words.tasks[task.type]}: ${task.person.name}`}
      submit={task.type === "add" || task.type === "edit" ? words.save : words.tasks[task.type]}
      onSubmit={submit}
      onClose={() => hasNewLogin || onClose()}
    >
      <Fields {...props} />
    </FormDialog>
  );
}

/** The columns to ask for, with their present values. Those of the name follow the name. */
function columnsOf({ people }: ClassProps, person: PersonView | undefined): readonly (readonly [string, string])[] {
  const { name = "", listed } = person ?? people.find((each) => !each.hasLeft && each.listed !== null) ?? {};
  const cells = listed?.rows.length === 1 ? (listed.rows[0] ?? []) : [];
  return cells.flatMap((cell, index) => {
    const heading = listed?.headings[index] ?? "";
    const isAsked =
      heading !== "" &&
      !isPartOfName(cell, name) &&
      listed?.headings.lastIndexOf(heading) === listed?.headings.indexOf(heading);
    return isAsked ? [[heading, person === undefined ? "" : cell] as const] : [];
  });
}

/** A field that the list has a column for is edited there. */
function fieldsOf(person: PersonView): readonly FieldName[] {
  const { headings = [], rows = [] } = person.listed ?? {};
  const hasColumn = (name: FieldName): boolean =>
    headings.includes(FIELDS[name].heading) || rows.flat().some((cell) => cell !== "" && cell === person[name]);
  return PRIVATE_PERSON_FIELDS.filter((name) => rows.length > 1 || !hasColumn(name));
}

/** Returns the person if they have a new login to hand out. */
async function carryOut(props: ClassProps, task: Task, field: Field): Promise<PersonView | undefined> {
  const cellsOf = (person?: PersonView): Record<string, string> =>
    Object.fromEntries(
      columnsOf(props, person).flatMap(([heading, before], index) =>
        field(`cell${index}`) === before ? [] : [[heading, field(`cell${index}`)]],
      ),
    );
  if (task.type === "add")
    return (await call("add-person", { class: props.of.id, name: field("name"), cells: cellsOf() })).person;
  const person = task.person.id;
  if (task.type === "reset") return (await call("reset-person", { person, password: field("password") })).person;
  if (task.type === "edit")
    await call("edit-person", {
      person,
      name: field("name"),
      username: field("username"),
      ...Object.fromEntries(
        fieldsOf(task.person).flatMap((name) =>
          field(name) === cellOf(task.person, name) ? [] : [[name, field(name)]],
        ),
      ),
      cells: cellsOf(task.person),
    });
  else if (task.type === "move") {
    const stays = task.person.hasLeft || field("stays") !== "";
    await call("move-person", {
      person,
      ...(!stays && { from: props.of.id }),
      ...(field("to") !== "" && { to: field("to") }),
    });
  } else
    await (task.type === "merge"
      ? call("merge-people", { person, into: field("into") })
      : call("erase-person", { person }));
  return undefined;
}

function Fields(props: ClassProps & { readonly task: Task }) {
  const { of, task } = props;
  const [words, roster] = [groupTexts(props.of.kind), rosterTexts()];
  switch (task.type) {
    case "add":
    case "edit":
      return (
        <>
          <Input label={words.name} name="name" value={task.person?.name ?? ""} isRequired />
          {task.person && <Input label={roster.username} name="username" value={task.person.username} isRequired />}
          {columnsOf(props, task.person).map(([heading, value], index) => (
            <Input key={heading} label={heading} name={`cell${index}`} value={value} />
          ))}
          {task.person &&
            fieldsOf(task.person).map((name) => (
              <Input
                key={name}
                label={roster[name]}
                name={name}
                value={cellOf(task.person ?? {}, name)}
                lengthMax={charactersMaxOf(FIELDS[name])}
              />
            ))}
        </>
      );
    case "reset":
      return (
        <>
          <p>{words.resetMore}</p>
          <Input label={words.newPassword} name="password" value="" />
        </>
      );
    case "move":
      return <MoveFields of={of} hasLeft={task.person.hasLeft} />;
    case "merge":
      return <MergeFields of={of} person={task.person} />;
    case "erase":
      return <EraseFields person={task.person} />;
  }
}

function Input({
  label,
  name,
  value,
  isRequired = false,
  lengthMax = 100,
}: {
  readonly label: string;
  readonly name: string;
  readonly value: string;
  readonly isRequired?: boolean;
  readonly lengthMax?: number;
}) {
  return (
    <label class="field">
      {label}
      <input
        class="input"
        name={name}
        defaultValue={value}
        required={isRequired}
        maxLength={lengthMax}
        autocomplete="off"
      />
    </label>
  );
}

function MoveFields({ of, hasLeft }: { readonly of: ClassView; readonly hasLeft: boolean }) {
  const words = groupTexts(of.kind);
  const others = classesReply.value?.classes.filter(({ id }) => hasLeft || id !== of.id) ?? [];
  return (
    <>
      <p>{words.moveMore}</p>
      <label class="field">
        {words.moveTo}
        <select class="input" name="to">
          {!hasLeft && <option value="">{words.nowhere}</option>}
          {others.map(({ id, name }) => (
            <option key={id} value={id}>
              {name}
            </option>
          ))}
        </select>
      </label>
      {!hasLeft && others.length > 0 && (
        <label class="setup-choice">
          <input type="checkbox" name="stays" />
          {words.stays(of.name)}
        </label>
      )}
    </>
  );
}

function MergeFields({ of, person }: { readonly of: ClassView; readonly person: Someone }) {
  const words = peopleTexts();
  const classes = [of, ...(classesReply.value?.classes.filter(({ id }) => id !== of.id) ?? [])];
  return (
    <>
      <p>{words.mergeMore(person.name)}</p>
      <label class="field">
        {words.mergeInto}
        <select class="input" name="into" required>
          <option value="">…</option>
          {classes.map((each) => (
            <PeopleOptions key={each.id} of={each} except={person.id} />
          ))}
        </select>
      </label>
    </>
  );
}

function PeopleOptions({ of, except }: { readonly of: ClassView; readonly except: string }) {
  const people = useResource("class-people", { class: of.id }).value?.people.filter(({ id }) => id !== except);
  return (
    <optgroup label={of.name}>
      {people?.map(({ id, name, username }) => (
        <option key={id} value={id}>{`${name} (${username})`}</option>
      ))}
    </optgroup>
  );
}

function EraseFields({ person }: { readonly person: Someone }) {
  const words = peopleTexts();
  const { value, fault } = useResource("erase-person", { person: person.id, isPreview: true });
  return (
    <>
      <p>{words.eraseMore}</p>
      <p>{words.eraseKeeps}</p>
      {value === null ? (
        <Pending fault={fault} />
      ) : (
        <Notes notes={[...value.namedIn.map(words.namedIn), ...value.files.map(words.listedIn)]} />
      )}
      <label class="setup-choice">
        <input type="checkbox" required />
        {words.eraseSure}
      </label>
    </>
  );
}

function LoginDialog({ person, onClose }: { readonly person: PersonView; readonly onClose: () => void }) {
  return (
    <Dialog title={person.name} onClose={onClose}>
      {(["username", "password"] as const).map((field) => (
        <p key={field}>
          {rosterTexts()[field]}: {person[field] === null ? rosterTexts().notStored : <code>{person[field]}</code>}
        </p>
      ))}
    </Dialog>
  );
}

/** What the organizer can do with the bank's ticked problems, and with a practice list. */
import { useState } from "preact/hooks";
import type { ClassView } from "../../../src/api/operations/index.ts";
import { DIFFICULTIES, type Difficulty, type LibraryRow, type PracticeListView } from "../../../src/api/views/index.ts";
import { lastRoundOf, loadListing } from "../../first-page/state.ts";
import { call } from "../../node.ts";
import { toast } from "../../parts/announce.tsx";
import { go } from "../../router.ts";
import { bankTexts } from "../../texts/en/organizer/bank.ts";
import { libraryTexts } from "../../texts/en/organizer/library.ts";
import { ActionButton } from "../action-button.tsx";
import { type Field, FormButton } from "../jury/form-dialog.tsx";

const UNCHANGED = "unchanged";
/** The style sheet is part of every contestant's first view, so this is not in it. */
const STICKY = { position: "sticky", bottom: 0, boxShadow: "0 0 1rem var(--shadow)" };

interface TickedProps {
  readonly of: ClassView;
  readonly ticked: readonly LibraryRow[];
  readonly lists: readonly PracticeListView[];
  /** The list that is shown. */
  readonly list: PracticeListView | undefined;
  readonly untick: () => void;
  readonly reload: () => Promise<void>;
}

export function TickedActions({ of, ticked, lists, list, untick, reload }: TickedProps) {
  const text = bankTexts();
  const problems = ticked.map(({ id }) => id);
  const finish = async (): Promise<void> => await reload().then(untick);
  const addToList = async (field: Field): Promise<void> => {
    const name = lists.find(({ id }) => id === field("list"))?.name ?? field("name");
    await call("edit-practice-list", { class: of.id, list: field("list") || name, add: problems });
    toast(text.addedToList(name));
    await finish();
  };
  return (
    <div class="card padded classes-bar" style={STICKY}>
      <span class={ticked.length === 0 ? "muted" : ""} role="status" title={ticked.map(({ name }) => name).join(", ")}>
        {ticked.length === 0 ? text.tick : text.ticked(ticked.length)}
      </span>
      {ticked.length > 0 && (
        <>
          <ActionButton class="primary" onAction={async () => await makeRound(of, problems)}>
            {text.makeRound}
          </ActionButton>
          <FormButton label={text.toList} title={text.toList} submit={libraryTexts().add} onSubmit={addToList}>
            <ListChoice lists={lists} />
            <p class="muted">{text.toListMore}</p>
          </FormButton>
          <EditButton rows={ticked} class="plain" reload={finish} />
          {list !== undefined && (
            <ActionButton
              class="plain"
              onAction={async () =>
                await call("edit-practice-list", { class: of.id, list: list.id, remove: problems }).then(finish)
              }
            >
              {text.fromList}
            </ActionButton>
          )}
          {ticked.every(({ isRemovable }) => isRemovable) && (
            <ActionButton
              class="plain"
              confirm={{ title: text.remove, text: text.removeMore(ticked.length), yes: text.remove }}
              onAction={async () => await call("remove-from-bank", { problems }).then(finish)}
            >
              {text.remove}
            </ActionButton>
          )}
          <button type="button" class="button plain" onClick={untick}>
            {text.untick}
          </button>
        </>
      )}
    </div>
  );
}

/** Opens the draft of the club's next round, which has the last one's rules, with these problems in it. */
async function makeRound(of: ClassView, problems: readonly string[]): Promise<void> {
  const addProblems = async (): Promise<unknown> => await call("take-from-bank", { problems });
  await loadListing();
  const last = lastRoundOf(of);
  if (last === undefined) return await (await import("../setup/begin-draft.ts")).beginDraft(undefined, of, addProblems);
  await call("make", { folder: (await call("next-round", { contest: last.contest })).folder });
  await addProblems();
  go("/make");
}

function ListChoice({ lists }: { readonly lists: readonly PracticeListView[] }) {
  const text = bankTexts();
  const [chosen, setChosen] = useState("");
  let number = lists.length + 1;
  while (lists.some(({ name }) => name === text.usualListName(number))) number += 1;
  return (
    <>
      {lists.length > 0 && (
        <label class="field">
          {text.list}
          <select class="input" name="list" value={chosen} onChange={(event) => setChosen(event.currentTarget.value)}>
            <option value="">{text.newList}</option>
            {lists.map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        </label>
      )}
      {chosen === "" && <ListName name={text.usualListName(number)} />}
    </>
  );
}

function ListName({ name }: { readonly name: string }) {
  return (
    <label class="field">
      {bankTexts().listName}
      <input class="input" name="name" required maxLength={60} defaultValue={name} />
    </label>
  );
}

interface EditProps {
  readonly rows: readonly LibraryRow[];
  readonly class: string;
  readonly reload: () => Promise<void>;
}

/** Several problems keep their own topics, and get the typed ones too. */
export function EditButton({ rows, class: kind, reload }: EditProps) {
  const text = bankTexts();
  const only = rows.length === 1 ? rows[0] : undefined;
  const title = only?.name ?? text.editMany(rows.length);
  const save = async (field: Field): Promise<void> => {
    const topics = field("topics")
      .split(",")
      .flatMap((topic) => topic.trim() || []);
    await call("edit-bank-problems", {
      problems: rows.map(({ id }) => id),
      ...(only === undefined ? { addedTopics: topics } : { topics }),
      ...(field("difficulty") !== UNCHANGED && { difficulty: (field("difficulty") as Difficulty | "") || null }),
    });
    await reload();
  };
  const label = (
    <>
      {text.edit}
      <span class="visually-hidden">: {only?.name ?? text.ticked(rows.length)}</span>
    </>
  );
  return (
    <FormButton class={kind} label={label} title={title} submit={text.save} onSubmit={save}>
      <label class="field">
        {only === undefined ? text.addedTopics : text.topics}
        <input class="input" name="topics" defaultValue={only?.topics.join(", ") ?? ""} />
      </label>
      <label class="field">
        {text.difficulty}
        <select class="input" name="difficulty">
          {only === undefined && <option value={UNCHANGED}>{text.sameDifficulty}</option>}
          <option value="">{text.noDifficulty}</option>
          {DIFFICULTIES.map((difficulty) => (
            <option key={difficulty} value={difficulty} selected={difficulty === only?.difficulty}>
              {libraryTexts().difficulties[difficulty]}
            </option>
          ))}
        </select>
      </label>
    </FormButton>
  );
}

interface ListProps {
  readonly of: ClassView;
  readonly list: PracticeListView;
  readonly onRenamed: () => Promise<void>;
  readonly onDeleted: () => void;
}

export function ListButtons({ of, list, onRenamed, onDeleted }: ListProps) {
  const text = bankTexts();
  const named = { class: of.id, list: list.id };
  const rename = async (field: Field): Promise<void> =>
    await call("edit-practice-list", { ...named, name: field("name") }).then(onRenamed);
  return (
    <>
      <FormButton class="plain" label={text.renameList} title={text.renameList} submit={text.save} onSubmit={rename}>
        <ListName name={list.name} />
      </FormButton>
      <ActionButton
        class="plain"
        confirm={{ title: list.name, text: text.deleteListMore, yes: text.deleteList }}
        onAction={async () => await call("delete-practice-list", named).then(onDeleted)}
      >
        {text.deleteList}
      </ActionButton>
    </>
  );
}

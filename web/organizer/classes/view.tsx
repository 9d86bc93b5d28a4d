/** `/classes/ID`: a class's grade book, and under `/people` its list. */
import { useState } from "preact/hooks";
import type { ClassView } from "../../../src/api/operations/index.ts";
import { call } from "../../node.ts";
import { go, route } from "../../router.ts";
import { peopleTexts } from "../../texts/en/organizer/people.ts";
import { useResource } from "../../use-resource.ts";
import { ActionButton } from "../action-button.tsx";
import { FormDialog } from "../jury/form-dialog.tsx";
import { Book } from "./book.tsx";
import { Pending } from "./parts.tsx";
import { People } from "./people.tsx";
import { classesReply, classPath } from "./state.ts";

export function ClassPage() {
  const words = peopleTexts();
  const [, id = "", tab] = route.value;
  const reply = useResource("class-people", { class: id });
  const reload = async (): Promise<void> => void (await Promise.all([reply.reload(), classesReply.reload()]));
  const { value } = reply;
  const Tab = tab === "people" ? People : Book;
  return (
    <div class="sheet class-view">
      <a href="/">{words.back}</a>
      {value === null ? (
        <Pending fault={reply.fault} />
      ) : (
        <>
          <header class="classes-bar">
            <h1>{value.class.name}</h1>
            <ClassActions of={value.class} reload={reload} />
          </header>
          <nav class="classes-tabs" aria-label={value.class.name}>
            <a href={classPath(id)} aria-current={Tab === Book ? "page" : undefined}>
              {words.book[value.class.kind]}
            </a>
            <a href={`${classPath(id)}/people`} aria-current={Tab === People ? "page" : undefined}>
              {words.people}
            </a>
          </nav>
          <Tab of={value.class} people={value.people} reload={reload} />
        </>
      )}
    </div>
  );
}

function ClassActions({ of, reload }: { readonly of: ClassView; readonly reload: () => Promise<void> }) {
  const words = peopleTexts();
  const [isOpen, setOpen] = useState(false);
  const rename = async (field: (name: string) => string): Promise<"done"> => {
    await call("edit-class", { class: of.id, name: field("name") }).then(reload);
    return "done";
  };
  return (
    <>
      <button type="button" class="button plain" onClick={() => setOpen(true)}>
        {words.rename}
      </button>
      {of.contests.length === 0 && (
        <ActionButton
          class="plain"
          confirm={{ title: of.name, text: words.deleteMore, yes: words.delete }}
          onAction={async () => await call("delete-class", { class: of.id }).then(() => go("/"))}
        >
          {words.delete}
        </ActionButton>
      )}
      {isOpen && (
        <FormDialog title={words.rename} submit={words.save} onSubmit={rename} onClose={() => setOpen(false)}>
          <label class="field">
            {words.name}
            <input class="input" name="name" required maxLength={60} defaultValue={of.name} />
          </label>
        </FormDialog>
      )}
    </>
  );
}

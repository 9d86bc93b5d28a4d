/** The ways to get a class: by creating it, or by grouping earlier contests. */
import { useState } from "preact/hooks";
import { call } from "../../node.ts";
import { go } from "../../router.ts";
import { peopleTexts } from "../../texts/en/organizer/people.ts";
import { useResource } from "../../use-resource.ts";
import { type Field, FormButton, FormDialog } from "../jury/form-dialog.tsx";
import { classesReply, classPath } from "./state.ts";
import { ErrorMessage, Notes, Pending } from "../parts.tsx";

type Kind = "class" | "club";

export function ClassButtons() {
  const [isGrouping, setGrouping] = useState(false);
  const ungrouped = classesReply.value?.ungrouped ?? 0;
  return (
    <div class="setup-buttons">
      <ErrorMessage text={classesReply.fault} />
      <NewClassButton onCreated={async (id) => go(`${classPath(id)}/people`)} />
      {ungrouped > 0 && (
        <button type="button" class="button" onClick={() => setGrouping(true)}>
          {peopleTexts().group(ungrouped)}
        </button>
      )}
      {isGrouping && <GroupDialog onClose={() => setGrouping(false)} />}
    </div>
  );
}

export function NewClassButton({ onCreated }: { readonly onCreated: (id: string) => Promise<unknown> }) {
  const words = peopleTexts();
  const create = async (field: Field): Promise<void> => {
    const reply = await call("create-class", { name: field("name"), kind: field("kind") as Kind });
    await classesReply.reload();
    await onCreated(reply.class.id);
  };
  return (
    <FormButton label={words.create} title={words.create} submit={words.save} onSubmit={create}>
      <label class="field">
        {words.name}
        <input class="input" name="name" required maxLength={60} autocomplete="off" />
      </label>
      <KindField />
    </FormButton>
  );
}

function KindField() {
  const words = peopleTexts();
  return (
    <>
      {(["class", "club"] as const).map((kind) => (
        <label key={kind} class="setup-choice">
          <input type="radio" name="kind" value={kind} defaultChecked={kind === "class"} />
          {words.kinds[kind]}
        </label>
      ))}
    </>
  );
}

function GroupDialog({ onClose }: { readonly onClose: () => void }) {
  const words = peopleTexts();
  const { value, fault } = useResource("group-contests", { isPreview: true });
  const group = async (field: Field): Promise<void> => {
    if (value === null) throw new Error(words.wait);
    await call("group-contests", { kind: field("kind") as Kind });
    await classesReply.reload();
  };
  return (
    <FormDialog title={words.groupTitle} submit={words.groupNow} onSubmit={group} onClose={onClose}>
      <p>{words.groupMore}</p>
      {value === null ? <Pending fault={fault} /> : <Notes notes={value.warnings} />}
      {value?.groups.map(({ name, members, contests, notes }) => (
        <section key={name}>
          <h3>{name}</h3>
          <p>
            {words.size(members, contests.length)}: {contests.join(", ")}
          </p>
          <Notes notes={notes} />
        </section>
      ))}
      <KindField />
    </FormDialog>
  );
}

/** A teacher's home: one class with its assignments, people and grade book. `/classes/ID` alone is the grade book. */
import { useEffect } from "preact/hooks";
import type { ClassView } from "../../../src/api/operations/index.ts";
import { call } from "../../node.ts";
import { lazy } from "../../parts/lazy.tsx";
import { go, route } from "../../router.ts";
import { groupTexts, memberTexts } from "../../texts/en/organizer/members.ts";
import { useResource } from "../../use-resource.ts";
import { ActionButton } from "../action-button.tsx";
import { type Field, FormButton } from "../jury/form-dialog.tsx";
import { Book } from "./book.tsx";
import { People } from "./people.tsx";
import { ClubRatings } from "./ratings.tsx";
import { clubTexts } from "../../texts/en/club.ts";
import { classesReply, classNamed, classPath } from "./state.ts";
import { teachingTexts } from "../../texts/en/organizer/teaching.ts";
import { Contests } from "../../first-page/contests.tsx";
import { CreateButtons } from "../../first-page/create.tsx";
import { listingOf } from "../../first-page/state.ts";
import { stored } from "../../state/settings.ts";
import { ClassButtons } from "./card.tsx";
import { Pending } from "../parts.tsx";
import { t } from "../../texts/index.ts";

const BankView = lazy(async () => (await import("../bank/view.tsx")).BankView);
const Practice = lazy(async () => (await import("./practice.tsx")).Practice);

const lastClass = stored("last-class", "", (value) => typeof value === "string");

export function ClassPage() {
  const classes = classesReply.value?.classes ?? [];
  const [view, named = "", tab = "book"] = route.value;
  const isNamed = view === "classes";
  const shown = isNamed ? classNamed(named) : (classNamed(lastClass.peek()) ?? classes[0]);
  useEffect(() => {
    if (shown !== undefined) lastClass.value = shown.id;
  }, [shown?.id]);
  return <OneClass key={shown?.id} id={shown?.id ?? named} tab={isNamed ? tab : "assignments"} />;
}

function OneClass({ id, tab }: { readonly id: string; readonly tab: string }) {
  const reply = useResource("class-people", { class: id });
  const reload = async (): Promise<void> => void (await Promise.all([reply.reload(), classesReply.reload()]));
  // The people are requested only when they are read, because there can be thousands.
  const showsPeople = tab === "people" || tab === "book";
  // The home page stays open for long, and a command or another tab may have changed the people.
  useEffect(() => void (showsPeople && reply.isKnown && reply.reload()), [tab]);
  const of = classNamed(id) ?? reply.value?.class;
  const people = showsPeople ? reply.value?.people : [];
  if (of === undefined || people === undefined) return <Pending fault={reply.fault} />;
  const others = classesReply.value?.classes.filter((each) => each.id !== of.id) ?? [];
  const words = groupTexts(of.kind);
  const assignments = of.kind === "club" ? memberTexts().rounds : teachingTexts().assignments;
  const tabs = {
    assignments,
    ...(of.kind === "club" && { problems: memberTexts().problems, practice: t().frame.practice }),
    people: words.people,
    book: words.book[of.kind],
    ...(of.kind === "club" && { ratings: clubTexts().ratings }),
  };
  return (
    <div class="class-view">
      <header class="classes-bar">
        <h1>{of.name}</h1>
        {others.length > 0 && (
          <nav class="setup-buttons" aria-label={words.title}>
            {others.map((each) => (
              <a key={each.id} class="button" href={`${classPath(each.id)}/${tab}`}>
                {each.name}
              </a>
            ))}
          </nav>
        )}
        <ClassButtons />
      </header>
      <nav class="classes-tabs" style={{ flexWrap: "wrap", rowGap: 0 }} aria-label={of.name}>
        {Object.entries(tabs).map(([each, label]) => (
          <a key={each} href={`${classPath(id)}/${each}`} aria-current={each === tab ? "page" : undefined}>
            {label}
          </a>
        ))}
      </nav>
      {tab === "assignments" && <Assignments of={of} />}
      {tab === "problems" && <BankView of={of} />}
      {tab === "book" && <Book of={of} people={people} reload={reload} />}
      {tab === "ratings" && <ClubRatings club={of.id} />}
      {tab === "practice" && <Practice club={of.id} />}
      {tab === "people" && (
        <>
          <People of={of} people={people} reload={reload} />
          <div class="setup-buttons">
            <ClassActions of={of} reload={reload} />
          </div>
        </>
      )}
    </div>
  );
}

function Assignments({ of }: { readonly of: ClassView }) {
  const { contests, drafts } = listingOf(of);
  return (
    <>
      <CreateButtons of={of} />
      {contests.length + drafts.length === 0 && (
        <p class="card empty">{of.kind === "club" ? memberTexts().noRounds : teachingTexts().noAssignments}</p>
      )}
      <Contests of={of} />
    </>
  );
}

function ClassActions({ of, reload }: { readonly of: ClassView; readonly reload: () => Promise<void> }) {
  const words = groupTexts(of.kind);
  const rename = async (field: Field): Promise<void> =>
    await call("edit-class", { class: of.id, name: field("name") }).then(reload);
  return (
    <>
      <FormButton class="plain" label={words.rename} title={words.rename} submit={words.save} onSubmit={rename}>
        <label class="field">
          {words.name}
          <input class="input" name="name" required maxLength={60} defaultValue={of.name} />
        </label>
      </FormButton>
      {of.contests.length === 0 && (
        <ActionButton
          class="plain"
          confirm={{ title: of.name, text: words.deleteMore, yes: words.delete }}
          onAction={async () =>
            await call("delete-class", { class: of.id })
              .then(async () => await classesReply.reload())
              .then(() => go("/"))
          }
        >
          {words.delete}
        </ActionButton>
      )}
    </>
  );
}

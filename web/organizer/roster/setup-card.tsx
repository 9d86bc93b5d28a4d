/** Who takes part in a contest that is being set up: a class, or a list that is saved as roster.csv in its folder. */
import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call, type RequestOf } from "../../node.ts";
import { resource } from "../../resource.ts";
import { ActionButton } from "../action-button.tsx";
import type { Dropped } from "../setup/upload.ts";
import { ImportButton, type Upload } from "./import.tsx";
import { rosterTexts } from "../../texts/en/organizer/roster.ts";
import { groupTexts, memberTexts } from "../../texts/en/organizer/members.ts";
import { peopleTexts } from "../../texts/en/organizer/people.ts";
import type { ClassView, Setup } from "../../../src/api/operations/index.ts";
import { NewClassButton } from "../classes/card.tsx";
import { classesReply, classNamed } from "../classes/state.ts";
import { teachingTexts } from "../../texts/en/organizer/teaching.ts";
import { disclosureText } from "./disclosure.ts";
import { toastError } from "../../error-text.ts";
import { Notes } from "../parts.tsx";

const saved = resource("draft-roster", {});
const files = signal<readonly File[]>([]);

const ROSTER_NAME =
  /^[^/]+\.(?:csv|tsv|xlsx?|ods|numbers)$|^(?:teams|accounts|groups|organizations|persons)\d*\.(?:json|ya?ml)$/i;

/** Opens the preview for roster files that were dropped among the problems, and returns the other files. */
export function takeRosterFiles(dropped: readonly Dropped[]): readonly Dropped[] {
  const lists = dropped.filter(({ path }) => ROSTER_NAME.test(path));
  // A folder of nothing but such files is a roster too.
  const isAll = dropped.every(({ file }) => ROSTER_NAME.test(file.name));
  const taken = isAll ? dropped : lists;
  if (taken.length > 0) files.value = taken.map(({ file }) => file);
  return dropped.filter((each) => !taken.includes(each));
}

async function chooseClass(id: string): Promise<void> {
  await call("set-setting", { key: "class", value: id });
  await classesReply.reload();
}

/** A copy is often meant for another class, so its list goes to whichever class it resembles. */
function classRequest(upload: Upload, chosen: ClassView | undefined): RequestOf<"import-class"> {
  if (chosen?.members === 0 || chosen?.kind === "club") return { ...upload, class: chosen.id };
  const newName = /[\p{L}\p{N}][\p{L}\p{M}\p{N} _-]{0,28}/u.exec(upload.files[0]?.name ?? "")?.[0];
  return newName === undefined ? upload : { ...upload, newName };
}

export function peopleIn({ settings }: Setup): number {
  const written = String(settings["class"] ?? "");
  return (written === "" ? saved.value?.count : classNamed(written)?.members) ?? 0;
}

export function hasLogins(setup: Setup): boolean {
  return peopleIn(setup) > 0;
}

function hasFile({ settings }: Setup): boolean {
  return String(settings["class"] ?? "") === "" && ((saved.value?.count ?? 0) > 0 || saved.fault !== null);
}

/** Whether an imported list goes to a class, rather than to a file in the contest's folder. */
function usesClass(setup: Setup): boolean {
  const { settings } = setup;
  return String(settings["class"] ?? "") !== "" || (settings["points_per_test"] === "true" && !hasFile(setup));
}

/** One line that says who is on the list, and imports one. */
export function ListImport({ setup }: { readonly setup: Setup }) {
  const { folder, problems, settings } = setup;
  const [text, words] = [rosterTexts(), teachingTexts()];
  // An upload that changes the number of problems may have brought a list.
  useEffect(() => void Promise.all([saved.reload(), classesReply.reload()]), [folder, problems.length]);
  const chosen = classNamed(String(settings["class"] ?? ""));
  const isClass = usesClass(setup);
  const preview = async (upload: Upload) =>
    await (isClass
      ? call("import-class", { ...classRequest(upload, chosen), isPreview: true })
      : call("draft-roster-preview", upload));
  const save = async (upload: Upload): Promise<void> => {
    if (isClass) return await chooseClass((await call("import-class", classRequest(upload, chosen))).class.id);
    await call("save-draft-roster", upload);
    await saved.reload();
  };
  const count = peopleIn(setup);
  const summary = (): string => {
    if (chosen?.kind === "club") return `${chosen.name} · ${memberTexts().count(count)}`;
    if (settings["points_per_test"] !== "true") return count === 0 ? text.noList : text.setupCount(count);
    if (count === 0) return settings["preset"] === "exam" ? words.needsList : words.noList;
    return [chosen?.name, words.pupils(count)].filter(Boolean).join(" · ");
  };
  const label = hasFile(setup) || count > 0 ? text.replace : text.importList;
  return (
    <div class="setup-buttons">
      <ImportButton files={files} label={label} preview={preview} onImport={save} />
      <span class="muted">{saved.fault ?? summary()}</span>
    </div>
  );
}

/** Chooses the class or club, or removes the contest's own list. */
export function ListOptions({ setup }: { readonly setup: Setup }) {
  const [text, words] = [rosterTexts(), peopleTexts()];
  const classes = classesReply.value?.classes;
  const written = String(setup.settings["class"] ?? "");
  const chosen = classNamed(written);
  return (
    <section class="setup-section">
      <h2>{usesClass(setup) ? text.setupTitle : text.teamsTitle}</h2>
      {classes !== undefined && (classes.length > 0 || written !== "") && (
        <label class="classes-option">
          {words.belongsTo}
          <select
            class="input"
            value={chosen?.id ?? written}
            onChange={(event) => void chooseClass(event.currentTarget.value).catch(toastError)}
          >
            <option value="">{words.none}</option>
            {classes.map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        </label>
      )}
      {written === "" ? (
        <OwnList />
      ) : (
        classes && <p>{chosen ? groupTexts(chosen.kind).takePart(chosen.members) : words.unknown}</p>
      )}
      <div class="setup-buttons">
        {hasFile(setup) ? (
          <ActionButton
            onAction={async () => await call("draft-roster-remove", {}).then(async () => await saved.reload())}
          >
            {text.remove}
          </ActionButton>
        ) : (
          <NewClassButton onCreated={chooseClass} />
        )}
      </div>
    </section>
  );
}

function OwnList() {
  const text = rosterTexts();
  const { count = 0, notes = [], disclosed } = saved.value ?? {};
  if (saved.fault !== null) return <p class="message tone-bad">{saved.fault}</p>;
  return (
    <>
      {count === 0 && <p class="muted">{text.setupLead}</p>}
      {disclosed !== undefined && <p class="muted small">{disclosureText(disclosed)}</p>}
      <Notes notes={notes} />
    </>
  );
}

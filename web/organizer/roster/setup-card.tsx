/** The class list of a contest that is being set up. It is saved as roster.csv in the contest's folder. */
import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { call } from "../../node.ts";
import { resource } from "../../resource.ts";
import { ActionButton } from "../action-button.tsx";
import type { Dropped } from "../setup/upload.ts";
import { ImportButton } from "./import.tsx";
import { rosterTexts } from "../../texts/en/organizer/roster.ts";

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

/** An upload that changes the number of `problems` may have brought a list. */
export function RosterCard({ folder, problems }: { readonly folder: string; readonly problems: number }) {
  const text = rosterTexts();
  useEffect(() => void saved.reload(), [folder, problems]);
  const count = saved.value?.count ?? 0;
  const notes = saved.value?.notes ?? [];
  const hasFile = count > 0 || saved.fault !== null;
  return (
    <section class="card padded setup-section">
      <h2>{text.setupTitle}</h2>
      {saved.fault === null ? (
        <p class={count === 0 ? "muted" : ""}>{count === 0 ? text.setupLead : text.setupCount(count)}</p>
      ) : (
        <p class="message tone-bad">{saved.fault}</p>
      )}
      {saved.fault === null && notes.length > 0 && (
        <ul class="message tone-slow roster-notes">
          {notes.map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ul>
      )}
      <div class="setup-buttons">
        <ImportButton
          files={files}
          label={hasFile ? text.replace : text.importList}
          preview={async (upload) => await call("draft-roster-preview", upload)}
          onImport={async (upload) => await call("save-draft-roster", upload).then(async () => await saved.reload())}
        />
        {hasFile && (
          <ActionButton
            onAction={async () => await call("draft-roster-remove", {}).then(async () => await saved.reload())}
          >
            {text.remove}
          </ActionButton>
        )}
      </div>
    </section>
  );
}

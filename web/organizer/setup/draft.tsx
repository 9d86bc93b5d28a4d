/** Sets up a contest, lesson, homework or exam on one screen: its name, its time, its rules and its problems. */
import { useEffect, useState } from "preact/hooks";
import type { Setup } from "../../../src/api/operations/index.ts";
import { draftPreset } from "../../manual-path.ts";
import { Dialog } from "../../parts/dialog.tsx";
import { homeTexts } from "../../texts/en/home.ts";
import { editorTexts } from "../../texts/en/organizer/editor.ts";
import { libraryTexts } from "../../texts/en/organizer/library.ts";
import { setupTexts } from "../../texts/en/organizer/setup.ts";
import { teachingTexts } from "../../texts/en/organizer/teaching.ts";
import { ListImport } from "../roster/setup-card.tsx";
import { Capacity } from "./capacity.tsx";
import { Ghosts } from "./ghosts.tsx";
import { Picker } from "./library.tsx";
import { Problems } from "./problems.tsx";
import { OpenRegistration } from "./registration.tsx";
import { Rehearsal } from "./rehearsal.tsx";
import { Rules } from "./rules.tsx";
import { ShortField } from "./settings.tsx";
import { preset, reloadFromDisk } from "./state.ts";

export function Draft({ setup }: { readonly setup: Setup }) {
  const text = setupTexts();
  useEffect(() => {
    const update = (): void => void reloadFromDisk();
    addEventListener("focus", update);
    return () => removeEventListener("focus", update);
  }, []);
  // A date is empty for a moment while it is retyped, and its field must stay.
  const [fields] = useState(() => mainFields(setup));
  const kind = preset.value;
  useEffect(() => {
    draftPreset.value = kind;
    return () => (draftPreset.value = undefined);
  }, [kind]);
  const isNewPreset = kind !== undefined && setup.served === null && !setup.replaces;
  return (
    <div class="sheet setup draft">
      <div class="sheet-head">
        <h1>{isNewPreset ? homeTexts().presets[kind] : setup.name}</h1>
        {kind !== undefined && <p class="muted">{teachingTexts()[`${kind}More`]}</p>}
      </div>
      {setup.served !== null && (
        <p class="message tone-slow">
          {text.opening.again(setup.served)} {editorTexts().notApplied}
        </p>
      )}
      <div class="draft-fields">
        {fields.map((name) => (
          <ShortField key={name} name={name} setup={setup} />
        ))}
      </div>
      <Rules setup={setup} without={fields} />
      <div class="draft-panes">
        <section class="card padded draft-pane">
          <h2>{libraryTexts().title}</h2>
          <Picker setup={setup} />
        </section>
        <Problems setup={setup} />
      </div>
      <div class="classes-bar">
        {setup.replaces ? <p class="muted">{text.opening.applyMore}</p> : <ListImport setup={setup} />}
        {kind === undefined && setup.problems.length > 0 && <Ghosts setup={setup} />}
        <Trial setup={setup} />
        <OpenRegistration setup={setup} />
      </div>
    </div>
  );
}

/** The duration shows only while there is no due date. */
function mainFields({ settings }: Setup): readonly string[] {
  const start = preset.peek() === undefined ? ["start_time"] : [];
  return ["name", ...start, "duration", ...(settings["due_date"] === undefined ? [] : ["due_date"])];
}

/** Shows beforehand whether the problems work, and whether this machine is enough. */
function Trial({ setup }: { readonly setup: Setup }) {
  const { title } = setupTexts().rehearsal;
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" class="button plain" disabled={setup.problems.length === 0} onClick={() => setOpen(true)}>
        {setup.rehearsal?.state === "running" && <span class="spinner" />}
        {title}
      </button>
      {isOpen && (
        <Dialog title={title} isWide onClose={() => setOpen(false)}>
          <Rehearsal setup={setup} />
          {setup.load && <Capacity load={setup.load} />}
        </Dialog>
      )}
    </>
  );
}

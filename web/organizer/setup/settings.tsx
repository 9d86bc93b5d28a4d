/** Settings of contest.yaml, each with its meaning beside it; what is changed is written at once. */
import { signal } from "@preact/signals";
import { useId, useState } from "preact/hooks";
import type { Making } from "../../../src/api/operations/index.ts";
import { call } from "../../node.ts";
import { Control } from "./setting-controls.tsx";
import { type Field, type Fields, FIRST, NETWORK, PEOPLE, SCORING, type Value } from "./setting-fields.ts";
import { attempt } from "./state.ts";
import { words } from "./texts/index.ts";

/** "Only those on a list" was chosen, and the list is still to be written: without one the contest could not be read. */
const wantsList = signal(false);

export function Settings({ making }: { readonly making: Making }) {
  const text = words().settings;
  return (
    <section class="card padded setup-section">
      <h2>{text.title}</h2>
      <p class="muted">{text.lead}</p>
      <Table fields={FIRST} making={making} />
      <details>
        <summary>{text.more}</summary>
        <h3>{text.groups.people}</h3>
        <Table fields={PEOPLE} making={making} />
        <h3>{text.groups.scoring}</h3>
        <Table fields={SCORING} making={making} />
        <h3>{text.groups.network}</h3>
        <Table fields={NETWORK} making={making} />
      </details>
    </section>
  );
}

function Table({ fields, making }: { readonly fields: Fields; readonly making: Making }) {
  const isListed = wantsList.value || making.settings["registration"] === "allow-list";
  return (
    <div class="setup-settings">
      {fields
        .filter(([key]) => key !== "allow_list" || isListed)
        .map(([key, field]) => (
          <Setting key={key} name={key} field={field} making={making} />
        ))}
    </div>
  );
}

function Setting({ name, field, making }: { readonly name: string; readonly field: Field; readonly making: Making }) {
  const text = words().settings.keys[name];
  const id = useId();
  const [fault, setError] = useState("");
  const save = async (value: Value): Promise<void> => {
    if (name === "registration") {
      wantsList.value = value === "allow-list" && making.settings["allow_list"] === undefined;
      if (wantsList.value) return;
    }
    const refused = await attempt(async () => await call("set-setting", { key: name, value }));
    if (name === "allow_list" && refused === null) wantsList.value = false;
    setError(refused ?? "");
  };
  const settings = wantsList.value ? { ...making.settings, registration: "allow-list" } : making.settings;
  return (
    <div class="setup-setting" role="group" aria-labelledby={id} aria-describedby={`${id}-more`}>
      <strong id={id}>{text?.name ?? name}</strong>
      <div>
        <Control
          name={name}
          label={text?.name ?? name}
          field={field}
          making={{ ...making, settings }}
          onChange={save}
        />
        {fault !== "" && (
          <small class="tone-bad setup-state" role="alert">
            {fault}
          </small>
        )}
      </div>
      <small id={`${id}-more`} class="muted">
        {text?.more}
      </small>
    </div>
  );
}

/** Adds shipped problems, and those of earlier contests and drafts, to the draft. */
import { useState } from "preact/hooks";
import type { Setup } from "../../../src/api/operations/index.ts";
import type { LibraryRow } from "../../../src/api/views/index.ts";
import { call, type ReplyOf } from "../../node.ts";
import { libraryTexts } from "../../texts/en/organizer/library.ts";
import { useResource } from "../../use-resource.ts";
import { ActionButton } from "../action-button.tsx";
import { useLatest, usesText } from "./library-rows.ts";
import { preset, withToast } from "./state.ts";
import { Preview } from "./problem-dialogs.tsx";
import { Pending } from "../parts.tsx";

/** In a teacher's order. */
const GROUPS = ["exercises", "earlier", "examples"] as const;
const CONTEST_GROUPS = ["earlier", "examples", "exercises"] as const;

interface Entry {
  readonly group: (typeof GROUPS)[number];
  readonly directory: string;
  readonly name: string;
  readonly note: string;
  readonly uses?: LibraryRow["uses"];
}

/** The host has searched the organizer's own problems, which can be thousands. */
function entriesOf({ problems, shipped }: ReplyOf<"library">, search: string): readonly Entry[] {
  const examples = shipped.map(
    (each): Entry => ({ ...each, group: each.isExercise ? "exercises" : "examples", note: each.keywords.join(", ") }),
  );
  return [
    ...problems.map((each): Entry => ({ ...each, group: "earlier", note: noteOf(each) })),
    ...examples.filter(({ name, note }) => `${name} ${note}`.toLowerCase().includes(search)),
  ];
}

function noteOf(row: LibraryRow): string {
  const keywords = [...(row.difficulty === null ? [] : [row.difficulty]), ...row.topics].join(", ");
  return [keywords, usesText(row), row.hasKnownTests && libraryTexts().knownTests].filter(Boolean).join(" · ");
}

export function Picker({ setup }: { readonly setup: Setup }) {
  const text = libraryTexts();
  const [search, setSearch] = useState<string | null>(null);
  const { value: reply, fault } = useResource("library", { search: search ?? "", isRefining: search !== null });
  const value = useLatest(reply);
  const [taken, setTaken] = useState<readonly string[]>([]);
  const [previewed, setPreviewed] = useState<string | null>(null);
  if (value === null) return <Pending fault={fault} />;
  const found = entriesOf(value, search ?? "");
  const more = value.matching - value.problems.length;
  const groups = preset.value === undefined ? CONTEST_GROUPS : GROUPS;
  const add = async ({ directory }: Entry): Promise<void> => {
    if (await withToast(async () => await call("take-from-library", { directory })))
      setTaken((before) => [...before, directory]);
  };
  // Earlier problems can differ and still have the same name.
  const isAdded = ({ directory, name, uses }: Entry): boolean =>
    setup.problems.some((each) => each.name === name) &&
    (uses === undefined || taken.includes(directory) || uses.some((use) => use.name === setup.name));
  return (
    <>
      <input
        class="input"
        type="search"
        maxLength={200}
        aria-label={text.search}
        placeholder={text.search}
        onInput={(event) => setSearch(event.currentTarget.value.trim().toLowerCase())}
      />
      <div class="picker draft-scroll">
        {found.length === 0 && <p class="muted">{text.nothingFound}</p>}
        {groups
          .filter((group) => found.some((each) => each.group === group))
          .map((group) => (
            <section key={group} aria-label={text.groups[group]}>
              <h3>{text.groups[group]}</h3>
              <ul class="contests">
                {found
                  .filter((each) => each.group === group)
                  .map((each) => (
                    <li key={each.directory}>
                      <span>
                        <strong>{each.name}</strong> <small class="muted">{each.note}</small>
                      </span>
                      <button type="button" class="button plain compact" onClick={() => setPreviewed(each.directory)}>
                        {text.read}
                        <span class="visually-hidden"> {each.name}</span>
                      </button>
                      <ActionButton class="compact" disabled={isAdded(each)} onAction={async () => await add(each)}>
                        {isAdded(each) ? text.added : text.add}
                        <span class="visually-hidden"> {each.name}</span>
                      </ActionButton>
                    </li>
                  ))}
              </ul>
              {group === "earlier" && more > 0 && <p class="muted small">{text.more(more)}</p>}
            </section>
          ))}
      </div>
      {previewed !== null && <Preview problem={previewed} isInLibrary onClose={() => setPreviewed(null)} />}
    </>
  );
}

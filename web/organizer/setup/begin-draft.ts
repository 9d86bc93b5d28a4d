/** Opens the draft of a new contest, lesson, homework or exam, with a name and a time that need no typing. */
import type { ClassView } from "../../../src/api/operations/index.ts";
import type { Preset } from "../../../protocol/contest/settings/index.ts";
import { listing, listingOf, loadListing } from "../../first-page/state.ts";
import { call } from "../../node.ts";
import { go } from "../../router.ts";
import { memberTexts } from "../../texts/en/organizer/members.ts";
import { teachingTexts } from "../../texts/en/organizer/teaching.ts";
import { loadTexts } from "../../texts/index.ts";
import { localOf } from "../local-time.ts";
import { instantOf } from "./setting-controls.tsx";
import { withToast } from "./state.ts";

const DUE_IN_DAYS = 7;
const DUE_HOUR = 18;

/** Without a preset, it is a contest. `fill` runs before the draft is shown. */
export async function beginDraft(preset?: Preset, of?: ClassView, fill?: () => Promise<unknown>): Promise<void> {
  await Promise.all([loadListing(), loadTexts()]);
  // Someone who only looks at the form must not leave another draft behind each time.
  const unused = listingOf(of).drafts.find(
    ({ isEmpty, emptyPreset, name }) => isEmpty === true && emptyPreset === preset && isDefaultName(name, preset, of),
  );
  const isOpen = await withToast(async () => {
    const fresh = { name: freeName(preset, of), ...(preset && { preset }), isWithoutVenue: true };
    await call("make", unused === undefined ? fresh : { folder: unused.folder });
    if (of !== undefined) await call("set-setting", { key: "class", value: of.id });
    if (preset === "homework") await call("set-setting", { key: "due_date", value: usualDueDate() });
    await fill?.();
  });
  if (isOpen) go("/make");
}

/** Commands find a contest by its name, so two classes must not both have a "Lesson 1". */
function defaultName(preset: Preset | undefined, number: number, of: ClassView | undefined): string {
  const numbered =
    preset === undefined && of?.kind === "club" ? memberTexts().round : teachingTexts()[preset ?? "contest"];
  return `${of?.name ?? ""} ${numbered(number)}`.trim();
}

function isDefaultName(name: string, preset: Preset | undefined, of: ClassView | undefined): boolean {
  return name === defaultName(preset, Number(/\d+$/.exec(name)?.[0]), of);
}

function freeName(preset: Preset | undefined, of: ClassView | undefined): string {
  const { contests = [], drafts = [] } = listing.peek() ?? {};
  const taken = new Set([...contests, ...drafts].map(({ name }) => name));
  let number = 1;
  while (taken.has(defaultName(preset, number, of))) number += 1;
  return defaultName(preset, number, of);
}

function usualDueDate(): string | null {
  const due = new Date();
  due.setDate(due.getDate() + DUE_IN_DAYS);
  return instantOf(localOf(due.setHours(DUE_HOUR, 0, 0, 0)));
}

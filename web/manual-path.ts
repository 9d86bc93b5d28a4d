/** Where Help leads. The server chooses the part of the manual (`src/manual/screens.ts`). */
import { signal } from "@preact/signals";
import type { Preset } from "../protocol/contest/settings/index.ts";
import { route } from "./router.ts";
import { classroom, isClass } from "./state/classroom.ts";
import { hello, home, status } from "./state/contest.ts";

const ROLES = { lesson: "teacher", homework: "homework", exam: "examiner" } as const;

/** The draft sets this while it is shown, so that the first view need not load the draft's code. */
export const draftPreset = signal<Preset | undefined>(undefined);

/** The role is the organizer's, or else the kind of page that the node's first event (`hello`) has named. */
export function manualPath(): string {
  const preset = draftPreset.value;
  if (preset !== undefined) return `/manual/?role=${ROLES[preset]}`;

  const role = hello.value?.organizes === true ? organizerRole() : hello.value?.state;
  return `/manual/?role=${role}&screen=${route.value[0] ?? home.value}`;
}

function organizerRole(): string {
  if (status.value?.isExam === true) return ROLES.exam;
  if (classroom.value?.preset === "homework") return ROLES.homework;
  return isClass.value ? ROLES.lesson : "organizer";
}

/** Whether this contest is a class, and what its teacher has chosen. */
import { computed } from "@preact/signals";
import { resource } from "../resource.ts";
import { hello } from "./contest.ts";
import type { SubmissionView } from "../../sessions/index.ts";

export const classroomReply = resource("classroom", {});

export const classroom = computed(() =>
  hello.value?.state === "contest" && hello.value.archived !== true ? classroomReply.value : null,
);

export const isClass = computed(() => classroom.value?.isClass === true);

/** What a submission after the end is called. */
export const afterEnd = computed(() => (isClass.value ? "late" : "practice"));

/** A class goes by its grades, in which an extension makes late work punctual. The scoreboard does not follow. */
export function isAfterEnd({ practice, isPunctual }: Pick<SubmissionView, "practice" | "isPunctual">): boolean {
  return practice && !(isClass.value && isPunctual === true);
}

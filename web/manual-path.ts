/** Where Help leads. The server chooses the part of the manual (`src/manual/screens.ts`). */
import { route } from "./router.ts";
import { classroom, isClass } from "./state/classroom.ts";
import { hello, home, status } from "./state/contest.ts";

/** The role is the organizer's, or else the kind of page that the node's first event (`hello`) has named. */
export function manualPath(): string {
  const role = hello.value?.organizes === true ? organizerRole() : hello.value?.state;
  return `/manual/?role=${role}&screen=${route.value[0] ?? home.value}`;
}

function organizerRole(): string {
  if (status.value?.isExam === true) return "examiner";
  if (classroom.value?.preset === "homework") return "homework";
  return isClass.value ? "teacher" : "organizer";
}

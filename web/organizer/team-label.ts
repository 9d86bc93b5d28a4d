import { isClass } from "../state/classroom.ts";
import { classTexts } from "../texts/en/organizer/classroom.ts";
import { t } from "../texts/index.ts";

/** The heading of a column of contestants. A class has no teams. */
export function teamLabel(): string {
  return isClass.value ? classTexts().pupil : t().board.team;
}

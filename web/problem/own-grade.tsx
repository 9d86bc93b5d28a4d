/** A pupil's grade, if marks or late work make it differ from the scoreboard's result. */
import { useEffect, useState } from "preact/hooks";
import type { OwnGrade as Grade } from "../../src/api/views/index.ts";
import { GUEST_CONTEST } from "../base.ts";
import { points } from "../parts/quantity.ts";
import { guest } from "../state/guest.ts";
import { t } from "../texts/index.ts";

/** Grades are rounded. */
const ROUNDING = 0.01;

/** `judged` is the scoreboard's points, or its number of solved problems. */
export function OwnGrade({ judged }: { readonly judged: number }) {
  const [grade, setGrade] = useState<Grade>();
  useEffect(() => {
    let isCurrent = true;
    setGrade(undefined);
    guest
      .peek()
      ?.grades()
      .then((grades) => isCurrent && setGrade(grades[GUEST_CONTEST ?? ""]))
      // The banner already says so if the host is gone.
      .catch(() => undefined);
    return () => void (isCurrent = false);
  }, [judged]);
  if (grade === undefined || grade.isExcused || Math.abs(grade.points - judged) < ROUNDING) return null;
  const possible = grade.possible === null ? "" : `/${points(grade.possible * 1e6)}`;
  return <strong>{t().problems.grade(points(grade.points * 1e6) + possible)}</strong>;
}

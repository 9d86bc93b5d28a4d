/** Absence from an exam is the teacher's decision: a later sitting, an excuse, or no points. */
import { isOverFor } from "../../../../protocol/contest/index.ts";
import { decisionKey } from "../../../classroom/rules/grades/index.ts";
import { say } from "../index.ts";
import { type Item, leaving, type Step } from "./item.ts";
import type { Situation } from "./situation.ts";

export function absenceItems({
  lookup,
  state,
  ledger,
  marks,
  absentFromExam,
  canGiveBack,
}: Situation): readonly Item[] {
  const { problems } = ledger.basis.manifest;
  const { timeline, disqualified } = ledger.administration;
  const people = Map.groupBy(absentFromExam, (team) => lookup.personOf(team));
  return [...people].flatMap(([person, teams]): readonly Item[] => {
    const [team] = teams;
    if (team === undefined || disqualified.has(team)) return [];
    if (person !== team && lookup.hasLeftClass(person)) return [];
    if (teams.some((each) => !isOverFor(timeline, each, state.now))) return [];
    // A mark, such as one for work on paper, is an answer too.
    if (problems.some(({ id }) => decisionKey(team, id) in marks.decisions)) return [];
    const steps = problems.map(({ id }): Step => ({ type: "mark", team, problem: id, decision: { type: "excused" } }));
    return [
      {
        kind: "absent",
        // Missing a later sitting is a new absence.
        subject: `${team}/${timeline.extraMs?.[team] ?? 0}`,
        teams,
        text: say("absent", lookup.teamName(team)),
        ...(canGiveBack && { advice: say("laterSitting") }),
        accept: { label: say("excuseAbsence"), text: say("isExcused"), steps },
        decline: leaving(say("countAsZero"), say("getsZero")),
      },
    ];
  });
}

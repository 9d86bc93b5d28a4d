/** Absence from an exam is the teacher's decision: a later sitting, an excuse, or no points. */
import { isOverFor } from "../../../../protocol/contest/index.ts";
import { decisionKey } from "../../../classroom/rules/grades/index.ts";
import { say } from "../../views/index.ts";
import { nameOf } from "../jury.ts";
import { canGiveBack } from "../outages.ts";
import { absentPupils } from "../pupils.ts";
import { type Item, leaving, type Situation, type Step } from "./item.ts";

export function absenceItems({ node, state, ledger, marks }: Situation): readonly Item[] {
  const { registration, problems } = ledger.basis.manifest;
  if (registration.exam !== true) return [];
  const { timeline, disqualified } = ledger.administration;
  const { roster, classLink } = node.organizing;
  const people = Map.groupBy(absentPupils(node), (team) => roster.recordOf(team)?.person ?? team);
  return [...people].flatMap(([person, teams]): readonly Item[] => {
    const [team] = teams;
    if (team === undefined || disqualified.has(team)) return [];
    if (person !== team && classLink.departureOf(person) !== undefined) return [];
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
        text: say("absent", nameOf(node, team)),
        ...(canGiveBack(node) && { advice: say("laterSitting") }),
        accept: { label: say("excuseAbsence"), text: say("isExcused"), steps },
        decline: leaving(say("countAsZero"), say("getsZero")),
      },
    ];
  });
}

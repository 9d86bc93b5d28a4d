/** The fields for a teacher's decision about one pupil's work on one problem. */
import { useState } from "preact/hooks";
import { MICROS, type ProblemGrade } from "../../../src/classroom/rules/grades/index.ts";
import type { RequestOf } from "../../node.ts";
import { points } from "../../parts/quantity.ts";
import { wallTime } from "../../parts/time.tsx";
import { peopleTexts } from "../../texts/en/organizer/people.ts";

const CHOICES = ["none", "mark", "late", "excused"] as const;
type Choice = (typeof CHOICES)[number];
type Decision = RequestOf<"mark">["decision"];

export function decisionIn(fields: FormData): Decision {
  const decisions: Record<Choice, Decision> = {
    none: null,
    mark: { type: "mark", points: Number(fields.get("points")) },
    late: { type: "late", deduction: Number(fields.get("deduction")) },
    excused: { type: "excused" },
  };
  return decisions[fields.get("type") as Choice];
}

interface MarkFieldsProps {
  readonly cell: ProblemGrade;
  readonly maxMicros: number | null;
  readonly hasOtherProblems: boolean;
}

export function MarkFields({ cell: { decision, late, micros }, maxMicros, hasOtherProblems }: MarkFieldsProps) {
  const words = peopleTexts();
  const [chosen, choose] = useState<Choice>();
  const type = chosen ?? (decision?.type === "override" ? "mark" : decision?.type) ?? "none";
  return (
    <>
      {late && <p>{words.lateFacts(wallTime(late.at), points(late.micros))}</p>}
      {CHOICES.map((each) => (
        <label key={each} class="setup-choice">
          <input type="radio" name="type" value={each} checked={type === each} onChange={() => choose(each)} />
          {words.decisions[each]}
        </label>
      ))}
      {(type === "mark" || type === "none") && (
        <label class="field">
          {words.points} {maxMicros !== null && words.outOf(points(maxMicros))}
          <input
            class="input"
            name="points"
            type="number"
            {...(type === "mark" && {
              required: true,
              min: 0,
              max: maxMicros === null ? undefined : maxMicros / MICROS,
            })}
            step="any"
            defaultValue={String(micros / MICROS)}
            onInput={() => choose("mark")}
          />
        </label>
      )}
      {type === "late" && <Deduction percent={decision?.type === "late" ? decision.deduction : 0} />}
      {type !== "mark" && hasOtherProblems && (chosen ?? decision) !== undefined && (
        <label class="setup-choice">
          <input type="checkbox" name="all" />
          {words.allProblems}
        </label>
      )}
    </>
  );
}

export function Deduction({ percent }: { readonly percent: number }) {
  return (
    <label class="field">
      {peopleTexts().deduction}
      <input class="input" name="deduction" type="number" required min={0} max={100} defaultValue={String(percent)} />
    </label>
  );
}

/** Values that two of the organizer's machines have changed while they were apart. */
import { type Phrase, say } from "../index.ts";
import type { Item, Plan } from "./item.ts";
import type { Snapshot } from "./situation.ts";

export function editItems({ editConflicts = [] }: Snapshot): readonly Item[] {
  return editConflicts.map(({ places, what, whose, teams, values, isSecret, affectsGrades }): Item => {
    const [kept, other] = [phraseOf(values[0]), phraseOf(values[1])];
    const planFor = (choice: "kept" | "other"): Plan => ({
      label: say(choice === "kept" ? "keepValue" : "useOtherValue"),
      text: say(choice === "kept" ? "otherValueDropped" : "keptValueDropped"),
      steps: places.map((place) => ({ type: "settle-edit", ...place, choice })),
    });
    return {
      kind: "conflicts",
      subject: JSON.stringify([places[0], values]),
      text: isSecret ? say("twoSecrets", what, whose) : say("twoValues", what, whose, kept, other),
      teams,
      isHarmless: !affectsGrades,
      accept: planFor("other"),
      decline: planFor("kept"),
    };
  });
}

function phraseOf(value: string): Phrase {
  return value === "" ? say("noValue") : say("quoted", value);
}

/** The choice of who judges, and therefore of who can see tests and solutions. */
import { useState } from "preact/hooks";
import type { Setup } from "../../../src/api/operations/index.ts";
import { secrecyTexts } from "../../texts/en/organizer/secrecy.ts";
import { saveSetting, withUnsaved } from "./state.ts";
import { KnownTests, knownProblemsOf } from "../known-tests.tsx";
import { ErrorMessage } from "../parts.tsx";
import { Choice } from "./choice.tsx";

export function SecrecyChoice({ setup }: { readonly setup: Setup }) {
  const text = secrecyTexts();
  const [error, setError] = useState<string | null>(null);
  const chosen = withUnsaved(setup.settings)["evaluators"] ?? setup.effective?.evaluators;
  const recommended = setup.usualEvaluators;
  const choose = async (value: string): Promise<void> => setError(await saveSetting("evaluators", value));
  return (
    <div class="setup-section" role="radiogroup" aria-label={text.title}>
      <h2>{text.title}</h2>
      {Object.entries(text.levels).map(([level, { name, more }]) => (
        <Choice
          key={level}
          group="evaluators"
          isChosen={level === chosen}
          text={{ name: level === recommended ? text.recommended(name) : name, more }}
          onChoose={() => void choose(level)}
        />
      ))}
      {(chosen === "solvers" || chosen === "organizers") && <p class="muted">{text.stayOnline}</p>}
      {chosen !== "all" && <KnownTests problems={knownProblemsOf(setup)} />}
      <ErrorMessage text={error} />
    </div>
  );
}

/** The draft's rules: one line of summary, which opens into all of its settings. */
import { useState } from "preact/hooks";
import { formatDuration } from "../../../protocol/model/format.ts";
import type { Setup } from "../../../src/api/operations/index.ts";
import { setupTexts } from "../../texts/en/organizer/setup.ts";
import { t } from "../../texts/index.ts";
import { secrecyTexts } from "../../texts/en/organizer/secrecy.ts";
import { knownProblemsOf } from "../known-tests.tsx";
import { ListOptions } from "../roster/setup-card.tsx";
import { SecrecyChoice } from "./secrecy.tsx";
import { Settings } from "./settings.tsx";
import { wantsGuests } from "./state.ts";

interface RulesProps {
  readonly setup: Setup;
  /** The keys of the settings that the screen shows already. */
  readonly without: readonly string[];
}

export function Rules({ setup, without }: RulesProps) {
  const text = setupTexts().rules;
  const [isOpen, setOpen] = useState(false);
  return (
    <section class="card draft-rules" aria-label={text.title}>
      <div class="draft-summary">
        <p>{summaryOf(setup).join(" · ")}</p>
        <button type="button" class="button compact" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {isOpen ? text.hide : text.change}
        </button>
      </div>
      {/* The fields stay while they are hidden, because a refused value must keep registration from opening. */}
      <div class="setup-section" hidden={!isOpen}>
        <Settings setup={setup} without={without}>
          <SecrecyChoice setup={setup} />
          {!setup.replaces && (
            <>
              <ListOptions setup={setup} />
              <label class="setup-choice">
                <input
                  type="checkbox"
                  checked={wantsGuests.value}
                  onChange={(event) => (wantsGuests.value = event.currentTarget.checked)}
                />
                {text.guests}
              </label>
            </>
          )}
        </Settings>
        <p class="muted small">{setupTexts().saved(setup.folder)}</p>
      </div>
    </section>
  );
}

/** What opening registration would sign. */
function summaryOf({ effective, settings, durations, problems }: Setup): readonly string[] {
  const text = setupTexts().rules;
  if (effective === null) return [text.title];
  const { ranking, languages, evaluators, admission } = effective;
  const freezeMs = durations["scoreboard_freeze_duration"] ?? 0;
  // Points for each test decide the ranking only once there is a problem.
  const givesPoints = settings["points_per_test"] === "true" && settings["scoreboard_type"] === undefined;
  const parts = [
    text.ranking[givesPoints ? "score" : ranking],
    languages.map((language) => t().editor.languages[language]).join(", "),
    secrecyOf(evaluators, problems),
    text.admission[admission],
  ];
  if (settings["hide_scoreboard"] === "true") parts.push(text.hidden);
  else if (freezeMs > 0) parts.push(text.frozen(formatDuration(freezeMs)));
  return parts;
}

function secrecyOf(level: string, problems: Setup["problems"]): string {
  const { tests } = setupTexts().rules;
  if (level !== "solvers" && level !== "organizers") return tests.all;
  const labels = knownProblemsOf({ problems }).map(({ label }) => label);
  if (labels.length === 0) return tests[level];
  return labels.length === problems.length ? tests.all : secrecyTexts().known.except(tests[level], labels.join(", "));
}

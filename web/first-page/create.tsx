/** The buttons that create a contest, a lesson, homework or an exam. Only a class leads with a lesson. */
import type { ClassView } from "../../src/api/operations/index.ts";
import type { Preset } from "../../protocol/contest/settings/index.ts";
import { ActionButton } from "../organizer/action-button.tsx";
import { homeTexts } from "../texts/en/home.ts";
import { openNextRound } from "./contests.tsx";
import { lastRoundOf } from "./state.ts";

export function CreateButtons({ of }: { readonly of?: ClassView }) {
  const words = homeTexts();
  const begin = async (preset?: Preset): Promise<void> => {
    const { beginDraft } = await import("../organizer/setup/begin-draft.ts");
    await beginDraft(preset, preset === undefined && of?.kind === "class" ? undefined : of);
  };
  const isClass = of?.kind === "class";
  const lastRound = of?.kind === "club" ? lastRoundOf(of) : undefined;
  const contest = (
    <ActionButton
      class={isClass ? "plain" : lastRound === undefined ? "primary" : ""}
      onAction={async () => await begin()}
    >
      {words.toMake}
    </ActionButton>
  );
  return (
    <div class="setup-buttons">
      {lastRound !== undefined && (
        <ActionButton class="primary" onAction={async () => await openNextRound(lastRound.contest)}>
          {words.nextRound}
        </ActionButton>
      )}
      {!isClass && contest}
      {(["lesson", "homework", "exam"] as const).map((preset) => (
        <ActionButton
          key={preset}
          class={isClass && preset === "lesson" ? "primary" : of?.kind === "club" ? "plain" : ""}
          onAction={async () => await begin(preset)}
        >
          {words.presets[preset]}
        </ActionButton>
      ))}
      {isClass && contest}
    </div>
  );
}

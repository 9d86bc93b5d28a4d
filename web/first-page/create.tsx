/** The buttons that create a lesson, homework, an exam or a contest. */
import type { ClassView } from "../../src/api/operations/index.ts";
import type { Preset } from "../../protocol/contest/settings/index.ts";
import { ActionButton } from "../organizer/action-button.tsx";
import { homeTexts } from "../texts/en/home.ts";

export function CreateButtons({ of }: { readonly of?: ClassView }) {
  const words = homeTexts();
  const begin = async (preset?: Preset): Promise<void> => {
    const { beginDraft } = await import("../organizer/setup/begin-draft.ts");
    await beginDraft(preset, preset === undefined ? undefined : of);
  };
  return (
    <div class="setup-buttons">
      {(["lesson", "homework", "exam"] as const).map((preset) => (
        <ActionButton
          key={preset}
          class={preset === "lesson" ? "primary" : ""}
          onAction={async () => await begin(preset)}
        >
          {words.presets[preset]}
        </ActionButton>
      ))}
      <ActionButton class={of?.kind === "class" ? "plain" : ""} onAction={async () => await begin()}>
        {words.toMake}
      </ActionButton>
    </div>
  );
}

/** The buttons that create a lesson, homework, an exam or a contest. */
import type { ClassView } from "../../src/api/operations/index.ts";
import type { Preset } from "../../protocol/contest/settings/index.ts";
import { ActionButton } from "../organizer/action-button.tsx";
import { isChoosing } from "../state/setup.ts";
import { homeTexts } from "../texts/en/home.ts";

export function CreateButtons({ of }: { readonly of?: ClassView }) {
  const words = homeTexts();
  const begin = async (preset: Preset): Promise<void> => {
    const { beginPreset } = await import("../organizer/setup/begin-preset.ts");
    await beginPreset(preset, of);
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
      <a
        class={of?.kind === "class" ? "button plain" : "button"}
        href="/make"
        onClick={() => (isChoosing.value = true)}
      >
        {words.toMake}
      </a>
    </div>
  );
}

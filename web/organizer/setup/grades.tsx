/** Downloads the grades. */
import { Icon } from "../../parts/icon.tsx";
import { ActionButton } from "../action-button.tsx";
import { Caveats, saveGrades } from "../end/caveats.tsx";
import { nextTexts } from "../../texts/en/organizer/next.ts";

export function Grades() {
  const text = nextTexts();
  return (
    <section class="card padded setup-section" aria-label={text.grades}>
      <h2>{text.grades}</h2>
      <p class="muted">{text.gradesMore}</p>
      <Caveats />
      <div class="setup-buttons">
        <ActionButton class="primary" onAction={async () => await saveGrades("xlsx")}>
          <Icon name="download" />
          {text.download}
        </ActionButton>
        <ActionButton class="plain" onAction={async () => await saveGrades("csv")}>
          {text.csv}
        </ActionButton>
      </div>
    </section>
  );
}

/** Shows and downloads the grades. */
import { useState } from "preact/hooks";
import { Icon } from "../../parts/icon.tsx";
import { ActionButton } from "../action-button.tsx";
import { saveGrades } from "../end/save-grades.ts";
import { nextTexts } from "../../texts/en/organizer/next.ts";
import { peopleTexts } from "../../texts/en/organizer/people.ts";
import { call } from "../../node.ts";
import { PlatformButtons } from "../classes/platforms.tsx";
import { MarksTable } from "../class/marks.tsx";
import { isClass } from "../../state/classroom.ts";
import { ImportWork } from "../class/import-work.tsx";

export function Grades() {
  const text = nextTexts();
  const [isAskedFor, setAskedFor] = useState(false);
  const showsMarks = isClass.value || isAskedFor;
  return (
    <section class="card padded setup-section" aria-label={text.grades}>
      <h2>{text.grades}</h2>
      <p class="muted">{text.gradesMore}</p>
      <div class="setup-buttons">
        <ActionButton class={isClass.value ? "primary" : ""} onAction={async () => await saveGrades("xlsx")}>
          <Icon name="download" />
          {text.download}
        </ActionButton>
        <ActionButton class="plain" onAction={async () => await saveGrades("csv")}>
          {text.csv}
        </ActionButton>
        {isClass.value && <PlatformButtons load={async (platform) => await call("grades", { platform })} />}
        {isClass.value && <ImportWork class="plain" />}
        {!showsMarks && (
          <button type="button" class="button plain" onClick={() => setAskedFor(true)}>
            {peopleTexts().showMarks}
          </button>
        )}
      </div>
      {showsMarks && <MarksTable />}
    </section>
  );
}

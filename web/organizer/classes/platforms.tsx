/** Downloads grades for Canvas or Moodle, and says who is left out. */
import { useSignal } from "@preact/signals";
import { type Platform, PLATFORMS } from "../../../src/classroom/rules/grades/index.ts";
import { listTexts } from "../../texts/en/organizer/lists.ts";
import { ActionButton } from "../action-button.tsx";
import { saveSpreadsheet, type Spreadsheet } from "../setup/spreadsheet.ts";
import { Notes } from "../parts.tsx";

export function PlatformButtons({ load }: { readonly load: (platform: Platform) => Promise<Spreadsheet> }) {
  const warnings = useSignal<readonly string[]>([]);
  const save = async (platform: Platform): Promise<void> => {
    const sheet = await load(platform);
    saveSpreadsheet(sheet, "csv");
    warnings.value = sheet.warnings;
  };
  return (
    <>
      {Object.entries(PLATFORMS).map(([platform, name]) => (
        <ActionButton key={platform} class="plain" onAction={async () => await save(platform as Platform)}>
          {listTexts().exportFor(name)}
        </ActionButton>
      ))}
      {warnings.value.length > 0 && (
        <div role="status" style={{ flexBasis: "100%" }}>
          <Notes notes={warnings.value} />
        </div>
      )}
    </>
  );
}

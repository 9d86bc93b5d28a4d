/** Adds up the standings of several contest archives. */
import { useState } from "preact/hooks";
import { call } from "../../node.ts";
import { Icon } from "../../parts/icon.tsx";
import { DropZone } from "./drop-zone.tsx";
import { saveSpreadsheet, type Spreadsheet } from "./spreadsheet.ts";
import { nextTexts } from "../../texts/en/organizer/next.ts";
import { type Dropped, upload } from "./upload.ts";
import { messageOf } from "../../error-text.ts";
import { ErrorMessage } from "../parts.tsx";

const ROWS_SHOWN_MAX = 200;

interface Combined {
  readonly files: readonly File[];
  readonly best: number | null;
  readonly sheet: Spreadsheet;
}

export function CombineStandings({ class: kind = "" }: { readonly class?: string }) {
  const text = nextTexts();
  const [combined, setCombined] = useState<Combined | null>(null);
  const [sent, setSent] = useState<number | null>(null);
  const [error, setError] = useState("");
  const combine = async (files: readonly File[], best: number | null): Promise<void> => {
    if (sent !== null) return;
    setError("");
    setSent(0);
    try {
      // Archives of different contests can have the same file name.
      const id = await upload(
        files.map((file, at) => ({ path: `${at}/${file.name}`, file })),
        setSent,
      );
      setCombined({ files, best, sheet: await call("combine-standings", { upload: id, best }) });
    } catch (failure) {
      setError(messageOf(failure));
    }
    setSent(null);
  };
  const add = async (dropped: readonly Dropped[]): Promise<void> => {
    // A folder may contain other files too.
    const archives = dropped.filter(({ path }) => !path.includes("/") || path.endsWith(".dikast-archive"));
    if (archives.length === 0) return setError(dropped.length === 0 ? "" : text.noArchives);
    await combine([...(combined?.files ?? []), ...archives.map(({ file }) => file)], combined?.best ?? null);
  };
  return (
    <details class={kind}>
      <summary>{text.combine}</summary>
      <div class="setup-form setup-combine">
        <DropZone
          title={text.drop}
          more={text.dropMore}
          choose={text.choose}
          sent={sent}
          onFiles={(dropped) => void dropped.then(add)}
        />
        <ErrorMessage text={error} />
        {combined !== null && (
          <>
            <div class="setup-buttons">
              <button type="button" class="button primary" onClick={() => saveSpreadsheet(combined.sheet, "xlsx")}>
                <Icon name="download" />
                {text.xlsx}
              </button>
              <button type="button" class="button plain" onClick={() => saveSpreadsheet(combined.sheet, "csv")}>
                {text.csv}
              </button>
              <button type="button" class="button plain" onClick={() => setCombined(null)}>
                {text.clear}
              </button>
            </div>
            <label class="setup-buttons">
              {text.best}
              <select
                class="input compact"
                value={String(combined.best ?? "")}
                onChange={(event) => void combine(combined.files, Number(event.currentTarget.value) || null)}
              >
                <option value="">{text.all}</option>
                {combined.files.slice(1).map((_, at) => (
                  <option key={at} value={String(at + 1)}>
                    {text.bestOf(at + 1)}
                  </option>
                ))}
              </select>
            </label>
            <SheetTable sheet={combined.sheet} />
          </>
        )}
      </div>
    </details>
  );
}

function SheetTable({ sheet }: { readonly sheet: Spreadsheet }) {
  const text = nextTexts();
  const [head = [], ...rows] = sheet.rows;
  return (
    <>
      {sheet.warnings.length > 0 && <p class="message tone-slow">{text.warning(sheet.warnings.join("; "))}</p>}
      <div class="table-scroll" tabIndex={0} role="group" aria-label={text.combine}>
        <table class="table">
          <thead>
            <tr>
              {head.map((name, at) => (
                <th key={at} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.slice(0, ROWS_SHOWN_MAX).map((row, y) => (
              <tr key={y}>
                {row.map((cell, x) => (
                  <td key={x}>
                    <bdi>{cell}</bdi>
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {rows.length > ROWS_SHOWN_MAX && <p class="muted small">{text.cut(ROWS_SHOWN_MAX, rows.length)}</p>}
    </>
  );
}

/** Chooses roster files, and previews their columns and teams before they are imported. */
import { type Signal, useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { decodeText } from "../../../protocol/model/text.ts";
import type { ClassImport, RosterPreview } from "../../../src/api/operations/index.ts";
import {
  ROSTER_COLUMNS,
  ROSTER_ENCODINGS,
  ROSTER_FILE_BYTES_MAX,
  type RosterColumn,
  SHOWN_FIELDS,
  shownCellOf,
} from "../../../src/classroom/rules/roster/index.ts";
import type { RequestOf } from "../../node.ts";
import { toast } from "../../parts/announce.tsx";
import { Dialog } from "../../parts/dialog.tsx";
import { Icon } from "../../parts/icon.tsx";
import { Table } from "../../parts/table.tsx";
import { dashboardTexts } from "../../texts/en/organizer/dashboard.ts";
import { t } from "../../texts/index.ts";
import { ActionButton } from "../action-button.tsx";
import { base64Of } from "../setup/upload.ts";
import { Questions } from "./questions.tsx";
import { rosterTexts } from "../../texts/en/organizer/roster.ts";
import { peopleTexts } from "../../texts/en/organizer/people.ts";
import { Differences } from "../classes/differences.tsx";
import { disclosureText } from "./disclosure.ts";
import { messageOf } from "../../error-text.ts";
import { ErrorMessage, Notes } from "../parts.tsx";
import { Placeholder } from "../../parts/lazy.tsx";

export type Upload = RequestOf<"roster-preview">;
type Corrections = Omit<Upload, "files">;

interface ImportProps {
  /** The dialog is open while this has files. */
  readonly files: Signal<readonly File[]>;
  readonly label: string;
  readonly isPrimary?: boolean;
  readonly preview: (upload: Upload) => Promise<RosterPreview>;
  readonly onImport: (upload: Upload) => Promise<unknown>;
}

export function ImportButton(props: ImportProps) {
  const { files, label, isPrimary = false } = props;
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <button type="button" class={isPrimary ? "button primary" : "button"} onClick={() => input.current?.click()}>
        <Icon name="file" />
        {label}
      </button>
      <input
        ref={input}
        type="file"
        multiple
        hidden
        aria-label={label}
        onChange={(event) => {
          files.value = Array.from(event.currentTarget.files ?? []);
          event.currentTarget.value = "";
        }}
      />
      {files.value.length > 0 && <ImportDialog {...props} />}
    </>
  );
}

async function uploadOf(files: readonly File[], corrections: Corrections): Promise<Upload> {
  if (files.reduce((sum, { size }) => sum + size, 0) > ROSTER_FILE_BYTES_MAX) throw new Error(rosterTexts().tooLarge);
  const read = files.map(async (file) => ({
    name: file.name,
    bytes: base64Of(new Uint8Array(await file.arrayBuffer())),
  }));
  return { ...corrections, files: await Promise.all(read) };
}

async function isInCodePage(file: File): Promise<boolean> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  return !bytes.includes(0) && decodeText(bytes).type === "refused";
}

function ImportDialog({ files, preview, onImport }: ImportProps) {
  const text = rosterTexts();
  const corrections = useSignal<Corrections>({});
  const shown = useSignal<{ readonly upload: Upload; readonly preview: RosterPreview } | null>(null);
  const fault = useSignal("");
  const isStale = useSignal(true);
  const hasCodePage = useSignal(false);
  useEffect(() => {
    let isCurrent = true;
    const load = async (): Promise<void> => {
      const upload = await uploadOf(files.value, corrections.value);
      hasCodePage.value = (await Promise.all(files.value.map(isInCodePage))).includes(true);
      const result = await preview(upload);
      if (isCurrent) [shown.value, fault.value, isStale.value] = [{ upload, preview: result }, "", false];
    };
    isStale.value = true;
    load().catch((error: unknown) => void (isCurrent && (fault.value = messageOf(error))));
    return () => void (isCurrent = false);
  }, [files.value, corrections.value]);
  const close = (): void => void (files.value = []);
  const { upload, preview: result } = shown.value ?? {};
  const count = result === undefined ? 0 : result.added + result.updated;
  return (
    <Dialog title={text.importTitle(files.value.map(({ name }) => name).join(", "))} onClose={close} isWide>
      {result !== undefined && <Layout preview={result} corrections={corrections} />}
      <Questions
        questions={result?.questions ?? []}
        answers={corrections.value.answers ?? {}}
        onAnswers={(answers) => (corrections.value = { ...corrections.value, answers })}
      />
      <ErrorMessage text={fault.value} />
      {result === undefined && fault.value !== "" && hasCodePage.value && (
        <Option
          label={text.encoding}
          value={corrections.value.encoding ?? ""}
          values={ROSTER_ENCODINGS}
          onChoose={(encoding) => (corrections.value = { encoding })}
        />
      )}
      {fault.value === "" && (result === undefined ? <Placeholder /> : <Result preview={result} />)}
      <div class="dialog-actions roster-confirm">
        <button type="button" class="button" onClick={close}>
          {t().common.cancel}
        </button>
        {result !== undefined && upload !== undefined && count > 0 && fault.value === "" && (
          <ActionButton
            class="primary"
            disabled={isStale.value || result.questions.some(({ answer }) => answer === null)}
            onAction={async () => {
              await onImport(upload);
              close();
              toast(isOfClass(result) ? peopleTexts().imported : text.imported(count), { tone: "good" });
            }}
          >
            {confirmationOf(result)}
          </ActionButton>
        )}
      </div>
    </Dialog>
  );
}

function isOfClass(preview: RosterPreview): preview is ClassImport {
  return "changes" in preview;
}

function confirmationOf(preview: RosterPreview): string {
  const { added, updated } = preview;
  if (!isOfClass(preview)) return rosterTexts().confirm(added, updated);
  const onlyAdds = preview.class.isNew || (updated === 0 && preview.changes.length === added);
  return onlyAdds ? peopleTexts().addPeople(added + updated) : peopleTexts().update;
}

interface LayoutProps {
  readonly preview: RosterPreview;
  readonly corrections: Signal<Corrections>;
}

/** How the file was read, with controls to correct it. */
function Layout({ preview, corrections }: LayoutProps) {
  const { table, encoding } = preview;
  const text = rosterTexts();
  // Another reading of the file has other rows, so the answers are dropped.
  const correct = (change: Corrections): void =>
    void (corrections.value = { ...corrections.value, ...change, answers: {} });
  const columnSelect = (column: RosterColumn, index: number) => (
    <>
      <select
        class="input compact"
        aria-label={table?.headings?.[index] || text.column(index + 1)}
        value={column}
        onChange={(event) =>
          correct({ columns: table?.columns.with(index, event.currentTarget.value as RosterColumn) ?? [] })
        }
      >
        {ROSTER_COLUMNS.map((each) => (
          <option key={each} value={each}>
            {each === "ignore" && isOfClass(preview) ? peopleTexts().otherColumn : text.columns[each]}
          </option>
        ))}
      </select>
      <span>{table?.headings?.[index] || text.column(index + 1)}</span>
    </>
  );
  return (
    <>
      {table !== null && (
        <section class="roster-columns">
          <h3>{text.columnsTitle}</h3>
          <Table
            caption={text.columnsTitle}
            columns={table.columns.map((column, index) => ({ label: columnSelect(column, index) }))}
          >
            {table.sample.slice(0, 3).map((cells, row) => (
              <tr key={row}>
                {cells.map((cell, index) => (
                  <td key={index} class={table.columns[index] === "ignore" ? "muted" : ""}>
                    {cell}
                  </td>
                ))}
              </tr>
            ))}
          </Table>
        </section>
      )}
      <div class="roster-options">
        {table !== null && (
          <label>
            <input
              type="checkbox"
              checked={table.headings !== null}
              onChange={(event) => correct({ hasHeader: event.currentTarget.checked })}
            />
            {text.hasHeader}
          </label>
        )}
        {table !== null && table.sheets.length > 1 && (
          // Another sheet has other columns, so earlier corrections are dropped.
          <Option
            label={text.sheet}
            value={table.sheet}
            values={table.sheets}
            onChoose={(sheet) => (corrections.value = { sheet })}
          />
        )}
        {encoding !== null && (
          <Option
            label={text.encoding}
            value={encoding}
            values={ROSTER_ENCODINGS}
            onChoose={(each) => correct({ encoding: each })}
          />
        )}
      </div>
    </>
  );
}

interface OptionProps<Value extends string> {
  readonly label: string;
  readonly value: string;
  readonly values: readonly Value[];
  readonly onChoose: (value: Value) => void;
}

function Option<Value extends string>({ label, value, values, onChoose }: OptionProps<Value>) {
  return (
    <label>
      {label}
      <select class="input compact" value={value} onChange={(event) => onChoose(event.currentTarget.value as Value)}>
        {value === "" && <option disabled value="" />}
        {values.map((each) => (
          <option key={each}>{each}</option>
        ))}
      </select>
    </label>
  );
}

function Result({ preview }: { readonly preview: RosterPreview }) {
  const { rows, notes, added, updated } = preview;
  const text = rosterTexts();
  if (rows.length === 0) return <p class="message tone-slow">{text.noNames}</p>;
  if (isOfClass(preview)) return <Differences preview={preview} />;
  const fields = SHOWN_FIELDS.filter((field) => rows.some((row) => shownCellOf(row, field) !== ""));
  return (
    <section class="roster-result">
      <Notes notes={notes} />
      <p>{disclosureText(preview.disclosed)}</p>
      <h3>
        {text.result}: {text.teams(added + updated)}
      </h3>
      <Table
        caption={text.result}
        columns={(["name", "username", "password", ...fields] as const).map((field) => ({ label: text[field] }))}
      >
        {rows.map((row) => (
          <tr key={row.name}>
            <td>{row.name}</td>
            <td>{row.username}</td>
            <td>{row.password || <span class="muted">{updated === 0 ? text.generated : text.unchanged}</span>}</td>
            {fields.map((field) => (
              <td key={field}>{row[field] === true ? "✓" : shownCellOf(row, field)}</td>
            ))}
          </tr>
        ))}
      </Table>
      {rows.length < added + updated && <p class="muted">{dashboardTexts().more(added + updated - rows.length)}</p>}
    </section>
  );
}

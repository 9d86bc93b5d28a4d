/** The drop zone for problem packages. */
import { useSignal } from "@preact/signals";
import Mutex from "p-mutex";
import { useEffect, useMemo } from "preact/hooks";
import type { ImportPreview, Taken } from "../../../src/api/operations/index.ts";
import { Dialog } from "../../parts/dialog.tsx";
import { DropZone } from "./drop-zone.tsx";
import { openNew } from "./editor/form.ts";
import { ImportDialog } from "./import-dialog.tsx";
import { attempt, awaitsConfirmation } from "./state.ts";
import { editorTexts } from "../../texts/en/organizer/editor.ts";
import { setupTexts } from "../../texts/en/organizer/setup.ts";
import { type Dropped, taken, upload } from "./upload.ts";
import { takeRosterFiles } from "../roster/setup-card.tsx";
import { ErrorMessage } from "../parts.tsx";

interface Present {
  readonly upload: string;
  readonly names: readonly string[];
  readonly preview: ImportPreview | undefined;
}

export function Drop() {
  const text = setupTexts().problems;
  /** Upload progress from 0 to 1, or null when idle. */
  const sent = useSignal<number | null>(null);
  const result = useSignal<Pick<Taken, "added" | "remarks"> | null>(null);
  const present = useSignal<Present | null>(null);
  const fault = useSignal("");
  const uploadLock = useMemo(() => new Mutex(), []);
  useEffect(() => present.subscribe((shown) => (awaitsConfirmation.value = shown !== null)), [present]);

  const show = async (id: string, replaces: boolean): Promise<void> => {
    present.value = null;
    const reply = await taken(id, replaces, !replaces);
    const { preview } = reply;
    if (reply.present.length > 0 || preview !== undefined)
      present.value = { upload: id, names: reply.present, preview };
    else result.value = reply;
  };
  /** Uploads run one at a time. */
  const take = (work: () => Promise<void>): void => {
    const inTurn = async (): Promise<void> => {
      [sent.value, fault.value, result.value] = [0, "", null];
      await work().finally(() => (sent.value = null));
    };
    void attempt(async () => await uploadLock.withLock(inTurn)).then((refused) => (fault.value ||= refused ?? ""));
  };
  const takeFiles = (dropped: Promise<readonly Dropped[]>): void =>
    take(async () => {
      const all = takeRosterFiles(await dropped);
      if (all.length > 0) await show(await upload(all, (part) => (sent.value = part)), false);
    });

  return (
    <>
      <DropZone title={text.drop} more={text.dropMore} choose={text.files} sent={sent.value} onFiles={takeFiles}>
        <button type="button" class="button" onClick={openNew}>
          {editorTexts().write}
        </button>
      </DropZone>
      <ErrorMessage text={fault.value} />
      {result.value !== null && (
        <div class="setup-checks" role="status">
          <span class="setup-state tone-good">{text.added(result.value.added.join(", "))}</span>
          {result.value.remarks.length > 0 && (
            <details>
              <summary>{text.remarks(result.value.remarks.length)}</summary>
              <ul class="setup-remarks">
                {result.value.remarks.map((remark) => (
                  <li key={remark}>{remark}</li>
                ))}
              </ul>
            </details>
          )}
        </div>
      )}
      {present.value !== null && (
        <Confirm
          present={present.value}
          onDone={(id) => take(async () => await show(id, true))}
          onLeave={() => (present.value = null)}
        />
      )}
    </>
  );
}

function Confirm({
  present,
  onDone,
  onLeave,
}: {
  readonly present: Present;
  readonly onDone: (upload: string) => void;
  readonly onLeave: () => void;
}) {
  const text = setupTexts().problems;
  if (present.preview !== undefined)
    return (
      <ImportDialog
        preview={present.preview}
        replaced={present.names}
        onAdd={() => onDone(present.upload)}
        onClose={onLeave}
      />
    );
  return (
    <Dialog title={text.present} onClose={onLeave}>
      <p>{text.presentMore(present.names.join(", "))}</p>
      <div class="dialog-actions">
        <button type="button" class="button primary" onClick={() => onDone(present.upload)}>
          {text.replace}
        </button>
      </div>
    </Dialog>
  );
}

/** Adds a file to a draft, or renames or removes one. */
import { useState } from "preact/hooks";
import { Dialog } from "../parts/dialog.tsx";
import { t } from "../texts/index.ts";
import { FILE_NAME, FILES_MAX } from "./files.ts";
import type { Workbench } from "./workbench.ts";

interface FileDialogProps {
  readonly bench: Workbench;
  /** Null for a new file. */
  readonly name: string | null;
  readonly onFiles: (files: FileList) => Promise<void>;
  readonly onClose: () => void;
}

export function FileDialog({ bench, name, onFiles, onClose }: FileDialogProps) {
  const words = t().editor;
  const [typed, setTyped] = useState(name ?? "");
  const names = bench.names.value.split("/");
  const fault = !FILE_NAME.test(typed)
    ? words.badName
    : typed !== name && names.includes(typed)
      ? words.takenName
      : name === null && names.length >= FILES_MAX
        ? words.tooManyFiles(FILES_MAX)
        : null;
  const done = (change: () => void) => () => {
    change();
    onClose();
  };
  return (
    <Dialog title={name === null ? words.addFile : words.renameFile(name)} onClose={onClose}>
      {name === null && (
        <label class="button">
          {words.chooseFiles}
          <input
            type="file"
            class="visually-hidden"
            multiple
            onChange={(event) => {
              const { files } = event.currentTarget;
              if (files !== null) void onFiles(files).then(onClose);
            }}
          />
        </label>
      )}
      <form
        class="dialog-form"
        onSubmit={(event) => {
          event.preventDefault();
          if (fault !== null) return;
          if (name === null) bench.add(typed);
          else bench.rename(name, typed);
          onClose();
        }}
      >
        <label class="field">
          {name === null ? words.newFile : words.fileName}
          <input
            class="input"
            value={typed}
            placeholder="helper.h"
            autocomplete="off"
            spellcheck={false}
            onInput={(event) => setTyped(event.currentTarget.value)}
          />
        </label>
        <p class="small muted" aria-live="polite">
          {typed === "" || typed === name ? "" : fault}
        </p>
        <div class="dialog-actions">
          {name !== null && (
            <>
              {names.length > 1 && (
                <button type="button" class="button" onClick={done(() => bench.remove(name))}>
                  {words.remove}
                </button>
              )}
              {names[0] !== name && (
                <button type="button" class="button" onClick={done(() => bench.makeMain(name))}>
                  {words.makeMain}
                </button>
              )}
              <button type="button" class="button" onClick={done(() => bench.reset())}>
                {words.reset}
              </button>
            </>
          )}
          <button type="submit" class="button primary" disabled={fault !== null}>
            {name === null ? words.newFile : words.rename}
          </button>
        </div>
      </form>
    </Dialog>
  );
}

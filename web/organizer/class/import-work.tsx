/** The button that imports pupils' saved work. */
import { useRef } from "preact/hooks";
import { WORK_FILE_CHARACTERS_MAX } from "../../../protocol/model/work-file.ts";
import { call } from "../../node.ts";
import { toast } from "../../parts/announce.tsx";
import { rescueTexts } from "../../texts/en/organizer/rescue.ts";

/** Takes the files that pupils' pages have saved. A pupil can also be cut off while the host runs. */
export function ImportWork({ class: kind = "" }: { readonly class?: string }) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <button type="button" class={`button ${kind}`} onClick={() => input.current?.click()}>
        {rescueTexts().importWork}
      </button>
      <input ref={input} type="file" multiple hidden onChange={(event) => void importChosen(event.currentTarget)} />
    </>
  );
}

async function importChosen(input: HTMLInputElement): Promise<void> {
  for (const file of input.files ?? []) await importFile(file);
  input.value = "";
}

async function importFile(file: File): Promise<void> {
  const words = rescueTexts();
  const fail = (reason: string): void => toast(words.notImported(file.name, reason), { tone: "bad" });
  if (file.size > WORK_FILE_CHARACTERS_MAX) return fail(words.tooLarge);
  try {
    const { names, submissions, drafts, refusals } = await call("import-work", { file: await file.text() });
    toast(words.imported(names.join(", ") || file.name, submissions, drafts), { tone: "good" });
    for (const reason of refusals) fail(reason);
  } catch (error) {
    fail((error as Error).message);
  }
}

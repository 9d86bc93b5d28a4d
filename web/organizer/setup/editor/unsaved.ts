/** Keeps a half-written problem in the browser, with its dropped files, so that it survives a reload. */
import { useEffect } from "preact/hooks";
import { LargeStorage } from "../../../sandbox/storage.ts";
import { UNSAVED_PROBLEMS } from "../../../state/settings.ts";
import { type Form, form, OPTIONAL_PARTS, withNewKey } from "./form.ts";

/** A form can hold many megabytes of tests, so it is not written at every keystroke. */
const SAVE_DELAY_MS = 300;

const storage = new LargeStorage(UNSAVED_PROBLEMS);

/** The draft's folder or the contest's id to which the open form belongs. */
let owner: string | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;

/** Opens the editor again if this draft or contest has a problem that was neither saved nor discarded. */
export function useUnsavedProblem(of: string | undefined): void {
  useEffect(() => {
    if (of === undefined || of === owner) return;
    if (timer !== undefined) keep();
    if (owner !== undefined) form.value = null;
    owner = of;
    void storage.get<Form>(of).then((kept) => {
      if (kept === undefined || owner !== of || form.peek() !== null) return;
      const restored = { ...OPTIONAL_PARTS, ...kept };
      form.value = { ...restored, tests: kept.tests.map(withNewKey), solutions: restored.solutions.map(withNewKey) };
    });
  }, [of]);
}

export function keepSoon(): void {
  timer ??= setTimeout(keep, SAVE_DELAY_MS);
}

function keep(): void {
  clearTimeout(timer);
  timer = undefined;
  if (owner !== undefined && form.peek()?.isChanged === true) void storage.put(owner, form.peek());
}

export function isKept(): boolean {
  return owner !== undefined && timer === undefined && storage.isSaved(owner);
}

export function forgetUnsaved(): void {
  if (owner !== undefined) void storage.delete(owner);
}

/** What the draft's picker and a club's bank share. */
import { useRef } from "preact/hooks";
import type { LibraryRow } from "../../../src/api/views/index.ts";
import { libraryTexts } from "../../texts/en/organizer/library.ts";

/** Keeps the last reply on the screen while the next search is under way. */
export function useLatest<T>(value: T | null): T | null {
  const latest = useRef(value);
  latest.current = value ?? latest.current;
  return latest.current;
}

export function usesText({ uses, useCount }: LibraryRow): string {
  const text = libraryTexts();
  const names = uses.map(({ type, name }) => (type === "held" ? name : text.uses[type](name)));
  return [...names, ...(useCount > uses.length ? [text.moreUses(useCount - uses.length)] : [])].join(", ");
}

/** The link to a problem's solutions once the organizer has published them, in a contest that is not an archive. */
import { resource } from "../resource.ts";
import { practiceTexts } from "../texts/en/practice.ts";
import { useEffect } from "preact/hooks";

export const solutionsState = resource("solutions-state", {});

export function SolutionsLink({ label }: { readonly label: string }) {
  // A node learns that they were published later only by asking, so an earlier "not yet" is read again.
  useEffect(
    () => void (solutionsState.isKnown && solutionsState.value?.state !== "open" && solutionsState.reload()),
    [],
  );
  if (solutionsState.value?.state !== "open") return null;
  return (
    <a class="button compact solutions-link" href={`/practice/${encodeURIComponent(label)}`}>
      {practiceTexts().solutions}
      <span class="visually-hidden"> {label}</span>
    </a>
  );
}

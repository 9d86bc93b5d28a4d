/** Says whether the organizer's machine was away, whether the results were revised, and who has checked them. */
import { useEffect } from "preact/hooks";
import { poll } from "../../system/clock/index.ts";
import { calendarTime } from "../parts/time.tsx";
import { resource } from "../resource.ts";
import { status } from "../state/contest.ts";
import { boardTexts } from "../texts/en/board.ts";
import { Majority } from "./majority.tsx";

const reply = resource("result-notes", {});
/** Thousands of pages may show the notes, and they change slowly. */
const RELOAD_MS = 60_000;

/** Most contests have no notes, and their pages ask for none until the end. */
export function ResultNotes() {
  return status.value?.mayHaveNotes === true || status.value?.phase === "ended" ? <Notes /> : null;
}

function Notes() {
  const words = boardTexts();
  useEffect(() => {
    if (reply.isKnown) void reply.reload();
    return poll(() => void reply.reload(), RELOAD_MS);
  }, []);
  const notes = reply.value?.notes;
  if (notes == null) return null;
  const revisions = notes.finalizations.slice(1).map(({ at }) => calendarTime(at));
  return (
    <>
      <Majority counts={reply.value?.majority} />
      {revisions.length > 0 && <p class="muted small results-age">{words.revised(revisions.join("; "))}</p>}
      {notes.leftOpen !== undefined && <p class="muted small results-age">{words.leftOpen(notes.leftOpen)}</p>}
      {notes.councilTimed > 0 && (
        <p class="muted small results-age">{notes.wasAsleep === true ? words.wasAsleep : words.wasOutOfReach}</p>
      )}
    </>
  );
}

/** Once someone has used a problem's editor in this browser, other devices' drafts of it are only offered. */
import { read, stored } from "../state/settings.ts";
import {
  draftOf,
  heldBack,
  keepVersion,
  problemOfKey,
  storedDraftOf,
  touchedProblems,
  type Version,
} from "./drafts.ts";
import { isSame } from "./files.ts";
import type { Workbench } from "./workbench.ts";

/** Each device has one draft for each problem and language, so older answers no longer matter. */
const ANSWERS_MAX = 200;

const answered = stored<readonly string[]>("answered-offers", [], Array.isArray);

/** Whether this key is a draft or the chosen language of a problem that was worked on here. */
export function isInUse(key: string): boolean {
  const problem = problemOfKey(key);
  return problem !== undefined && (touchedProblems.has(problem) || read(`dikast/touched/${problem}`) !== null);
}

/** Newest first. */
export function offersFor(bench: Workbench): readonly Version[] {
  const offers = heldBack.value.flatMap(([key, text]) => {
    const draft = problemOfKey(key) === `${bench.contest}/${bench.problem}` ? storedDraftOf(key, text) : undefined;
    if (draft === undefined || draft.isUntouched === true) return [];
    const { at, files, id } = draft;
    const offer = { at, files, language: id.language };
    return answered.value.includes(nameOf(bench, offer)) || isSame(files, draftOf(id, [])) ? [] : [offer];
  });
  return offers.toSorted((a, b) => b.at - a.at);
}

/** Loads `chosen`, if any. What is not in the editor afterwards is among the earlier versions. */
export function answerOffers(bench: Workbench, chosen?: Version): void {
  const { contest, problem } = bench;
  const offers = offersFor(bench);
  answered.value = [...answered.peek(), ...offers.map((offer) => nameOf(bench, offer))].slice(-ANSWERS_MAX);
  for (const { language, files } of offers.toReversed())
    if (!isSame(files, chosen?.files ?? [])) keepVersion({ contest, problem, language }, files);
  if (chosen !== undefined) bench.openVersion(chosen);
}

/** A draft that this browser has loaded is not offered after it was continued here. */
export function noteLoaded(key: string): void {
  const draft = storedDraftOf(key, read(key) ?? "");
  if (draft === undefined) return;
  answered.value = [...answered.peek(), nameOf(draft.id, { ...draft, ...draft.id })].slice(-ANSWERS_MAX);
}

function nameOf({ problem }: { readonly problem: string }, { language, at }: Version): string {
  return `${problem}/${language}/${at}`;
}

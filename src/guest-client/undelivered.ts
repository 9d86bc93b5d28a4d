/** The work of one guest that exists only in this browser. */
import type { WorkFile } from "../../protocol/model/work-file.ts";
import { DRAFTS, recordIn } from "./drafts.ts";
import type { GuestMemory } from "./memory.ts";
import { timeOf } from "./outbox.ts";
import { draftsIn } from "./sending-drafts.ts";

/** Preferences and the like are stored as drafts too, but no one would miss them. */
const PROGRAMS = ["dikast/draft/", "dikast/collected/"];

/** It needs no key, so it also works after signing out. */
export function undeliveredWork(memory: GuestMemory, contest: string, guest: string): WorkFile {
  const submissions = memory
    .unloggedIn(contest)
    .filter(({ view }) => view?.submitter === guest && view.refusal === null)
    .toSorted((a, b) => timeOf(a) - timeOf(b))
    .map(({ message }) => message);
  const drafts = PROGRAMS.flatMap((kind) =>
    draftsIn(memory, `${DRAFTS}${contest}/${guest}/${kind}`, "waiting"),
  ).flatMap((place) => recordIn(memory, place)?.signed ?? []);
  return { type: "dikast-work", contest, device: memory.device(), submissions, drafts };
}

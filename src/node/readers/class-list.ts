/**
 * An exam with a class list (the logins that its organizer has made) may be read only by those on the list, even if its
 * `registration` is `open`.
 */
import type { ParticipantState } from "../../../sessions/index.ts";

interface ExamNode {
  readonly state: Pick<ParticipantState, "manifest">;
  readonly organizing: { readonly isOrganizer: boolean; readonly logins: { readonly areListed: boolean } };
}

/** Only the organizer's machines have the list. Other nodes assume that there is one, and ask them about a peer. */
export function isForClassListOnly({ state: { manifest }, organizing }: ExamNode): boolean {
  if (manifest?.registration.exam !== true || manifest.registration.policy !== "open") return false;
  return !organizing.isOrganizer || organizing.logins.areListed;
}

/** Lets the teacher tell a laptop that was closed from one that lost its network while a pupil was working. */
import type { Drafts, Guest } from "../../src/guest-client/index.ts";
import { GUEST_CONTEST } from "../base.ts";
import { isListeningTab } from "../events.ts";
import { isClass } from "../state/classroom.ts";
import { hasUnsubmittedWork } from "./reminders.ts";

/** A closing lid hides the page, and the machine sleeps soon after. A page that runs on is only in the background. */
const FALLING_ASLEEP_MS = 30_000;

/** `send` delivers the drafts that are waiting. */
export function reportLid(guest: Guest, drafts: Drafts, send: () => Promise<void>): void {
  let hiddenAt = Number.NEGATIVE_INFINITY;
  guest.pageReport = () => {
    if (!isClass.peek()) return {};
    const maySleep = document.hidden && Date.now() - hiddenAt < FALLING_ASLEEP_MS;
    return { isLeaving: maySleep && !drafts.isWaiting(), hasEdits: hasUnsubmittedWork(GUEST_CONTEST ?? "") };
  };
  async function onVisibilityChange(): Promise<void> {
    if (document.hidden) {
      hiddenAt = Date.now();
      await send();
    }
    if (isClass.peek() && isListeningTab()) guest.report();
  }
  document.addEventListener("visibilitychange", () => void onVisibilityChange());
}

/** Work that exists only in this browser: the page says so, asks before it closes, and can save the work as a file. */
import { type Guest, undeliveredWork } from "../../src/guest-client/index.ts";
import { GUEST_CONTEST } from "../base.ts";
import { connection } from "../events.ts";
import { toast } from "../parts/announce.tsx";
import { saveFile } from "../parts/save-file.ts";
import { now } from "../state/time.ts";
import { deliveryTexts } from "../texts/en/delivery.ts";
import { memory } from "./contests.ts";
import { areDraftsOverdue } from "./drafts.ts";
import { isMovingAway } from "./failover.ts";
import { askBeforeClosing, CAN_ASK_BEFORE_CLOSING } from "../before-closing.ts";

/** A submission has its receipt long before this. Where closing brings no question, the banner cannot wait. */
const DELIVERY_MS = CAN_ASK_BEFORE_CLOSING ? 3_000 : 0;

export function isHostLost(guest: Guest): boolean {
  return guest.status.value.host === null || connection.value === "lost";
}

/** Call once the guest has a name. It keeps working after they sign out, because this page still delivers. */
export function guardUndelivered(guest: Guest): void {
  const { id } = guest;
  // Another tab may see the receipt first, and this one then has nothing left to drop.
  addEventListener("storage", ({ key }) => void (key?.includes("/unlogged") !== false && guest.rereadUnsent()));
  askBeforeClosing(() => {
    if (isMovingAway()) return false;
    const { submissions, drafts } = undeliveredWork(memory, GUEST_CONTEST ?? "", id);
    // While the host answers, a closing page sends its last edits on the way out.
    return submissions.length > 0 || (drafts.length > 0 && (isHostLost(guest) || areDraftsOverdue()));
  });
}

function workOf({ id }: Guest): ReturnType<typeof undeliveredWork> {
  return undeliveredWork(memory, GUEST_CONTEST ?? "", id);
}

export function isWorkAtRisk(guest: Guest): boolean {
  // Drafts are not signals, so they are read again at each tick of the clock.
  const dueAt = now.value - DELIVERY_MS;
  const isLost = isHostLost(guest);
  const hasSubmission = guest.unsent.value.some(
    ({ refusal, sentAt }) => refusal === null && (isLost || (sentAt ?? 0) < dueAt),
  );
  const areDraftsAtRisk = isLost || (!CAN_ASK_BEFORE_CLOSING && areDraftsOverdue());
  return hasSubmission || (areDraftsAtRisk && workOf(guest).drafts.length > 0);
}

export function SaveWork({ guest }: { readonly guest: Guest }) {
  const words = deliveryTexts();
  const save = (): void => {
    const name = (guest.name.peek() ?? "").replaceAll(/[^\p{L}\p{N}]+/gu, "-");
    saveFile(`dikast-work-${name}.json`, JSON.stringify(workOf(guest)));
    toast(words.saved, { tone: "slow" });
  };
  return (
    <button type="button" class="button compact" onClick={save}>
      {words.save}
    </button>
  );
}

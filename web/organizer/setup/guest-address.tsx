/** The guests' address, and the warning that it is no longer the one that was handed out. */
import { classTexts } from "../../texts/en/organizer/classroom.ts";
import { PrintCards } from "../roster/cards.tsx";
import { guests, handedOut, handOut, link } from "./handed-out.ts";
import { usePolled } from "../../parts/polled.ts";

export { guests };

/** Guests and this machine's addresses change without an event. */
export function useGuests(): void {
  usePolled(guests);
}

export function AddressWarning() {
  const words = classTexts();
  const shown = link.value?.link;
  const addresses = [
    ...(shown?.state === "ready" && shown.route === "standby" ? [shown.address] : []),
    ...(guests.value?.addresses ?? []),
  ];
  const origins = addresses.map((each) => new URL(each).origin);
  const [now] = origins;
  const before = handedOut();
  // With a public address, the private ones no longer reach everyone.
  const working = guests.value?.publicAddress == null ? origins : [now];
  if (shown?.state === "testing") return null;
  if (now === undefined || before === undefined || working.includes(before)) return null;
  return (
    <p class="message tone-bad" role="alert">
      <span>{words.moved(before, now)}</span>
      <PrintCards class="compact" />
      <button type="button" class="button compact" onClick={() => handOut(now)}>
        {words.movedDone}
      </button>
    </p>
  );
}

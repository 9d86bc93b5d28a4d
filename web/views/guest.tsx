/** The entry point for guests. It runs before the first render. */
import { effect } from "@preact/signals";
import { takeToken } from "../guest-views/sign-in.tsx";
import { askForKey } from "../guest-views/key.tsx";
import { followHost, movedFrom, importMigratedStorage } from "../guest-views/failover.ts";
import { startEvents } from "../events.ts";
import { openGuest } from "../guest-client/index.ts";
import { useTransport } from "../node.ts";
import { toast } from "../parts/announce.tsx";
import { guest } from "../state/guest.ts";
import { t } from "../texts/index.ts";

export { HostBanner } from "../guest-views/banner.tsx";
export { SignIn } from "../guest-views/sign-in.tsx";
export { GuestKey } from "../guest-views/key.tsx";

export async function becomeGuest(): Promise<void> {
  await askForKey();
  await importMigratedStorage();
  takeToken();
  const self = await openGuest({ address: location.origin, storage: localStorage });
  useTransport(self);
  guest.value = self;
  followHost();
  // A host sends events only to registered guests.
  let isListening = false;
  effect(() => {
    if (self.name.value === null || isListening) return;
    isListening = true;
    startEvents();
  });
  if (movedFrom.peek() !== null)
    setTimeout(() => toast(t().guest.moved(movedFrom.peek() ?? ""), { tone: "good" }), 500);
}

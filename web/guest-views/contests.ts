/** A guest's contests at this address. Submissions that wait in one are delivered while the guest looks at another. */
import { type Guest, GuestMemory, type GuestOptions, openGuest } from "../../src/guest-client/index.ts";
import { GUEST_CONTEST, PROXY_BASE, scoped } from "../base.ts";

const RETRY_MS = 10_000;

const storage: GuestOptions["storage"] = {
  getItem: (name) => localStorage.getItem(scoped(name)),
  setItem: (name, text) => localStorage.setItem(scoped(name), text),
  removeItem: (name) => localStorage.removeItem(scoped(name)),
};

export const memory = new GuestMemory(storage);

export async function guestIn(contest: string | undefined): Promise<Guest> {
  return await openGuest({
    address: location.origin + PROXY_BASE,
    contest,
    storage,
    checks: contest === GUEST_CONTEST,
    isPaged: true,
  });
}

/** Call once at startup. */
export function deliverWaiting(): void {
  for (const contest of memory.contests())
    if (contest !== GUEST_CONTEST && memory.waitingIn(contest) > 0) void deliver(contest);
}

async function deliver(contest: string): Promise<void> {
  const guest = await guestIn(contest);
  while (guest.unsent.peek().some(({ refusal }) => refusal === null)) {
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    // Connecting sends what waits, and the list shows what has arrived.
    await guest.ask("submissions", {}, () => {}).catch(() => undefined);
  }
}

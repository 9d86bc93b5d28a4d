/**
 * A guest's side: the key lives in this browser, which signs what the guest says and checks what the host tells.
 *
 * ```ts
 * const guest = await openGuest({ address: location.origin, storage: localStorage });
 * useTransport(guest);               // the views ask and listen as on a node's own page
 * if (guest.name.value === null) await guest.register("Ada", token);
 * ```
 */
export { type Checked, type Guest, type GuestOptions, type HostStatus, openGuest } from "./guest.ts";

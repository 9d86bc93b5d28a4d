/** Who has opened a host's page without an installation; null on a node's own page. Its library is loaded by the guests' entry only. */
import { signal } from "@preact/signals";
import type { GuestHost } from "../../src/api/operations/guests.ts";
import type { Guest } from "../guest-client/index.ts";

export const guest = signal<Guest | null>(null);

/** A sage has no name on the board: its address then. */
export function nameOfHost({ name, addresses: [address = ""] }: Pick<GuestHost, "name" | "addresses">): string {
  return name === "" ? address.replace(/^https?:\/\//, "") : name;
}

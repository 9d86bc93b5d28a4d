import type { Instant, Manifest } from "../../../protocol/model/index.ts";

export interface VirtualParticipation {
  /** The user's name on the scoreboard. */
  readonly name: string;
  readonly startsAt: Instant;
  /** When the user ended it early. Null if it runs, or ran, for the whole duration. */
  readonly endedAt: Instant | null;
}

/** A manifest without the keys and addresses of machines. */
export type PublicManifest = Omit<Manifest, "organizer" | "sages" | "registration" | "beacon" | "nonce">;

import type { Instant } from "../../model/index.ts";

export interface VirtualParticipation {
  /** The user's name on the scoreboard. */
  readonly name: string;
  readonly startsAt: Instant;
  /** When the user ended it early. Null if it runs, or ran, for the whole duration. */
  readonly endedAt: Instant | null;
}

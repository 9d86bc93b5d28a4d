/** Whom a closed contest holds data of, so that erasing a person neither opens nor reads the contests that lack her. */
import * as v from "valibot";
import { stateFile } from "../../../system/files/index.ts";
import type { KnownContest } from "../../node/config/index.ts";

const schema = v.object({
  /** The ids of its people and teams, with spaces between them. */
  ids: v.string(),
  /** Whether a team belongs to no person. Only the grades have its name. */
  hasStrangers: v.boolean(),
  hasComments: v.boolean(),
});
export type Mentions = v.InferOutput<typeof schema>;

/** It is written when the contest closes, and removed while it is open. */
export const MENTIONS_FILE = stateFile("mentions.json", schema, { hasSpare: false });

/** Undefined if only the contest itself can tell: it is open, has crashed, or was last closed by 0.11.0 or earlier. */
export function mentionsIn({ directory, isRunning }: KnownContest): Mentions | undefined {
  return isRunning ? undefined : MENTIONS_FILE.read(directory);
}

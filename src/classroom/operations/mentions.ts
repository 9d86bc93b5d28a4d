/** Whom a closed contest holds data of, so that erasing a person neither opens nor reads the contests that lack her. */
import * as v from "valibot";
import { stateFile } from "../../../system/files/index.ts";
import { hasComments, hasDrafts } from "../../api/classes/index.ts";
import type { KnownContest } from "../../node/config/index.ts";
import type { RunningNode } from "../../node/runtime/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { SavedGrades } from "../store/index.ts";

const schema = v.object({
  /** Of people and of teams, with spaces between them. */
  ids: v.string(),
  /** Whether a team belongs to no person. Only the grades have its name. */
  hasStrangers: v.boolean(),
  hasComments: v.boolean(),
});
export type Mentions = v.InferOutput<typeof schema>;

/** It is written when the contest closes, and removed while it is open. */
export const MENTIONS_FILE = stateFile("mentions.json", schema, { hasSpare: false });

export function mentionsAt(node: RunningNode, { teams }: SavedGrades): Mentions {
  const { desk } = node.organizing;
  const visitors = desk
    .section("visit")
    .all()
    .flatMap(([team, { person }]) => (hasDrafts(node.settings.dataDirectory, team as NodeId) ? [person] : []));
  const entrants = teams.flatMap(({ team, person }) => [team, person ?? team]);
  return {
    ids: [...new Set([...desk.section("person").ids(), ...entrants, ...visitors])].join(" "),
    hasStrangers: teams.some(({ person }) => person === undefined),
    hasComments: hasComments(node),
  };
}

/** Undefined if only the contest itself can tell: it is open, has crashed, or was last closed by 0.11.0 or earlier. */
export function mentionsIn({ directory, isRunning }: KnownContest): Mentions | undefined {
  return isRunning ? undefined : MENTIONS_FILE.read(directory);
}

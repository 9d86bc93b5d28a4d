/** Every way in which the sage of an older contest differs from the current one. */
import { MEMBERS_MAX_1, nameKey, withoutJoiners } from "../../protocol/model/index.ts";
import { before, type Difference, rulebooksFrom } from "../../protocol/model/legacy/differences.ts";
import { mayGoAhead } from "../member-list-agreement.ts";
import { admissionTime, nameConflict, refusalOf, refuse, registerForTeam } from "../registration.ts";
import { leadMsOf, mayLackPostponement } from "../schedule.ts";
import type { Sage } from "../state.ts";
import { onGoodbye } from "../stopped.ts";

const DIFFERENCES: readonly Difference<Sage["rulebook"]>[] = [
  before("divisions").wrap(refusalOf, (newer, s, request, node) =>
    request.unofficial === true && !s.removed.has(node)
      ? refuse("not-allowed", "in this contest only the organizers can make a team unofficial; ask them")
      : newer(s, request, node),
  ),
  before("guests").wrap(refusalOf, (newer, s, request, node) => {
    if (request.role === "guest" && !s.removed.has(node))
      return refuse(
        "not-allowed",
        "this contest was created by a version of dikast without guests; install dikast to join",
      );
    const isFull = s.admitted.size >= MEMBERS_MAX_1;
    return newer(s, request, node) ?? (isFull ? refuse("full", "the contest is full") : undefined);
  }),
  before("joiners").wrap(nameConflict, (newer, s, name, node) => joinerConflict(name) ?? newer(s, name, node)),
  // Names that only look alike are allowed.
  before("teams").replace(nameConflict, (s, name, node) => {
    const holder = s.names.get(nameKey(name)) ?? node;
    return joinerConflict(name) ?? (holder === node ? undefined : `the name ${name} is taken`);
  }),
  before("mandates").skip(registerForTeam),
  before("delayedAdmissions").replace(admissionTime, ({ now }) => now),
  before("facts").never(mayLackPostponement),
  before("departures").skip(onGoodbye),
  // Only a majority of the sages can start the contest, so there is no one else to wait for.
  before("standbys").replace(mayGoAhead, () => true),
  before("councilByLot").replace(leadMsOf, ({ manifest, timing }) =>
    Math.min(timing.revealLeadMs, manifest.sessionMs / 2),
  ),
];

export const sageRulebookOf = rulebooksFrom(DIFFERENCES);

function joinerConflict(name: string): string | undefined {
  if (name === withoutJoiners(name)) return undefined;
  return `the name ${name} has a zero-width joiner, which a contest of an earlier version cannot store`;
}

/** The handlers for the Practice tab of a club's page. */
import { logFailure } from "../../../system/errors/index.ts";
import { sourceFiles, sourceReply } from "../../api/classes/index.ts";
import type { PRACTICE_GRID_OPERATIONS } from "../../api/operations/club-practice.ts";
import type { Handlers } from "../../api/operations/router.ts";
import { contestsIn, isFinished } from "../../node/config/index.ts";
import { gridOf, hasRoundWork, memberDetails, programOf, saveRoundWork } from "../practice/index.ts";
import { classNamed, readRegistry } from "../store/index.ts";
import { type ClassHost, nameOf } from "./contests.ts";

function clubOf({ options }: ClassHost, name: string): string {
  return classNamed(readRegistry(options.root), name).id;
}

/** A round that was last opened by 0.11.0 or earlier has not saved what its teams submitted. */
async function summarizeRounds({ options: { root }, opener }: ClassHost, club: string): Promise<void> {
  const { contests } = readRegistry(root);
  for (const known of contestsIn(root))
    if (contests.get(known.contest) === club && isFinished(known.directory) && !hasRoundWork(known.directory))
      await opener.withNode(known, saveRoundWork).catch(logFailure(`read the submissions of ${nameOf(known)}`));
}

export const PRACTICE_HANDLERS: Handlers<typeof PRACTICE_GRID_OPERATIONS, { readonly host: ClassHost }> = {
  "practice-grid": async ({ host }, { class: name, ...query }) => {
    const club = clubOf(host, name);
    await summarizeRounds(host, club);
    // Work may be waiting although no round is open.
    host.practice?.coach.judge.resume();
    return { type: "practice-grid", ...(await gridOf(host.options.root, club, query)) };
  },
  "practice-member": async ({ host }, request) => ({
    type: "practice-member",
    ...(await memberDetails(host.options.root, clubOf(host, request.class), request.person, request.problem)),
  }),
  "practice-source": async ({ host }, { class: name, person, submission: id }) =>
    sourceReply(
      await programOf(
        host.options.root,
        { club: clubOf(host, name), person, id },
        async (known) => await host.opener.withNode(known, async (node) => await sourceFiles(node, id)),
      ),
    ),
};

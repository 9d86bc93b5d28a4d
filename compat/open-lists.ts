/**
 * The replies that said what is open before there was one list. That list decides what they name, so that an answered
 * item is gone from all of them. The log adds the ids and counts that their released shapes have.
 */
import { type Caveat, caveatsOf } from "../protocol/ledger/administration/caveats.ts";
import { displayNameOf, teamOf } from "../protocol/ledger/clusters/history.ts";
import { blockersAt, logOf, type ResultsReview, reviewOf } from "../sessions/index.ts";
import { nameOf } from "../src/api/handlers/machines.ts";
import type { ServiceNode } from "../src/api/handlers/node-info.ts";
import { openItemsAt, situationAt } from "../src/api/handlers/open-items/list.ts";
import { pupilsAt } from "../src/api/handlers/pupils.ts";
import { claimsAt, LISTED_MAX } from "../src/api/handlers/results-review.ts";
import type { Context } from "../src/api/live/context.ts";
import type { Handlers } from "../src/api/operations/router.ts";
import type { OPERATIONS } from "../src/api/operations/table.ts";
import type { OpenKind } from "../src/api/views/index.ts";
import { missingItems } from "../src/api/views/open/index.ts";

type OlderList = "blockers" | "caveats" | "grade-caveats" | "results-review";

const KINDS: Readonly<Record<Caveat["type"], readonly OpenKind[]>> = {
  running: ["running", "extra-time"],
  "late-facts": ["late-facts"],
  unjudged: ["unjudged"],
  "judge-errors": ["judge-errors"],
  delayed: ["claimed-times"],
  disputes: ["disputes"],
  rejudging: ["rejudgings", "new-verdicts"],
  "replaced-tests": ["replaced-tests"],
  "stale-late-work": ["replaced-tests"],
  "final-tests": ["final-tests-due", "final-tests-running", "final-test-errors", "new-verdicts"],
};

export const OLDER_LIST_HANDLERS: Handlers<Pick<typeof OPERATIONS, OlderList>, Context> = {
  blockers: async ({ node }) => {
    const items = await openItemsAt(node);
    const state = node.stateNow();
    const blockers = (state.live === null ? [] : blockersAt(state, state.live)).map((blocker) => ({
      ...blocker,
      text: items.flatMap(({ kind, text }) => (kind === blocker.type ? [text] : [])).join("; "),
    }));
    return { type: "blockers", blockers };
  },
  caveats: async ({ node, state }) => {
    const open = new Set((await openItemsAt(node)).map(({ kind }) => kind));
    const log = logOf(state);
    const logged = log === null ? [] : caveatsOf(log.ledger, state.now);
    return { type: "caveats", caveats: logged.filter(({ type }) => KINDS[type].some((kind) => open.has(kind))) };
  },
  "grade-caveats": async ({ node }) => {
    const situation = await situationAt(node);
    const hasStarted = "ledger" in situation;
    return {
      type: "grade-caveats",
      outage: hasStarted ? situation.outage : null,
      holdsFinalTests: hasStarted && missingItems(situation).some((item) => item.holdsTestsUntil !== undefined),
      outdatedMarks: hasStarted ? (situation.marks.outdated?.length ?? 0) : 0,
    };
  },
  "results-review": ({ node, state }) => {
    const { seats } = state.joining;
    const machines = [...(seats?.holders() ?? []), ...(seats?.formerHolders() ?? [])];
    return {
      type: "results-review",
      review: reviewAt(node),
      claims: claimsAt(node),
      machines: machines.map((id) => ({ node: id, name: nameOf(node, id) })),
    };
  },
};

function reviewAt(node: ServiceNode): ResultsReview | null {
  const review = reviewOf(node.state);
  const maps = node.state.live?.ledger.maps;
  if (review === null || maps === undefined) return null;
  // A team that has signed in on a node is listed under that node's id.
  const nodes = new Map(review.unheard.items.map((each) => [teamOf(maps, each.node), each.node]));
  const unheard = pupilsAt(node, "silent")
    .filter(({ state }) => state === "unheard")
    .map(({ team }) => ({ node: nodes.get(team) ?? team, displayName: displayNameOf(maps, team) ?? team }));
  return { ...review, unheard: { total: unheard.length, items: unheard.slice(0, LISTED_MAX) } };
}

/** The contracts of a live contest. The socket, page, guest, helper and REST servers all carry these operations. */
import { CLASSROOM_OPERATIONS } from "./classroom.ts";
import { CLUB_PRACTICE_OPERATIONS } from "./club-practice.ts";
import { CONTEST_OPERATIONS } from "./contest.ts";
import { JURY_OPERATIONS } from "./jury.ts";
import { NODE_OPERATIONS } from "./node.ts";
import type { Contract, Role, Trigger } from "./operation.ts";
import { ORGANIZER_OPERATIONS } from "./organizer.ts";
import { OVERVIEW_OPERATIONS } from "./overview.ts";
import { ROSTER_OPERATIONS } from "./roster.ts";
import { ROUND_OPERATIONS } from "./rounds.ts";
import { SOLUTION_OPERATIONS } from "./solutions.ts";
import { STANDBY_OPERATIONS } from "./standbys.ts";
import { SUBMISSION_OPERATIONS } from "./submissions.ts";
import { VENUE_OPERATIONS } from "./venue.ts";
import { MAIL_OPERATIONS } from "./mail.ts";
import { MARK_OPERATIONS } from "./marks.ts";
import { RESCUE_OPERATIONS } from "./rescue.ts";
import { OPEN_ITEM_OPERATIONS } from "./open-items.ts";

export const OPERATIONS = {
  ...JURY_OPERATIONS,
  ...NODE_OPERATIONS,
  ...CONTEST_OPERATIONS,
  ...SUBMISSION_OPERATIONS,
  ...ORGANIZER_OPERATIONS,
  ...OVERVIEW_OPERATIONS,
  ...VENUE_OPERATIONS,
  ...SOLUTION_OPERATIONS,
  ...STANDBY_OPERATIONS,
  ...ROSTER_OPERATIONS,
  ...ROUND_OPERATIONS,
  ...CLUB_PRACTICE_OPERATIONS,
  ...CLASSROOM_OPERATIONS,
  ...MAIL_OPERATIONS,
  ...MARK_OPERATIONS,
  ...RESCUE_OPERATIONS,
  ...OPEN_ITEM_OPERATIONS,
};

export type OperationName = keyof typeof OPERATIONS;

const CONTRACTS = new Map<string, Contract>(Object.entries(OPERATIONS));

/** True if the operation exists and one of the roles may call it. */
export function allows(name: string, roles: readonly Role[]): boolean {
  return CONTRACTS.get(name)?.allow.some((role) => roles.includes(role)) === true;
}

/** The operations whose replies are stale after each trigger. */
export const STALE_AFTER: ReadonlyMap<string, readonly OperationName[]> = (() => {
  const stale = new Map<Trigger, OperationName[]>();
  for (const [name, { invalidatedBy = [] }] of CONTRACTS)
    for (const trigger of invalidatedBy) stale.set(trigger, [...(stale.get(trigger) ?? []), name as OperationName]);
  // After a fork, anything that is derived from the log may have changed.
  stale.set("log-replaced", [...new Set([...stale.values()].flat())]);
  return stale;
})();

/**
 * The division that someone chooses when registering. A division is a group of teams within the contest, and `choices`
 * are those that the organizer offers.
 *
 * The log's entries have no field for it, so the admission (the signed record of a registration) carries it as its
 * region, until one of the organizer's machines logs it with the team's other details.
 */
import { divisionAmong } from "../protocol/model/messages/registration.ts";
import type { Admission, Register } from "../protocol/model/index.ts";

/** The size of a rejection's reason leaves this much room for the names. */
const LISTED_CHARACTERS_MAX = 200;

/** The request with its division as the region. `previous` is the sender's earlier admission. */
export function withChosenDivision(
  choices: readonly string[],
  request: Register,
  previous: Admission | undefined,
): Register {
  // Ann chooses Europe on her laptop, and signs in on her phone before the start. The phone registers her again, and
  // does not know of her choice.
  const name = request.division ?? divisionAmong(choices, request.region) ?? previous?.region ?? "";
  const region = divisionAmong(choices, name);
  return region === undefined ? request : { ...request, region };
}

/** Why this choice is refused, or undefined if it is valid or absent. */
export function divisionFault(choices: readonly string[], { division }: Register): string | undefined {
  if (division === undefined || divisionAmong(choices, division) !== undefined) return undefined;
  if (choices.length === 0) return "this contest has no divisions to choose from";
  const names = choices.join(", ");
  const listed = names.length > LISTED_CHARACTERS_MAX ? "those on the contest's page" : names;
  return `there is no division ${division}; choose one of ${listed}`;
}

/** Each endpoint of one contest with all its objects. */
import { contestOf, judgementTypesOf, languagesOf, problemsOf } from "./configuration.ts";
import { clarificationsOf, judgementsOf, runsOf, stateOf, submissionsOf } from "./course.ts";
import { awardsOf } from "./awards.ts";
import { scoreboardOf } from "./scoreboard.ts";
import type { ApiObject, ApiVersion, ContestView } from "./view.ts";
import { groupsOf, organizationsOf, teamsOf } from "./teams.ts";

export interface ContestEndpoints {
  readonly contest: ApiObject;
  readonly "judgement-types": readonly ApiObject[];
  readonly languages: readonly ApiObject[];
  readonly problems: readonly ApiObject[];
  readonly groups: readonly ApiObject[];
  readonly organizations: readonly ApiObject[];
  readonly teams: readonly ApiObject[];
  readonly state: ApiObject;
  readonly submissions: readonly ApiObject[];
  readonly judgements: readonly ApiObject[];
  readonly runs: readonly ApiObject[];
  readonly clarifications: readonly ApiObject[];
  readonly awards: readonly ApiObject[];
  readonly scoreboard: ApiObject;
}

/** The response of the base URL. */
export function informationOf(version: ApiVersion, programVersion: string): ApiObject {
  const provider = { name: "dikast", version: programVersion };
  return { version, version_url: `https://ccs-specs.icpc.io/${version}/contest_api`, provider };
}

export function endpointsOf(view: ContestView): ContestEndpoints {
  return {
    contest: contestOf(view),
    "judgement-types": judgementTypesOf(view),
    languages: languagesOf(view),
    problems: problemsOf(view),
    groups: groupsOf(view),
    organizations: organizationsOf(view),
    teams: teamsOf(view),
    state: stateOf(view),
    submissions: submissionsOf(view).map(({ data }) => data),
    judgements: judgementsOf(view).map(({ data }) => data),
    runs: runsOf(view).map(({ data }) => data),
    clarifications: clarificationsOf(view).map(({ data }) => data),
    awards: awardsOf(view),
    scoreboard: scoreboardOf(view),
  };
}

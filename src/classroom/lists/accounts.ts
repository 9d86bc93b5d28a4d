/** Gives DOMjudge's accounts to their teams, as DOMjudge does: by the team's id, or by the number in the username. */
import { numberInUsername, type RosterRow } from "../rules/roster/index.ts";
import { counted, nameKey } from "../../../protocol/model/index.ts";
import { RosterError } from "./errors.ts";
import { EMPTY_ROW, quoted } from "./rows.ts";

export interface Account {
  readonly type: string;
  readonly name: string;
  readonly username: string;
  readonly password: string;
  readonly teamId: string;
}

export interface LinkedTeam {
  readonly id: string;
  readonly names: readonly string[];
  row: RosterRow;
  hasAccount: boolean;
}

/** An account without a team becomes one. @throws RosterError */
export function addAccounts(teams: LinkedTeam[], accounts: readonly Account[], notes: string[]): void {
  const teamOf = finderOf(teams, notes);
  const hasTeams = teams.length > 0;
  const own = accounts.filter(({ type }) => /^(?:team)?$/i.test(type));
  if (own.length < accounts.length)
    notes.push(
      `${counted(accounts.length - own.length, "account is", "accounts are")} skipped: judges and admins need none.`,
    );
  for (const account of own) {
    const { name, username, password } = account;
    const team = teamOf(account);
    if (team === undefined) {
      if (hasTeams)
        notes.push(`The account ${quoted(username)} belongs to none of the teams, so it becomes a new one.`);
      const row = { ...EMPTY_ROW, name: name || username, username, password };
      teams.push({ id: "", names: [], row, hasAccount: true });
    } else if (team.hasAccount)
      notes.push(
        `The account ${quoted(username)} is skipped: ${team.row.name} already has one, which its members share.`,
      );
    else
      Object.assign(team, {
        row: { ...team.row, username: username || team.row.username, password },
        hasAccount: true,
      });
  }
  for (const { row, hasAccount } of own.length > 0 ? teams : [])
    if (!hasAccount) notes.push(`${row.name} has no account, so its login is generated.`);
}

function finderOf(teams: readonly LinkedTeam[], notes: string[]): (account: Account) => LinkedTeam | undefined {
  const byId = Map.groupBy(teams, ({ id }) => id);
  byId.delete("");
  for (const [id, [first, second]] of byId)
    if (second !== undefined)
      throw new RosterError(
        `${first?.row.name} and ${second.row.name} both have the id ${quoted(id)}; change one of them`,
      );
  const byNumber = Map.groupBy(teams, ({ id }) => numberInUsername(id));
  byNumber.delete(undefined);
  const byName = Map.groupBy(
    teams.flatMap((team) => Array.from(new Set(team.names.map(nameKey)), (key) => ({ key, team }))),
    ({ key }) => key,
  );
  byName.delete("");
  return ({ name, username, teamId }) => {
    if (teamId !== "" && byId.has(teamId)) return byId.get(teamId)?.[0];
    const named = (byName.get(nameKey(name)) ?? []).map(({ team }) => team);
    const numbered = byId.get(teamId || username) ?? byNumber.get(numberInUsername(teamId || username)) ?? [];
    const both = numbered.filter((team) => named.includes(team));
    const [team, other] = both.length > 0 ? both : numbered.length > 0 ? numbered : named;
    if (other !== undefined)
      throw new RosterError(
        `the account ${quoted(username)} fits both team ${team?.id} and team ${other.id}; put the team's number at the ` +
          "end of its username, or give it a team_id",
      );
    if (team !== undefined && named.length > 0 && !named.includes(team))
      notes.push(
        `The account ${quoted(username)} is called ${name}, but by its number it belongs to ${team.row.name}.`,
      );
    return team;
  };
}

/** Takes back the last import into a roster that has no class. */
import * as v from "valibot";
import { stateFile } from "../../../system/files/index.ts";
import { distinctName, nameKey, type NodeId } from "../../../protocol/model/index.ts";
import { usernameKey } from "../../../protocol/model/login.ts";
import { newUsername } from "./plan.ts";
import { TeamError, type TeamRecord } from "./records.ts";

const record = v.custom<TeamRecord>((value) => v.is(v.object({ id: v.string(), name: v.string() }), value));
const change = v.object({ before: v.nullable(record), after: record });
/** The teams that the import added or changed. It holds their passwords. */
export const LAST_IMPORT_FILE = stateFile("last-import.json", v.array(change), { hasSpare: false });

interface UndoPlan {
  readonly restored: readonly TeamRecord[];
  /** Added teams cannot leave a contest that has started. */
  readonly staying: readonly TeamRecord[];
  readonly removed: readonly NodeId[];
}

export function isSameRecord(one: TeamRecord | null, other: TeamRecord | null): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

/** `reset` gives a team new keys, because those that an import has replaced never work again. @throws TeamError */
export function planUndo(
  changes: readonly v.InferOutput<typeof change>[],
  teams: readonly TeamRecord[],
  hasStarted: boolean,
  reset: (team: TeamRecord) => TeamRecord,
): UndoPlan {
  const others = new Map(teams.map((team) => [team.id, team]));
  const restored: TeamRecord[] = [];
  const added: TeamRecord[] = [];
  const removed: NodeId[] = [];
  for (const { before, after } of changes) {
    if (!isSameRecord(others.get(after.id) ?? null, after)) throw cannotUndo(`${after.name} has changed since`);
    others.delete(after.id);
    if (before !== null) {
      const team = before.login?.password === after.login?.password ? before : withKeysOf(before, reset(after));
      restored.push(team);
      if (team.id !== after.id) removed.push(after.id);
    } else if (hasStarted) added.push(after);
    else removed.push(after.id);
  }
  const names = new Set(restored.map(({ name }) => nameKey(name)));
  const usernames = new Set(restored.map(usernameOf));
  for (const other of others.values())
    if (names.has(nameKey(other.name)) || usernames.has(usernameOf(other)))
      throw cannotUndo(`${other.name} now has one of the earlier names or usernames`);
  const takenNames = new Set([...names, ...teams.map(({ name }) => nameKey(name))]);
  const takenUsernames = new Set([...usernames, ...teams.map(usernameOf)]);
  const counts = new Map<string, number>();
  const staying = added.map((team) => {
    const name = names.has(nameKey(team.name)) ? distinctName(takenNames, team.name) : team.name;
    if (team.login === null || !usernames.has(usernameOf(team))) return { ...team, name };
    return { ...team, name, login: { ...team.login, username: newUsername(name, takenUsernames, counts) } };
  });
  return { restored, staying, removed };
}

function usernameOf({ login }: TeamRecord): string {
  return usernameKey(login?.username ?? "");
}

function withKeysOf(team: TeamRecord, { id, login }: TeamRecord): TeamRecord {
  return { ...team, id, login: team.login && login && { ...team.login, key: login.key, loginKey: login.loginKey } };
}

function cannotUndo(reason: string): TeamError {
  return new TeamError("DIKAST_FAILURE", `the import cannot be undone, because ${reason}`);
}

/**
 * Reads a contest's teams from their three sources: the organizers' records, the sage's registrations and the log.
 *
 * A self-made login belongs to a team that registered itself, and not to the organizers' list.
 */
import { type Team, teamDetailsOf } from "../../../protocol/contest/index.ts";
import { describedTeamOf, describedTeamsOf } from "../../../protocol/ledger/administration/teams.ts";
import { takesPart } from "../../../protocol/ledger/clusters/history.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { rosterCsv } from "../../classroom/rules/roster/index.ts";
import type { Choices } from "./participations.ts";
import { registrationsAt, type RosterNode } from "./publisher.ts";
import { defaultDetails, type Login, RETIRED, type TeamRecord } from "./records.ts";
import type { TeamStore } from "./store.ts";

interface ReaderOptions extends RosterNode {
  readonly store: TeamStore;
}

export class RosterReader {
  readonly #options: ReaderOptions;

  constructor(options: ReaderOptions) {
    this.#options = options;
  }

  /** The number of teams that have a record, or have had one. */
  get size(): number {
    return this.#options.store.all().size;
  }

  /** All competing teams, or `only` these, whether they have a login or registered themselves. */
  async teams(only?: readonly NodeId[]): Promise<readonly TeamRecord[]> {
    if (only?.length === 0) return [];
    const { machine, store } = this.#options;
    const registrations = await registrationsAt(this.#options, only);
    const appearance = await this.#options.appearance();

    // Until the start there is no log, and only the sage's registrations say who competes.
    const ledger = machine.participant.live?.ledger;
    const competing: readonly Team[] =
      ledger === undefined
        ? registrations.flatMap(({ node: id, displayName, role, removed, team, unofficial, division }) =>
            role === "juror" || removed || team !== undefined
              ? []
              : [{ id, displayName, ...(unofficial && { unofficial }), ...(division && { division }) }],
          )
        : (only?.flatMap((id) => describedTeamOf(ledger, id) ?? []) ?? describedTeamsOf(ledger));
    const teams = new Map<NodeId, TeamRecord>();
    for (const team of competing) {
      const { id, displayName: name } = team;
      teams.set(id, { id, name, ...defaultDetails(name, appearance), ...teamDetailsOf(team), login: null });
    }

    // The organizers' edits take precedence. A null record is a removed team.
    const banned = new Set(registrations.flatMap(({ node, removed }) => (removed ? [node] : [])));
    const stored = store.all();
    for (const id of only ?? stored.keys()) {
      const record = stored.get(id)?.record;
      if (record === undefined) continue;
      if (record === null) teams.delete(id);
      else if (teams.has(id) || (record.login !== null && !banned.has(id))) teams.set(id, record);
    }
    return [...teams.values()].sort((a, b) => COLLATOR.compare(a.name, b.name));
  }

  /** Those with this username or name, or a name that looks like it. Some may not be competing. */
  idsCalled(text: string): readonly NodeId[] {
    const { machine, store } = this.#options;
    return [...store.withName(text), ...machine.nodesNamed(text), ...store.withUsername(text).map(({ id }) => id)];
  }

  /** Null unless the organizers have imported or edited this team. */
  recordOf(id: NodeId): TeamRecord | null {
    return this.#options.store.recordOf(id);
  }

  /** The teams of one person. */
  teamsOf(person: string): readonly TeamRecord[] {
    return this.#options.store.teamsOfPerson(person).flatMap((id) => this.recordOf(id) ?? []);
  }

  /** The teams that have changed after a revision of the records, and the present revision. */
  changesSince(revision: number): { readonly teams: readonly NodeId[]; readonly revision: number } {
    const { store } = this.#options;
    return { teams: store.changedSince(revision), revision: store.revision };
  }

  /** The name under which a guest has registered. */
  async guestNameOf(id: NodeId): Promise<string | undefined> {
    const logged = this.#options.machine.participant.live?.ledger.maps.guests.get(id);
    if (logged !== undefined) return logged.displayName;
    const [registration] = await registrationsAt(this.#options, [id]);
    return registration?.role === "guest" && !registration.removed ? registration.displayName : undefined;
  }

  /** Undefined if she has chosen nothing. */
  async guestChoicesOf(id: NodeId): Promise<Choices | undefined> {
    const [{ unofficial, division } = {}] = await registrationsAt(this.#options, [id]);
    if (unofficial === undefined && division === undefined) return undefined;
    return { ...(unofficial && { unofficial }), ...(division && { division }) };
  }

  /** A ban during the contest is a disqualification, which the team must be able to read and the jury to undo. */
  isShutOut(id: NodeId): boolean {
    const { machine } = this.#options;
    const maps = machine.participant.live?.ledger.maps;
    return machine.hasBanned(id) && (maps === undefined || !takesPart(maps, id));
  }

  /** Whether another of the organizer's machines has added this team, and its record has not arrived yet. */
  async awaitsRecord(id: NodeId): Promise<boolean> {
    const { machine, store } = this.#options;
    if (store.all().has(id)) return false;
    const [registration] = await registrationsAt(this.#options, [id]);
    const logged = machine.participant.live?.ledger.administration.teams.get(id);
    return registration?.isFromRoster === true || logged?.enrolled === true;
  }

  async isBanned(id: NodeId): Promise<boolean> {
    const [registration] = await registrationsAt(this.#options, [id]);
    return registration?.removed === true;
  }

  /** Null unless the team joined by name in a browser, and has not been reset. */
  selfMadeLoginOf(id: NodeId): Login | null {
    return this.#options.store.selfMadeLoginOf(id);
  }

  /** The teams of this contest that belong to the same person, or have the same login, as a team of another. */
  teamsLike({ person, login }: Pick<TeamRecord, "person" | "login">): readonly NodeId[] {
    const { store } = this.#options;
    const hasSameLogin = (team: TeamRecord): boolean =>
      team.login?.username === login?.username && team.login?.password === login?.password;
    const byLogin = login === null ? [] : store.withUsername(login.username).filter(hasSameLogin);
    const byPerson = person === undefined ? [] : store.teamsOfPerson(person);
    return [...new Set([...byPerson, ...byLogin.map(({ id }) => id)])];
  }

  /** Whether this key was removed from the roster, or replaced by a reset. */
  hasDropped(id: NodeId): boolean {
    return this.#options.store.hasDropped(id);
  }

  /** The keys that were removed or replaced, and that the log does not have. They can never sign in again. */
  droppedKeys(): readonly NodeId[] {
    const { machine, store } = this.#options;
    const maps = machine.participant.live?.ledger.maps;
    return [...store.all().keys()].filter(
      (id) => store.hasDropped(id) && !maps?.guests.has(id) && !maps?.members.has(id),
    );
  }

  /** The teams with logins of the roster, as a file that can be imported again. Null if there are none. */
  async file(): Promise<string | null> {
    const rows = (await this.teams()).flatMap(({ login, ...team }) =>
      login === null || login.isSelfMade || login.issue === RETIRED ? [] : [{ ...team, ...login }],
    );
    return rows.length === 0 ? null : rosterCsv(rows.sort((a, b) => positionOf(a) - positionOf(b)));
  }
}

const COLLATOR = new Intl.Collator("en", { numeric: true });

/** Teams that were added by hand come last. */
function positionOf({ listed }: Pick<TeamRecord, "listed">): number {
  return listed?.position ?? Number.MAX_SAFE_INTEGER;
}

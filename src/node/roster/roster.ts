/** The operations on a roster. They run one at a time, and each is durable before it is published. */
import Mutex from "p-mutex";
import { currentTime, delay, setTimeout } from "../../../system/clock/index.ts";
import { isOver, type Team, teamDetailsOf } from "../../../protocol/contest/index.ts";
import {
  contactOf,
  droppedOfficialNotes,
  officialFieldsIn,
  officialOf,
  withoutOfficial,
  rosterCsv,
  type ImportAnswers,
  type RosterRow,
} from "../../classroom/rules/roster/index.ts";
import { describedTeamOf, describedTeamsOf } from "../../../protocol/ledger/administration/teams.ts";
import { lookAlikeKeys, type NodeId, supports, withoutJoiners } from "../../../protocol/model/index.ts";
import { usernameKey } from "../../../protocol/model/login.ts";
import { writeIn } from "../../../system/files/index.ts";
import { dropInitialRoster, initialRoster, keepRosterCopy, keepUsersRoster } from "./files.ts";
import { divisionSpeller, type ImportPlan, planImport } from "./plan.ts";
import { assertAnswered } from "./questions.ts";
import { publishToLog, publishToSage, registrationsAt, type RosterNode } from "./publisher.ts";
import {
  defaultDetails,
  type Details,
  idOfKey,
  type Login,
  newSecretKey,
  passwordFields,
  RETIRED,
  TeamError,
  type TeamRecord,
} from "./records.ts";
import type { TeamStore } from "./store.ts";
import { isSameRecord, LAST_IMPORT_FILE, planUndo } from "./undo.ts";

export interface RosterOptions extends RosterNode {
  readonly store: TeamStore;
  readonly dataDirectory: string;
  readonly isOrganizer: () => boolean;
  readonly onError: (error: unknown) => void;
}

/** Fields that are absent stay as they are. */
export type TeamChange = { readonly [Field in keyof Details]?: Details[Field] | undefined } & {
  readonly name?: string | undefined;
  readonly username?: string | undefined;
};

/** With a leader, logging takes milliseconds. Without one, it continues in the background. */
const LOGGED_MS = 3_000;
/** Changes that arrive within this time are published together. */
const GATHER_MS = 200;
const RETRY_MS = 10_000;
/** After these notices, any team may be missing from the sage or the log. */
const PUBLISH_ALL_AFTER: ReadonlySet<string> = new Set(["repair", "roster", "authority-passed"]);

export class Roster {
  readonly #options: RosterOptions;
  readonly #editLock = new Mutex();
  readonly #logLock = new Mutex();
  #logging: Promise<void> = Promise.resolve();
  #isLoggingQueued = false;
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;
  #copy: string | null | undefined;
  /** What the last publication of all teams depended on. While that stays the same, only changes need a look. */
  #published: readonly unknown[] | undefined;
  /** The store's counters at the last publication. */
  #publishedRevision = 0;
  #copiedChanges = 0;
  /** Those who have registered while they already had a record. */
  readonly #newcomers = new Set<NodeId>();
  readonly #dueInLog = new Set<NodeId>();
  #isAllDueInLog = false;

  constructor(options: RosterOptions) {
    this.#options = options;
  }

  /** A new sage imports the roster of its contest folder. */
  async start(): Promise<void> {
    const { dataDirectory } = this.#options;
    const rows = await initialRoster(dataDirectory);
    if (rows !== undefined) {
      await this.import(rows);
      LAST_IMPORT_FILE.remove(dataDirectory);
      await dropInitialRoster(dataDirectory);
    }
    this.#publishSoon(GATHER_MS);
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  onNotice({ type, node }: { readonly type: string; readonly node?: NodeId }): void {
    if (PUBLISH_ALL_AFTER.has(type)) return this.#publishAllSoon(GATHER_MS);
    const isNewcomer = node !== undefined && (type === "latecomer" || type === "admitted");
    if (isNewcomer) {
      // Another machine may have edited or removed the team before this one heard of its registration.
      if (this.#options.store.revisionOf(node) > 0) this.#newcomers.add(node);
      if (type === "latecomer") this.#dueInLog.add(node);
    }
    if (isNewcomer || type === "desk-changed") this.#publishSoon(GATHER_MS);
  }

  /** All competing teams, or `only` these, whether they have a login or registered themselves. */
  async teams(only?: readonly NodeId[]): Promise<readonly TeamRecord[]> {
    const { machine, store, appearance } = this.#options;
    const [registrations, looks] = [await registrationsAt(this.#options, only), await appearance()];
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
      teams.set(id, { id, name, ...defaultDetails(name, looks), ...teamDetailsOf(team), login: null });
    }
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

  /** Null unless the organizers have imported or edited this team. */
  recordOf(id: NodeId): TeamRecord | null {
    return this.#options.store.recordOf(id);
  }

  /** The name under which a guest has registered. */
  async guestNameOf(id: NodeId): Promise<string | undefined> {
    const logged = this.#options.machine.participant.live?.ledger.maps.guests.get(id);
    if (logged !== undefined) return logged.displayName;
    const [registration] = await registrationsAt(this.#options, [id]);
    return registration?.role === "guest" && !registration.removed ? registration.displayName : undefined;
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
  teamsLike({ person, login }: TeamRecord): readonly NodeId[] {
    const { store } = this.#options;
    const hasSameLogin = (own: TeamRecord): boolean =>
      own.login?.username === login?.username && own.login?.password === login?.password;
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

  /** Changes nothing. @throws TeamError */
  async plan(rows: readonly RosterRow[], answers?: ImportAnswers): Promise<ImportPlan> {
    return this.#plan(await this.teams(), rows, answers);
  }

  /** Empty cells leave an existing team's fields as they are. @throws TeamError */
  async import(rows: readonly RosterRow[], answers?: ImportAnswers): Promise<ImportPlan> {
    return await this.#edit(async (teams) => {
      const plan = this.#plan(teams, rows, answers);
      assertAnswered(plan.questions);
      const changes = (await this.#store(plan, positionsOf(plan, teams)))
        .map((after, index) => ({ before: plan.rows[index]?.known ?? null, after }))
        .filter(({ before, after }) => !isSameRecord(before, after));
      const { dataDirectory } = this.#options;
      if (changes.length > 0)
        await writeIn(dataDirectory, async () => await LAST_IMPORT_FILE.write(dataDirectory, changes));
      return plan;
    });
  }

  /** Takes back this machine's last import. Returns the names of the added teams that stay. @throws TeamError */
  async undoImport(): Promise<readonly string[]> {
    const { store, dataDirectory } = this.#options;
    return await this.#edit(async (teams) => {
      const changes = LAST_IMPORT_FILE.read(dataDirectory);
      if (changes === undefined) throw new TeamError("DIKAST_NOT_FOUND", "there is no import to undo");
      const plan = planUndo(changes, teams, this.#hasStarted(), (team) => this.#afterReset(team, ""));
      await store.write([...plan.restored, ...plan.staying], plan.removed);
      LAST_IMPORT_FILE.remove(dataDirectory);
      return plan.staying.map(({ name }) => name);
    });
  }

  /** Returns the new team's id. @throws TeamError */
  async add(row: RosterRow): Promise<NodeId> {
    return await this.#edit(async (teams) => {
      assertFree(teams, row);
      const [record] = await this.#store(this.#plan(teams, [row]));
      return (record as TeamRecord).id;
    });
  }

  /** Adds someone who registers herself, under the contest's rules. It reads no other team. @throws TeamError */
  async admit(newcomer: Pick<TeamRecord, "name" | "division" | "email" | "language">): Promise<NodeId> {
    const { machine, store, command, appearance } = this.#options;
    const { name, division } = newcomer;
    return await this.#editOne(async () => {
      const { live } = machine.participant;
      if (live !== null && isOver(live.ledger.administration.timeline, currentTime()))
        throw new TeamError("DIKAST_REJECTED_CLOSED", "the contest is over");
      const key = newSecretKey();
      const id = idOfKey(key);
      const reply =
        machine.sage() == null ? undefined : await command({ type: "check-newcomer", node: id, displayName: name });
      if (reply?.type === "newcomer-refused")
        throw new TeamError(`DIKAST_REJECTED_${reply.code.toUpperCase().replaceAll("-", "_")}`, reply.reason);
      if (reply?.type !== "done")
        throw new TeamError("DIKAST_NO_SAGE", "this machine cannot admit anyone at the moment");
      if (store.withUsername(name).length > 0)
        throw new TeamError("DIKAST_REJECTED_NAME_TAKEN", `the name ${name} is taken; choose another one`);

      const login: Login = { username: name, ...passwordFields(""), key, loginKey: null, isSelfMade: true };
      const details = {
        ...defaultDetails(name, await appearance()),
        ...(division && { division }),
        ...contactOf(newcomer),
      };
      await store.write([{ id, name, ...details, login }]);
      return id;
    });
  }

  /** A reset at the team's own request. It reads no other team, and works in a final contest too. @throws TeamError */
  async resetOwn(id: NodeId): Promise<NodeId> {
    const { store } = this.#options;
    return await this.#editOne(async () => {
      const team = found(store.recordOf(id) ?? undefined);
      const record = this.#afterReset({ ...team, login: team.login ?? this.selfMadeLoginOf(id) }, "");
      await store.write([record], record.id === id ? [] : [id]);
      return record.id;
    });
  }

  /** Resolves when the log has the changes so far, or when that takes too long and continues in the background. */
  async untilLogged(): Promise<void> {
    await Promise.race([this.#log(), delay(LOGGED_MS, undefined, { ref: false })]);
  }

  /** Applies one change to all of these teams. @throws TeamError */
  async change(ids: readonly NodeId[], change: TeamChange): Promise<void> {
    // A name must be free, and a division is spelled as the other teams spell it.
    const concernsOthers = (change.name ?? change.username ?? change.division) !== undefined;
    const edit = async (teams: readonly TeamRecord[]): Promise<void> => {
      const byId = new Map(teams.map((team) => [team.id, team]));
      if (!this.#hasOfficialFields() && officialFieldsIn([change]).length > 0)
        throw new TeamError(
          "DIKAST_NEEDS_PROTOCOL_7",
          "divisions, ids, labels, seats and hidden teams need a contest that dikast 0.7.0 or later has created",
        );
      const edited = new Set(ids);
      const withDivision = divisionSpeller(teams.filter(({ id }) => !edited.has(id)));
      const { username, ...fields } = withDivision(this.#storable(change));
      const given = Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
      if (ids.length > 1 && (change.name ?? username) !== undefined)
        throw new TeamError("DIKAST_NAME_TAKEN", "several teams cannot have the same name or username");
      const records = ids.map((id): TeamRecord => {
        const team = found(byId.get(id));
        const name = change.name === team.name ? undefined : change.name;
        if ((name ?? username) !== undefined)
          assertFree(
            teams.filter((other) => other !== team),
            { name, username },
          );
        const login = username === undefined ? team.login : { ...loginOf(team), username };
        return { ...team, ...(replacesIcpcId(team, change) && { icpcId: "" }), ...given, login };
      });
      await this.#options.store.write(records);
    };
    await this.#edit(edit, concernsOthers ? undefined : ids);
  }

  /** An empty password is generated. Returns the team's id, which changes before the start. @throws TeamError */
  async reset(id: NodeId, password: string): Promise<NodeId> {
    return await this.#edit(
      async (teams) => {
        const team = found(teams.find((each) => each.id === id));
        const record = this.#afterReset({ ...team, login: team.login ?? this.selfMadeLoginOf(id) }, password);
        await this.#options.store.write([record], record.id === id ? [] : [id]);
        return record.id;
      },
      [id],
    );
  }

  /** Gives these teams generated passwords. One edit does it, because each waits for the log. @throws TeamError */
  async resetAll(ids: readonly NodeId[]): Promise<void> {
    const chosen = new Set(ids);
    await this.#edit(async (teams) => {
      const before = teams.filter(({ id }) => chosen.has(id));
      const records = before.map((team) =>
        this.#afterReset({ ...team, login: team.login ?? this.selfMadeLoginOf(team.id) }, ""),
      );
      const replaced = before.flatMap(({ id }, index) => (records[index]?.id === id ? [] : [id]));
      await this.#options.store.write(records, replaced);
    });
  }

  /** @throws TeamError */
  async remove(id: NodeId): Promise<void> {
    await this.#edit(
      async (teams) => {
        found(teams.find((team) => team.id === id));
        if (this.#hasStarted())
          throw new TeamError(
            "DIKAST_ALREADY_OPEN",
            "the contest has started; disqualify the team or make it unofficial",
          );
        await this.#options.store.write([], [id]);
      },
      [id],
    );
  }

  /** Stores what a class makes of the teams, even in a contest that is final or open only for reading. */
  async rewrite(
    work: (
      teams: readonly TeamRecord[],
      hasStarted: boolean,
    ) => Promise<{ readonly records: readonly TeamRecord[]; readonly removed: readonly NodeId[] }>,
  ): Promise<void> {
    const isChanged = await this.#editLock.withLock(async () => {
      const { records, removed } = await work(await this.teams(), this.#hasStarted());
      if (!(await this.#options.store.write(this.#storable(records), removed))) return false;
      // A class has its own undo, and an erased person must not stay in this file.
      LAST_IMPORT_FILE.remove(this.#options.dataDirectory);
      await this.#publishLocally();
      return true;
    });
    if (isChanged && !this.#isStopped) await this.untilLogged();
  }

  #plan(teams: readonly TeamRecord[], rows: readonly RosterRow[], answers?: ImportAnswers): ImportPlan {
    const storable = rows.map((row) => this.#storable(row));
    const isOfficial = this.#hasOfficialFields();
    const plan = planImport(teams, isOfficial ? storable : storable.map(withoutOfficial), answers);
    const notes = isOfficial ? [] : [...droppedOfficialNotes(rows, "This contest was created by an earlier version.")];
    if (storable.some((row, index) => row !== rows[index]))
      notes.push("This contest was created by an earlier version, so names lose their zero-width joiners.");
    return { ...plan, notes: [...notes, ...plan.notes] };
  }

  #hasOfficialFields(): boolean {
    return supports(this.#options.machine.manifest() ?? {}, "divisions");
  }

  /** Returns the same object if this contest's log can hold its texts. */
  #storable<T extends object>(fields: T): T {
    if (supports(this.#options.machine.manifest() ?? {}, "joiners")) return fields;
    const text = JSON.stringify(fields);
    return text === withoutJoiners(text) ? fields : (JSON.parse(withoutJoiners(text)) as T);
  }

  async #store({ rows }: ImportPlan, positions: readonly number[] = []): Promise<readonly TeamRecord[]> {
    const looks = await this.#options.appearance();
    const records = rows.map(({ row, known }, index): TeamRecord => {
      const { name, username, password } = row;
      let team = known;
      if (team === undefined) {
        const login = { username, ...passwordFields(password), key: newSecretKey(), loginKey: null };
        team = { id: idOfKey(login.key), name, ...defaultDetails(name, looks), login };
      } else if (password !== "" && password !== team.login?.password) team = this.#afterReset(team, password);
      const position = positions[index];
      return {
        ...team,
        ...(position === undefined
          ? {}
          : { listed: { headings: [], rows: [], ...team.listed, ...row.listed, position } }),
        name,
        members: row.members.length > 0 ? row.members : team.members,
        category: row.category || team.category,
        organization: row.organization || team.organization,
        country: row.country || team.country,
        unofficial: row.unofficial ?? team.unofficial,
        ...officialOf(row),
        ...contactOf(row),
        ...(row.hidden === false && team.hidden === true && { hidden: false }),
        login: { ...loginOf(team), username },
      };
    });
    const replaced = rows.flatMap(({ known }, index) => (known && known.id !== records[index]?.id ? [known.id] : []));
    await this.#options.store.write(records, replaced);
    return records;
  }

  /** Before the start there is nothing to keep, so the team gets a new key. Afterwards it gets a new login key. */
  #afterReset(team: TeamRecord, password: string): TeamRecord {
    const login = { ...loginOf(team), ...passwordFields(password) };
    if (this.#hasStarted()) return { ...team, login: { ...login, loginKey: newSecretKey() } };
    const key = newSecretKey();
    return { ...team, id: idOfKey(key), login: { ...login, key, loginKey: null } };
  }

  /** @throws TeamError while the sages are signing the roster, when neither answer would be safe */
  #hasStarted(): boolean {
    const { machine } = this.#options;
    if (machine.participant.live === null && machine.sage()?.closed === true)
      throw new TeamError("DIKAST_OPENING", "the contest is starting; try again in a few seconds");
    return machine.participant.live !== null;
  }

  /** `work` gets all teams, or `only` these. */
  async #edit<T>(work: (teams: readonly TeamRecord[]) => Promise<T>, only?: readonly NodeId[]): Promise<T> {
    const { machine } = this.#options;
    if (!supports(machine.manifest() ?? {}, "teams"))
      throw new TeamError("DIKAST_NO_ROSTERS", "this contest was created by a version of dikast without rosters");
    if (machine.participant.live?.ledger.administration.finalized != null)
      throw new TeamError("DIKAST_FINALIZED", "the contest is final, so its teams cannot change");
    const result = await this.#editLock.withLock(async () => {
      const done = await work(await this.teams(only));
      await (only === undefined ? this.#publishLocally() : this.#publishIfChanged());
      return done;
    });
    await this.untilLogged();
    return result;
  }

  async #editOne(work: () => Promise<NodeId>): Promise<NodeId> {
    return await this.#editLock.withLock(async () => {
      const id = await work();
      await this.#publishIfChanged();
      return id;
    });
  }

  /** Looks at `only`, or at all teams. */
  async #publishLocally(only?: readonly NodeId[]): Promise<void> {
    this.#published = this.#circumstances();
    this.#publishedRevision = this.#options.store.revision;
    this.#newcomers.clear();
    try {
      await this.#publishToSageAndFile(only);
    } catch (error) {
      this.#published = undefined;
      throw error;
    }
    if (only === undefined) this.#isAllDueInLog = true;
    for (const id of only ?? []) this.#dueInLog.add(id);
  }

  async #publishToSageAndFile(only?: readonly NodeId[]): Promise<void> {
    const { store, dataDirectory } = this.#options;
    if (store.all().size === 0) return;
    if (!this.#isStopped) await store.restoreResets(only);
    if (!this.#isStopped) await publishToSage(this.#options, store, only);
    if (only !== undefined && store.listedChanges === this.#copiedChanges) return;
    this.#copiedChanges = store.listedChanges;
    const text = await this.file();
    if (text === this.#copy) return;
    await writeIn(dataDirectory, async () => {
      await keepUsersRoster(dataDirectory, this.#copy);
      await keepRosterCopy(dataDirectory, text);
    });
    this.#copy = text;
  }

  /** One update waits for the log, and at most one more is queued behind it. */
  async #log(): Promise<void> {
    if (!this.#isLoggingQueued) {
      this.#isLoggingQueued = true;
      this.#logging = this.#logLock
        .withLock(async () => {
          this.#isLoggingQueued = false;
          const only = this.#isAllDueInLog ? undefined : [...this.#dueInLog];
          this.#isAllDueInLog = false;
          this.#dueInLog.clear();
          if (only?.length !== 0) await publishToLog(this.#options, this.#options.store, only);
        })
        .catch((error: unknown) => this.#retry(error));
    }
    await this.#logging;
  }

  #retry(error: unknown): void {
    if (!this.#isStopped) this.#options.onError(error);
    this.#publishAllSoon(RETRY_MS);
  }

  #circumstances(): readonly unknown[] {
    const { machine } = this.#options;
    const ledger = machine.participant.live?.ledger;
    return [machine.sage()?.holdsSeat, ledger, ledger?.administration.finalized];
  }

  #publishAllSoon(inMs: number): void {
    this.#published = undefined;
    this.#publishSoon(inMs);
  }

  async #publishIfChanged(): Promise<void> {
    const isCurrent = this.#circumstances().every((value, index) => value === this.#published?.[index]);
    if (!isCurrent) return await this.#publishLocally();
    const { store } = this.#options;
    const edited = store.revision === this.#publishedRevision ? [] : store.changedSince(this.#publishedRevision);
    const changed = new Set([...this.#newcomers, ...edited]);
    if (changed.size > 0) await this.#publishLocally([...changed]);
  }

  #publishSoon(inMs: number): void {
    if (this.#isStopped || this.#timer !== undefined) return;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      const { machine, isOrganizer } = this.#options;
      if (!isOrganizer() || !supports(machine.manifest() ?? {}, "teams")) {
        this.#published = undefined;
        this.#newcomers.clear();
        return this.#dueInLog.clear();
      }
      this.#editLock
        .withLock(async () => await this.#publishIfChanged())
        .then(
          async () => await this.#log(),
          (error: unknown) => this.#retry(error),
        );
    }, inMs).unref();
  }
}

const COLLATOR = new Intl.Collator("en", { numeric: true });

/** Teams that were added by hand come last. */
function positionOf({ listed }: Pick<TeamRecord, "listed">): number {
  return listed?.position ?? Number.MAX_SAFE_INTEGER;
}

/** A list that brings no new team shares out its teams' positions in its own order. Any other moves to the end. */
function positionsOf({ rows }: ImportPlan, teams: readonly TeamRecord[]): readonly number[] {
  const held = rows.flatMap(({ known }) => known?.listed?.position ?? []);
  if (held.length === rows.length) return held.sort((a, b) => a - b);
  const next = teams.reduce((most, { listed }) => Math.max(most, listed?.position ?? -1), -1) + 1;
  return rows.map((_, index) => next + index);
}

/** Scripts for 0.7.0 correct a team's only id with `--external-id`. The exports must not keep the wrong one. */
function replacesIcpcId(team: TeamRecord, { externalId }: TeamChange): boolean {
  if (externalId === undefined || !team.icpcId) return false;
  return externalId !== team.icpcId && (!team.externalId || team.externalId === team.icpcId);
}

function found(team: TeamRecord | undefined): TeamRecord {
  if (team === undefined) throw new TeamError("DIKAST_UNKNOWN_TEAM", "there is no such team; see `dikast roster list`");
  return team;
}

function loginOf({ login, name }: TeamRecord): Login {
  if (login === null) throw new TeamError("DIKAST_NO_LOGIN", `${name} registered itself, so it has no login`);
  return login;
}

function assertFree(others: readonly TeamRecord[], { name, username }: Pick<TeamChange, "name" | "username">): void {
  const keys = name === undefined ? [] : lookAlikeKeys(name);
  for (const other of others) {
    const otherKeys = name === undefined ? [] : lookAlikeKeys(other.name);
    if (keys.some((key) => otherKeys.includes(key))) {
      const reason = keys[0] === otherKeys[0] ? "is taken" : `looks too much like ${other.name}, which is taken`;
      throw new TeamError("DIKAST_NAME_TAKEN", `the name ${name} ${reason}; choose another one`);
    }
    if (username && other.login !== null && usernameKey(other.login.username) === usernameKey(username))
      throw new TeamError("DIKAST_NAME_TAKEN", `${other.name} already has the username ${username}`);
  }
}

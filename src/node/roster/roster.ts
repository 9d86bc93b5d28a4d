/**
 * The roster: the teams with logins, and the details of all teams. Edits run one at a time, and each is durable in the
 * store before `publication.ts` takes it to the sage and to the log.
 *
 * A team's id is its public key. A reset gives a team a new password, and takes the old key out of use. `ledger` is the
 * state that the log describes, and exists from the contest's start.
 */
import Mutex from "p-mutex";
import { takesPart } from "../../../protocol/ledger/clusters/history.ts";
import { isOver } from "../../../protocol/contest/index.ts";
import { contactOf, ROSTER_TEAMS_MAX, type ImportAnswers, type RosterRow } from "../../classroom/rules/roster/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { writeIn } from "../../../system/files/index.ts";
import type { Change, ImportPlan, TeamChange } from "./editing/index.ts";
import { dropInitialRoster, initialRoster, LAST_IMPORT_FILE } from "./files.ts";
import { divisionSpeller, newUsername } from "./names.ts";
import { RosterReader } from "./reader.ts";
import {
  defaultDetails,
  existing,
  idOfKey,
  type Login,
  loginOf,
  newSecretKey,
  passwordFields,
  TeamError,
  type TeamRecord,
} from "./records.ts";
import { Publication, type PublicationOptions, type RosterNotice } from "./publication.ts";
import { derivingInBackground, prepareVerifiers, withVerifiers } from "./verifiers.ts";

/** It brings the readers of class lists, which most nodes never need. */
const editor = async () => await import("./editing/index.ts");

export class Roster extends RosterReader {
  readonly #options: PublicationOptions;
  readonly #editLock = new Mutex();
  readonly #publication: Publication;

  constructor(options: PublicationOptions) {
    super(options);
    this.#options = options;
    this.#publication = new Publication(options, this.#editLock, async () => await this.file());
  }

  /** A new sage imports the roster of its contest folder. */
  async start(): Promise<void> {
    const { dataDirectory, store } = this.#options;
    const lastImport = store.earlier.hadPlainPasswords ? LAST_IMPORT_FILE.read(dataDirectory) : undefined;
    if (lastImport !== undefined)
      await writeIn(dataDirectory, async () => await LAST_IMPORT_FILE.write(dataDirectory, withVerifiers(lastImport)));
    const rows = await initialRoster(dataDirectory);
    if (rows !== undefined) {
      await this.import(rows);
      LAST_IMPORT_FILE.remove(dataDirectory);
      await dropInitialRoster(dataDirectory);
    }
    this.#publication.start();
  }

  /** Call this before `stop`, while the sage still answers. */
  async finish(): Promise<void> {
    await this.#publication.saveDueCopy();
  }

  stop(): void {
    this.#publication.stop();
  }

  get isPublishing(): boolean {
    return this.#publication.isBusy;
  }

  onNotice(notice: RosterNotice): void {
    this.#publication.onNotice(notice);
  }

  /** What an import would do. Changes nothing. @throws TeamError */
  async plan(rows: readonly RosterRow[], answers?: ImportAnswers): Promise<ImportPlan> {
    const { planImport, TeamList } = await editor();
    const list = new TeamList(await this.teams());
    return await derivingInBackground(() => planImport(list, rows, "add", answers));
  }

  /** Empty cells leave an existing team's fields as they are. @throws TeamError */
  async import(rows: readonly RosterRow[], answers?: ImportAnswers): Promise<ImportPlan> {
    await prepareVerifiers(rows);
    const { assertAnswered, planImport, TeamList } = await editor();
    const { dataDirectory, appearance } = this.#options;
    return await this.#edit(async (teams) => {
      const list = new TeamList(teams, await appearance());
      const plan = await derivingInBackground(() => planImport(list, rows, "add", answers));
      assertAnswered(plan.questions);
      const changes = await this.#store(list.recordsOf(plan.changes, (team) => this.#withNewKeys(team)));
      if (changes.length > 0)
        await writeIn(dataDirectory, async () => await LAST_IMPORT_FILE.write(dataDirectory, [...changes]));
      return plan;
    });
  }

  /** Takes back this machine's last import. The teams that it added stay after the start. @throws TeamError */
  async undoImport(): Promise<{ readonly staying: readonly string[]; readonly notes: readonly string[] }> {
    const { TeamList, undone } = await editor();
    const { dataDirectory } = this.#options;
    return await this.#edit(async (teams) => {
      const saved = LAST_IMPORT_FILE.read(dataDirectory);
      if (saved === undefined) throw new TeamError("DIKAST_NOT_FOUND", "there is no import to undo");
      const [list, hasStarted] = [new TeamList(teams), this.#hasStarted()];
      const earlier = list.changesOf(saved);
      const { changes, notes } = undone(list, earlier, (_, place) => (hasStarted ? place : undefined));
      await this.#store(list.recordsOf(changes, (team) => this.#withNewKeys(team)));
      LAST_IMPORT_FILE.remove(dataDirectory);
      const staying = earlier.flatMap(({ before, after }) =>
        hasStarted && before === null ? (after?.name ?? []) : [],
      );
      return { staying, notes };
    });
  }

  /** Returns the new team's id. @throws TeamError */
  async add(given: RosterRow): Promise<NodeId> {
    const { added, TeamList } = await editor();
    const { store, appearance } = this.#options;
    const taken = { has: (username: string) => store.withUsername(username).length > 0, add: () => undefined };
    const add = async (teams: readonly TeamRecord[]): Promise<NodeId> => {
      const list = new TeamList(teams, await appearance());
      const row = { ...given, username: given.username || newUsername(given.name, taken, new Map()) };
      // It is on no imported list, so it has no position.
      const team = { ...added(list, divisionSpeller(teams)(row)), places: {} };
      const [change] = await this.#store(list.recordsOf([{ before: null, after: team }], (same) => same));
      return existing(change?.after?.id);
    };
    // Only a roster that may be full is counted.
    return await this.#edit(add, () =>
      store.listedCount < ROSTER_TEAMS_MAX ? this.#concernedBy([], given) : undefined,
    );
  }

  /** @throws TeamError if it is too late for newcomers */
  assertAdmits(): void {
    const { live } = this.#options.machine.participant;
    if (live !== null && isOver(live.ledger.administration.timeline, this.#options.now()))
      throw new TeamError("DIKAST_REJECTED_CLOSED", "the contest is over");
  }

  /** Adds someone who registers herself, under the contest's rules. It reads no other team. @throws TeamError */
  async admit(newcomer: Pick<TeamRecord, "name" | "division" | "email" | "language">): Promise<NodeId> {
    const { machine, store, command, appearance } = this.#options;
    const { name, division } = newcomer;
    return await this.#editSingle(async () => {
      this.assertAdmits();

      // The sage applies the rules for registration to the new key and name.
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
    return await this.#editSingle(async () => {
      const team = existing(store.recordOf(id) ?? undefined);
      const record = this.#afterReset({ ...team, login: team.login ?? this.selfMadeLoginOf(id) }, "");
      await store.write([record], record.id === id ? [] : [id]);
      return record.id;
    });
  }

  /** Resolves when the log has the changes so far, or when that takes too long and continues in the background. */
  async untilLogged(): Promise<void> {
    await this.#publication.untilLogged();
  }

  /** Applies one change to all of these teams. @throws TeamError */
  async change(ids: readonly NodeId[], change: TeamChange): Promise<void> {
    const { edited, TeamList } = await editor();
    const edit = async (teams: readonly TeamRecord[]): Promise<void> => {
      const list = new TeamList(teams);
      const [chosen, own] = [new Set(ids), ids.map((id) => existing(list.get(id)))];
      // A division is spelled as the teams outside this edit spell it.
      const spelled = divisionSpeller(teams.filter(({ id }) => !chosen.has(id)))(change);
      const changes = edited(list, own, spelled).map((after, index) => ({ before: own[index] ?? null, after }));
      await this.#store(list.recordsOf(changes, (same) => same));
    };
    // Results are mailed from a final contest, so an address can still be corrected or removed then.
    await this.#edit(
      edit,
      () => this.#concernedBy(ids, change),
      Object.entries(change).every(([name, value]) => value === undefined || isContact(name)),
    );
    // The file for undoing the last import has the addresses too.
    if (change.email === "") LAST_IMPORT_FILE.remove(this.#options.dataDirectory);
  }

  /** An empty password is generated. Returns the team's id, which changes before the start. @throws TeamError */
  async reset(id: NodeId, password: string): Promise<NodeId> {
    return await this.#edit(
      async (teams) => {
        const team = existing(teams.find((candidate) => candidate.id === id));
        const record = this.#afterReset({ ...team, login: team.login ?? this.selfMadeLoginOf(id) }, password);
        await this.#options.store.write([record], record.id === id ? [] : [id]);
        return record.id;
      },
      () => [id],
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

  /**
   * Two machines that reset a team before the start give it two new keys, and so make two teams. This drops one. Only
   * one machine may call it, or each could drop the team that the other keeps.
   */
  async dropDoubles(): Promise<void> {
    const { machine, store } = this.#options;
    for (const person of store.peopleWithTwoLogins())
      await this.#editLock.withLock(async () => {
        const ids = this.#teamsWithLogin(person).map(({ id }) => id);
        const maps = machine.participant.live?.ledger.maps;
        const logged = ids.filter((id) => maps !== undefined && takesPart(maps, id));
        const kept = logged.length > 0 ? logged : [ids.find((id) => store.hasKeysOfLogin(id)) ?? ids[0]];
        for (const id of ids) if (!kept.includes(id)) await store.markReplaced(id);
      });
  }

  /** Call this when one of two logins has been chosen. It signs out the devices that have used the other. */
  async fitKeysToLogin(person: string): Promise<void> {
    const { store } = this.#options;
    await this.#editSingle(async () => {
      const teams = this.#teamsWithLogin(person);
      if (teams.length < 2 && teams.every(({ id }) => store.hasKeysOfLogin(id))) return;
      const renewed = (this.#hasStarted() ? teams : teams.slice(0, 1)).map((team) => this.#withNewKeys(team));
      await store.write(renewed, this.#hasStarted() ? [] : teams.map(({ id }) => id));
    });
  }

  /** Empty for one of a class's people, whose keys follow from her login. */
  #teamsWithLogin(person: string): readonly TeamRecord[] {
    return this.teamsOf(person).filter((team) => team.login !== null && team.person === undefined);
  }

  /** @throws TeamError */
  async remove(id: NodeId): Promise<void> {
    await this.#edit(
      async (teams) => {
        existing(teams.find((team) => team.id === id));
        if (this.#hasStarted())
          throw new TeamError(
            "DIKAST_ALREADY_OPEN",
            "the contest has started; disqualify the team or make it unofficial",
          );
        await this.#options.store.write([], [id]);
      },
      () => [id],
    );
  }

  /** Lets a class change the participations, even in a contest that is final or open only for reading. */
  async rewrite(work: (hasStarted: boolean) => Promise<{ readonly erases: boolean }>): Promise<void> {
    const { store, dataDirectory } = this.#options;
    const isChanged = await this.#editLock.withLock(async () => {
      const { revision } = store;
      await this.#publication.returnToLog();
      const { erases } = await work(this.#hasStarted());
      if (store.revision === revision) return false;
      // A class has its own undo, and an erased person must stay neither in this file nor in the roster's copy.
      LAST_IMPORT_FILE.remove(dataDirectory);
      await this.#publication.publishIfChanged();
      if (erases || this.#publication.isStopped) await this.saveCopy();
      return true;
    });
    if (isChanged && !this.#publication.isStopped) await this.untilLogged();
  }

  /** Brings `roster.csv` in the contest's folder up to date, which otherwise follows single edits after a while. */
  async saveCopy(): Promise<void> {
    await this.#publication.saveCopy();
  }

  /** These teams, and those that decide whether a name is free and how a division is spelled. Undefined for all. */
  #concernedBy(
    ids: readonly NodeId[],
    { name, username, division }: Pick<TeamChange, "name" | "username" | "division">,
  ): readonly NodeId[] | undefined {
    const chosen = new Set(ids);
    const model = division ? this.#options.store.findInDivision(division, (id) => !chosen.has(id)) : undefined;
    // Those who chose their division have no record.
    if (model === null) return undefined;
    const rivals = [name, username].flatMap((text) => (text ? this.idsCalled(text) : []));
    return [...new Set([...ids, ...rivals, ...(model === undefined ? [] : [model.id])])];
  }

  /** Returns the changes as they are stored. A new password before the start gives a team a new id. */
  async #store(given: readonly Change<TeamRecord>[]): Promise<readonly Change<TeamRecord>[]> {
    const changes = await derivingInBackground(() => withVerifiers(given));
    const removed = changes.flatMap(({ before, after }) =>
      before !== null && before.id !== after?.id ? before.id : [],
    );
    await this.#options.store.write(
      changes.flatMap(({ after }) => after ?? []),
      removed,
    );
    return changes;
  }

  #afterReset(team: TeamRecord, password: string): TeamRecord {
    return this.#withNewKeys({ ...team, login: { ...loginOf(team), ...passwordFields(password) } });
  }

  /** Before the start there is nothing to keep, so the team gets a new key. Afterwards it gets a new login key. */
  #withNewKeys(team: TeamRecord): TeamRecord {
    const login = loginOf(team);
    if (this.#hasStarted()) return { ...team, login: { ...login, loginKey: newSecretKey() } };
    const key = newSecretKey();
    return { ...team, id: idOfKey(key), login: { ...login, key, loginKey: null } };
  }

  /** @throws TeamError while the sages are signing the member list, when neither answer would be safe */
  #hasStarted(): boolean {
    const { machine } = this.#options;
    if (machine.participant.live === null && machine.sage()?.closed === true)
      throw new TeamError("DIKAST_OPENING", "the contest is starting; try again in a few seconds");
    return machine.participant.live !== null;
  }

  /** Runs `work` with all teams, or only the `concerned`, publishes what it stored, and waits briefly for the log. */
  async #edit<T>(
    work: (teams: readonly TeamRecord[]) => Promise<T>,
    concerned?: () => readonly NodeId[] | undefined,
    isAllowedWhenFinal = false,
  ): Promise<T> {
    const { machine } = this.#options;
    if (machine.participant.live?.ledger.administration.finalized != null && !isAllowedWhenFinal)
      throw new TeamError("DIKAST_FINALIZED", "the contest is final, so its teams cannot change");

    const result = await this.#editLock.withLock(async () => {
      const only = concerned?.();
      const outcome = await work(await this.teams(only));
      await (only === undefined ? this.#publication.publishLocally() : this.#publication.publishIfChanged());
      return outcome;
    });
    await this.untilLogged();
    return result;
  }

  /** An edit that reads no other team and does not wait for the log, so that a crowd can register at once. */
  async #editSingle<T>(work: () => Promise<T>): Promise<T> {
    return await this.#editLock.withLock(async () => {
      const result = await work();
      await this.#publication.publishIfChanged();
      return result;
    });
  }
}

/** The log does not have these fields. */
const isContact = (name: string): boolean => name === "email" || name === "language";

/**
 * Ties a contest to its class. The class's people are on the contest's desk too, so that a standby or a recovered
 * machine has them, and each member has a participation. Only what has changed since the last time is looked at.
 */
import Mutex from "p-mutex";
import * as v from "valibot";
import { currentTime, setTimeout } from "../../../system/clock/index.ts";
import { isOver } from "../../../protocol/contest/index.ts";
import { describedTeamOf } from "../../../protocol/ledger/administration/teams.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { stateFile } from "../../../system/files/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import { isEarlierProtocol } from "../../../protocol/model/protocol-versions.ts";
import { contestsIn, rootOf } from "../../node/config/index.ts";
import type { LwwMap } from "../../node/desk/index.ts";
import {
  outlastsContest,
  RETIRED,
  type Roster,
  type RosterNode,
  type TeamRecord,
  type TeamStore,
} from "../../node/roster/index.ts";
import { admit, isNewcomer, namesOfNodes, type Newcomer, withStanding } from "./club.ts";
import { followRegistry, hasPlainPasswords, notifyFollowers, readRegistry, saveEdit } from "./file.ts";
import { type Due, fitParticipations } from "./fitting.ts";
import type { Situation } from "./participations.ts";
import { withNames } from "./pseudonyms.ts";
import {
  classNamed,
  type ClassRecord,
  isErased,
  isPerson,
  mergedClass,
  type Person,
  personBehind,
  put,
  refuse,
  type Registry,
} from "./records.ts";
import { newerOnDesk, putOnDesk, takeOver } from "./replication.ts";

/** The class of contest.yaml, until the new sage has taken it over. */
const INITIAL_FILE = stateFile("initial-class.json", v.object({ id: v.string() }));
const GATHER_MS = 200;
const RETRY_MS = 3_000;
/** After these notices, anyone may need another look. */
const FOLLOW_ALL_AFTER: ReadonlySet<string> = new Set(["repair", "roster", "authority-passed"]);
const FOLLOW_TEAM_AFTER: ReadonlySet<string> = new Set(["admitted", "latecomer", "removed"]);
const FOLLOW_AFTER: ReadonlySet<string> = new Set(["caught-up", "contest-changed", "contest-ended"]);

interface Link {
  readonly record: ClassRecord;
  /** False for a club, and for a contest that had logged names before it joined the class. */
  readonly hidesNames: boolean;
}

/** How far the link has followed. If one of the circumstances changes, it starts again. */
interface Progress {
  readonly circumstances: readonly unknown[];
  /** It is another object once its file has been read again. The numbers are revisions. */
  readonly registry: Registry;
  readonly desk: number;
  readonly people: number;
  readonly teams: number;
  readonly disqualified: ReadonlySet<NodeId>;
}

export interface LinkOptions {
  readonly contest: string;
  readonly dataDirectory: string;
  readonly machine: NodeMachine;
  readonly desk: LwwMap;
  readonly store: TeamStore;
  readonly roster: Roster;
  readonly command: RosterNode["command"];
  readonly isOrganizer: () => boolean;
  readonly hasStandby: () => boolean;
  /** Reading a contest leaves plain passwords as they are, because 0.11.0 may still have to finish it. */
  readonly isReadOnly: boolean;
  readonly onError: (error: unknown) => void;
}

/** Returns its id. Call this before the contest is created, so that an unknown class stops it. @throws TeamError */
export async function keepInitialClass(
  name: string | null,
  dataDirectory: string,
  root = rootOf(dataDirectory),
): Promise<string | null> {
  const id = name === null ? null : classNamed(readRegistry(root), name).id;
  if (id === null) INITIAL_FILE.remove(dataDirectory);
  else await INITIAL_FILE.write(dataDirectory, { id });
  return id;
}

/** The id of the class whose contest was hosted from this folder. */
export function classOfFolder(root: string, folder: string): string | undefined {
  return readRegistry(root).contests.get(contestsIn(root).find(({ source }) => source === folder)?.contest ?? "");
}

export class ClassLink {
  readonly root: string;
  readonly #options: LinkOptions;
  /** An event goes to many pages, and is encoded once if it stays the same object. */
  #named = { revision: -1, values: new WeakMap<object, unknown>() };
  #progress: Progress | undefined;
  /** The teams that have come or gone since the last time. */
  readonly #dueTeams = new Set<NodeId>();
  #noticedRevision = -1;
  /** The people whose names were last reserved for their nodes. */
  #nodes: ReadonlySet<string> = new Set();
  readonly #followLock = new Mutex();
  #unfollow: (() => void) | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: LinkOptions) {
    this.#options = options;
    this.root = rootOf(options.dataDirectory);
  }

  /** Undefined if the contest belongs to no class. */
  get record(): ClassRecord | undefined {
    return this.#link()?.record;
  }

  /** Undefined unless the contest is a round of a club. */
  get club(): ClassRecord | undefined {
    const { record } = this;
    return record?.kind === "club" ? record : undefined;
  }

  get hasStarted(): boolean {
    return this.#options.machine.participant.live !== null;
  }

  get isOver(): boolean {
    return this.#options.machine.participant.live?.ledger.administration.finalized != null || this.#hasEnded;
  }

  async start(): Promise<void> {
    this.#unfollow = followRegistry(this.root, async () => await this.#tryToFollow());
    await this.#tryToFollow();
  }

  stop(): void {
    this.#unfollow?.();
    this.#unfollow = undefined;
    clearTimeout(this.#timer);
  }

  onNotice({ type, node }: { readonly type: string; readonly node?: NodeId }): void {
    if (this.#link() === undefined) return;
    if (type === "desk-changed") {
      // Most changes are visits, which concern neither the people nor the class.
      const { desk } = this.#options;
      const sections = [desk.section("person"), desk.section("participation")];
      const times = [desk.setting("class").changedAt(), desk.setting("class-progress").changedAt()];
      const revision = [...sections.map((each) => each.revision), ...times].reduce((sum, each) => sum + each);
      if (revision === this.#noticedRevision) return;
      this.#noticedRevision = revision;
    } else if (FOLLOW_ALL_AFTER.has(type)) this.#progress = undefined;
    else if (FOLLOW_TEAM_AFTER.has(type) && node !== undefined) this.#dueTeams.add(node);
    else if (!FOLLOW_AFTER.has(type)) return;
    this.#followSoon(GATHER_MS);
  }

  /** Puts the names in place of the log's pseudonyms, in a reply or an event. */
  named<T>(value: T): T {
    const { store } = this.#options;
    const names = store.namesBehindPseudonyms();
    if (names.size === 0 || typeof value !== "object" || value === null) return withNames(value, names);
    if (this.#named.revision !== store.revision) this.#named = { revision: store.revision, values: new WeakMap() };
    const { values } = this.#named;
    if (!values.has(value)) values.set(value, withNames(value, names));
    return values.get(value) as T;
  }

  /** Undefined for a member of the class, and for someone who has never been one. */
  departureOf(person: string): "left" | "undone" | undefined {
    const entry = this.#options.store.personOf(person);
    const place = isPerson(entry) ? entry.places[this.record?.id ?? ""] : undefined;
    if (place?.hasLeft !== true) return undefined;
    return place.isUndone === true ? "undone" : "left";
  }

  /** Resolves when the roster has everything that the class has now. @throws TeamError */
  async follow(): Promise<void> {
    await this.#followLock.withLock(async () => await this.#follow());
  }

  async #tryToFollow(): Promise<void> {
    await this.follow().catch((error: unknown) => {
      if (this.#unfollow !== undefined) this.#options.onError(error);
      this.#followSoon(RETRY_MS);
    });
  }

  #followSoon(inMs: number): void {
    if (this.#unfollow === undefined) return;
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      void this.#tryToFollow();
    }, inMs).unref();
  }

  #link(): Link | undefined {
    return this.#options.desk.setting("class").get() as Link | undefined;
  }

  async #follow(): Promise<void> {
    const { dataDirectory, machine, desk, store, roster, command, isOrganizer, hasStandby } = this.#options;
    const [last, dueTeams] = [this.#progress, [...this.#dueTeams]];
    // If this fails, the next time looks at everyone.
    this.#progress = undefined;
    this.#dueTeams.clear();
    if (!isOrganizer()) return;
    const initial = INITIAL_FILE.read(dataDirectory)?.id;
    await store.earlier.follow();
    const deskRevision = desk.revision;
    const onDesk = desk.section("person").changedSince(last?.registry === readRegistry(this.root) ? last.desk : 0);
    const link = await this.#followClass(initial, onDesk);
    if (link === undefined) return;
    const { id: classId, kind } = link.record;

    const ledger = machine.participant.live?.ledger;
    const isFinal = ledger?.administration.finalized != null;
    const isOpen = (await this.#noteProgress()) && !isFinal && !this.#hasEnded;
    const circumstances = [ledger, isOpen, isFinal, this.#hasEnded, hasStandby(), machine.sage() == null];
    const isSame = circumstances.every((each, index) => each === last?.circumstances[index]);
    const since = isSame && last?.registry === readRegistry(this.root) ? last : undefined;
    const disqualified = new Set(ledger?.administration.disqualified.keys());
    const teams = await roster.teams(
      since && [
        ...new Set([
          ...dueTeams,
          ...(desk.section("participation").changedSince(since.desk) as readonly NodeId[]),
          ...[...disqualified].filter((id) => !since.disqualified.has(id)),
          ...[...since.disqualified].filter((id) => !disqualified.has(id)),
        ]),
      ],
    );

    if (kind === "club") await this.#followNewcomers(classId, teams, since && dueTeams, disqualified);

    const registry = readRegistry(this.root);
    const reached = { people: registry.people.revision, teams: registry.teams.revision };
    const changed = since === undefined ? [...registry.people.keys()] : registry.people.changedSince(since.people);
    // Someone who takes no part here is copied only for a standby, so that erasing her need not open this contest.
    const isShared = (id: string): boolean => {
      const entry = registry.people.get(id);
      if (entry === undefined || outlastsContest(store.personOf(id))) return entry !== undefined;
      return hasStandby() && (!isPerson(entry) || entry.places[classId] !== undefined);
    };
    const moved = since === undefined ? [] : (registry.teams.changedSince(since.teams) as readonly NodeId[]);
    const due: Due = { people: [...changed, ...onDesk], teams: [...teams, ...(await roster.teams(moved))] };
    // After damage, and on a new standby, the records of some teams are missing. Their people are no newcomers.
    const logged = since === undefined ? [...(ledger?.administration.teams.values() ?? [])] : [];
    const isComplete = logged.every(({ id, enrolled }) => !enrolled || desk.section("participation").has(id));
    await roster.rewrite(async (hasStarted) => {
      await putOnDesk(registry, desk, changed.filter(isShared));
      const situation = this.#situation(link, hasStarted, isOpen && isComplete);
      await fitParticipations({ registry, desk, store, roster }, due, situation);
      return { erases: due.people.some((id) => isErased(registry.people.get(id))) };
    });

    const hasNode = (id: string): boolean => [registry.people.get(id)].find(isPerson)?.hasNode === true;
    const concernsNodes = since === undefined || changed.some((id) => hasNode(id) || this.#nodes.has(id));
    if (kind === "club" && machine.sage() != null && concernsNodes) {
      this.#nodes = new Set([...registry.people.keys()].filter(hasNode));
      await command({ type: "reserve-names", names: namesOfNodes(registry, classId) });
    }
    if (initial !== undefined) INITIAL_FILE.remove(dataDirectory);
    if (isComplete || !isOpen)
      this.#progress = { circumstances, registry, desk: deskRevision, ...reached, disqualified };
  }

  /** The registry takes over the desk's class and these of its people. Undefined if the contest has no class. */
  async #followClass(initial: string | undefined, people: readonly string[]): Promise<Link | undefined> {
    const { contest, desk, store, isReadOnly } = this.#options;
    const before = this.#link();
    const known = readRegistry(this.root);
    const own = before && known.classes.get(before.record.id);
    const isNewer = before !== undefined && mergedClass(own, before.record) !== own;
    const added = known.contests.has(contest) ? undefined : (before?.record.id ?? initial);
    const hasClass = added !== undefined || known.contests.has(contest);
    const versions = hasClass ? newerOnDesk(known, desk, store, people) : [];
    if (added !== undefined || versions.length > 0 || isNewer || (!isReadOnly && hasPlainPasswords(this.root)))
      await this.#save((latest) => {
        if (added !== undefined && !latest.contests.has(contest)) latest.contests.set(contest, added);
        if (before !== undefined)
          latest.classes.set(before.record.id, mergedClass(latest.classes.get(before.record.id), before.record));
        takeOver(latest, contest, versions);
      });

    const { classes, contests } = readRegistry(this.root);
    const record = classes.get(contests.get(contest) ?? "");
    if (record === undefined) return undefined;
    const link = { record, hidesNames: before?.hidesNames ?? (initial !== undefined && record.kind === "class") };
    // Another machine's newer record may have arrived meanwhile.
    if (record.revision > (this.record?.revision ?? -1)) await desk.setting("class").set({ ...link });
    return link;
  }

  async #save(work: (registry: Registry) => unknown): Promise<void> {
    await saveEdit(this.root, work, { keepsPasswords: this.#options.isReadOnly });
    void notifyFollowers(this.root);
  }

  get #hasEnded(): boolean {
    const { live, now, clock } = this.#options.machine.participant;
    return live !== null && isOver(live.ledger.administration.timeline, Math.max(now, currentTime() + clock.offsetMs));
  }

  /** `teams` still compete, and `noticed` may have been banned. Someone who only came to practise has no row. */
  async #followNewcomers(
    club: string,
    teams: readonly TeamRecord[],
    noticed: readonly NodeId[] | undefined,
    disqualified: ReadonlySet<NodeId>,
  ): Promise<void> {
    const { contest, machine, desk, store, roster } = this.#options;
    const [registry, ledger] = [readRegistry(this.root), machine.participant.live?.ledger];
    const isExcluded = (id: NodeId): boolean => disqualified.has(id) || roster.isShutOut(id);
    const newcomers: Newcomer[] = [];
    for (const team of teams) {
      const { id, login } = team;
      const person = store.participationOf(id)?.person ?? id;
      const hasRow = ledger === undefined || ledger.standings.teams.has(id);
      if (!hasRow || isExcluded(id) || team.isErased || login?.issue === RETIRED) continue;
      if (!isNewcomer(registry, club, id, person) || (await roster.awaitsRecord(id))) continue;
      const isNode = login === null && (await roster.guestNameOf(id)) === undefined;
      newcomers.push({
        team,
        person,
        version: store.personOf(person) && desk.section("person").versioned(person),
        isNode,
      });
    }
    const standingOf = (latest: Registry, id: NodeId): Person | undefined => {
      const person = personBehind(latest, id, store.participationOf(id)?.person);
      return isPerson(person) && person.firstTeam === id
        ? withStanding(person, club, contest, isExcluded(id))
        : undefined;
    };
    // After the end she has become a member for good.
    const judged = this.#hasEnded ? [] : [...teams.map(({ id }) => id), ...(noticed ?? store.all().keys())];
    const changing = judged.filter((id) => standingOf(registry, id) !== undefined);
    if (newcomers.length + changing.length === 0) return;
    await this.#save((latest) => {
      for (const newcomer of newcomers) admit(latest, club, contest, newcomer);
      for (const person of changing.flatMap((id) => standingOf(latest, id) ?? [])) put(latest.people, person);
    });
  }

  /** Returns whether this machine knows the contest's end. @throws TeamError if it has missed the start */
  async #noteProgress(): Promise<boolean> {
    const { machine, desk } = this.#options;
    const ledger = machine.participant.live?.ledger;
    const progress = desk.setting("class-progress");
    const noted = progress.get() ?? -1;
    if (ledger === undefined) {
      if (noted >= 0) throw refuse("DIKAST_STARTING", "this machine has not received the contest's log yet");
      return true;
    }
    const movedAt = ledger.administration.orders.findLast(({ action }) => action.type === "extend")?.at ?? 0;
    if (movedAt > noted) await progress.set(movedAt);
    return ledger.blockAt >= noted;
  }

  #situation({ record, hidesNames }: Link, hasStarted: boolean, takesNewcomers: boolean): Situation {
    const { contest, machine, store } = this.#options;
    const ledger = machine.participant.live?.ledger;
    const isFinal = ledger?.administration.finalized != null;
    return {
      contest,
      classId: record.id,
      hidesNames,
      hasStarted,
      hasEnded: this.#hasEnded,
      takesNewcomers,
      // The log of a contest that can only be read learns no new login.
      canSignOut: !isEarlierProtocol(machine.manifest() ?? {}),
      hasDropped: (id) => store.hasDropped(id),
      isUnofficial: (id) => ledger !== undefined && describedTeamOf(ledger, id)?.unofficial === true,
      isFinalWithoutLogin: (id) => isFinal && ledger.administration.teams.get(id)?.enrolled !== true,
    };
  }
}

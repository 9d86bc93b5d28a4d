/** A running node, assembled from its network, store, machines, sandbox and problems. */
import type { JudgeProfile, Sandbox } from "../../../sandbox/index.ts";
import type { SageConfig } from "../../../sage/index.ts";
import type { ParticipantState } from "../../../sessions/index.ts";
import {
  type ContestId,
  instant,
  type Manifest,
  type NodeId,
  type SignedMessage,
  type Signer,
} from "../../../protocol/model/index.ts";
import { Driver } from "../driver/index.ts";
import type { Connectivity, Libp2pNetwork, PeerStatus, ReachStatus } from "../network/index.ts";
import { section } from "../store/index.ts";
import { laneOf } from "./message-priority.ts";
import type { Logger } from "./logging.ts";
import { judgeWith } from "./judging.ts";
import type { Authority, AuthorityReply } from "./authority.ts";
import { troubleInContest, troubleOfOnlySage } from "../network/connectivity.ts";
import { NetworkWatch } from "./network-watch.ts";
import { inviteAddresses } from "../organizer/addresses.ts";
import type { Practice } from "../practice/index.ts";
import { practiceOn } from "./practice.ts";
import { organizerServices } from "./organizer-services.ts";
import type { Organizing } from "./organizing.ts";
import { type NodeMachine } from "../../../sessions/core/index.ts";
import type { OrganizedContest } from "../organizer/index.ts";
import type { ProblemView } from "./problem-text.ts";
import { ContestPacks } from "./contest-packs.ts";
import { ContestProblems, type ReleasedKey, type ReplacedNotice } from "./contest-problems.ts";
import { type LibraryDamage, ProblemLibrary, type ProblemStatus } from "./problem-library.ts";
import { type Check, DiskWatch, inviteCheck, reachCheck, type Readiness } from "../readiness/index.ts";
import { checkReadiness } from "./diagnostics.ts";
import type { NodeCounters, NodeNotice, NodeOptions, NoticeListener } from "./options.ts";
import { NoticeHub } from "./notice-hub.ts";
import { SuccessorSearch } from "./successor-search.ts";
import { StoredResults } from "./stored-results.ts";
import { type StoredContest, storedContest } from "./stored-contest.ts";
import { ProblemAccess, type TestsWanted, type TestsWork } from "./problem-access.ts";
import { type Enroller, serveEnrollment } from "../enrollment/index.ts";
import { hasAutomaticSlots, type Settings, SettingsError } from "../config/index.ts";
import { SLOTS_MAX } from "../../../protocol/model/messages/registration.ts";
import type { Escrow } from "../escrow/index.ts";
import type { Tracing } from "../tracing/index.ts";
import { DamageReport } from "./damage.ts";
import { storedProfile } from "./judge-record.ts";
import { type Hardware, readHardware, slotsInMemory } from "./slots.ts";
import { warmUp } from "./warm-up.ts";
import { ForumPoster } from "./forum-poster.ts";
import { BatteryWatch } from "./battery-watch.ts";
import { LanguageLoader } from "./language-loader.ts";
import { servesOthers, WorkForecast } from "./work-forecast.ts";
import { CopyWatch } from "./copy-watch.ts";
import { withTitles } from "../../../protocol/model/hidden-titles.ts";

export type { NodeCounters, NodeNotice, NodeOptions, NoticeListener };

type LimitChanges = { readonly [Name in keyof RunningNode["limits"]]?: RunningNode["limits"][Name] | undefined };

export class RunningNode {
  readonly id: NodeId;
  readonly contest: ContestId;
  readonly settings: Settings;
  readonly isReadOnly: boolean;
  readonly library: ProblemLibrary;
  /** Judge profile of this node's own sandbox. */
  readonly profile: JudgeProfile;
  /** The node's stored contest data, for exports. */
  readonly archived: StoredContest;
  /** Services for the contest's organizers. */
  readonly organizing: Organizing;
  readonly tracing: Tracing;
  readonly escrow: Escrow;
  readonly successors: SuccessorSearch;
  readonly forum: ForumPoster;
  readonly #copies: CopyWatch;
  readonly practice: Practice;
  readonly damage: DamageReport;
  readonly languages: LanguageLoader;
  readonly battery: BatteryWatch;
  readonly #forecast = new WorkForecast();
  #forecastTimer: NodeJS.Timeout | undefined;
  readonly #authority: Authority;
  readonly #disk: DiskWatch;
  readonly #networkWatch = new NetworkWatch(() => this.connectivity());
  readonly #machine: NodeMachine;
  readonly #results: StoredResults;
  readonly #driver: Driver;
  readonly #network: Libp2pNetwork;
  readonly #sandbox: () => Promise<Sandbox>;
  readonly #problems: ContestProblems;
  readonly #packs: ContestPacks;
  readonly #access: ProblemAccess;
  readonly #notices: NoticeHub;
  readonly #logger: Logger;
  readonly #onArrival: NodeOptions["onMessage"];
  /** As it was at the start. Undefined once the owner has chosen a number of slots. */
  #hardwareOfSlots: Hardware | undefined;
  #rejection: string | null = null;
  #warmUp: AbortController | undefined;

  /** Use `startNode`. */
  constructor(
    options: NodeOptions,
    network: Libp2pNetwork,
    machine: NodeMachine,
    library: ProblemLibrary,
    slots: number,
    profile: JudgeProfile,
    signer: Signer,
    sageConfig: (organized: OrganizedContest) => SageConfig,
  ) {
    this.id = network.id;
    this.contest = options.contest;
    this.settings = options.settings;
    this.isReadOnly = options.isReadOnly === true;
    this.library = library;
    this.profile = profile;
    this.archived = storedContest(options, this.id, machine);
    this.#notices = new NoticeHub(options.logger);
    this.#machine = machine;
    this.#network = network;
    this.#packs = new ContestPacks({
      manifest: () => machine.manifest(),
      library,
      files: this.archived.files,
      sandbox: options.sandbox,
      profile,
      logger: options.logger,
    });
    const { sandbox } = this.#packs;
    this.#sandbox = sandbox;
    const { dataDirectory } = options.settings;
    this.damage = new DamageReport(dataDirectory, machine, () => this.emit({ type: "damage-changed" }));
    this.practice = practiceOn({ id: this.id, dataDirectory, machine, library, sandbox });
    this.#logger = options.logger;
    this.#onArrival = options.onMessage;
    this.#problems = new ContestProblems({
      library,
      machine,
      files: this.archived.files,
      keys: section(options.store, "library/"),
      rootKeys: () => this.organized?.problemKeys,
      sandbox: slots === 0 ? null : sandbox,
      logger: options.logger,
    });
    this.#access = new ProblemAccess(
      this.#problems,
      library,
      sandbox,
      () => this.manifest()?.checkedRuns !== false || this.practice.areTestsReleased(),
      () => this.manifest(),
    );
    this.#results = new StoredResults(machine);
    const hasAutomatic = hasAutomaticSlots(options.settings);
    this.#hardwareOfSlots = hasAutomatic ? (options.hardware ?? readHardware()) : undefined;
    const judge = judgeWith(
      sandbox,
      library,
      (language) => this.#packs.canJudge(language),
      ({ limits }) => this.#fitSlots(limits.memoryMiB),
    );
    const alterOutcome = options.alterOutcome ?? ((_request, outcome) => outcome);
    this.#driver = new Driver({
      machine: this.#results,
      store: section(options.store, "machine/"),
      network,
      judge: async (request, hooks) => {
        const outcome = await judge(request, hooks);
        return outcome.type === "paused" ? outcome : await alterOutcome(request, outcome);
      },
      // The machine keeps to the slots, which can change. The quick lane is one more.
      slots: SLOTS_MAX + 1,
      isReadOnly: this.isReadOnly,
      now: () => instant(Date.now()),
      laneOf,
      onNotice: (notice) => this.#onNotice(notice),
      onRefused: (from, kind, outcome, code) => {
        if (outcome === "reject") this.#logger.warn({ from, kind, code }, "message rejected");
        else this.#logger.debug({ from, kind, code }, "message ignored");
      },
      onFatal: (error) => options.onFatal(error),
    });
    this.#disk = new DiskWatch({
      directory: options.settings.dataDirectory,
      onChange: (level, text) => {
        this.#logger[level === "roomy" ? "info" : "warn"]({ level }, text);
        this.emit({ type: "disk-changed", level, text } as NodeNotice);
      },
    });
    // A shared evaluator loads its languages itself.
    const preloads = slots > 0 && profile.sandbox === "wasm" && this.settings.evaluator === "";
    this.languages = new LanguageLoader({
      sandbox,
      languages: () =>
        preloads && this.settings.warmUp !== "off"
          ? (this.manifest()?.languages ?? []).filter((each) => this.#packs.isHere(each) && this.#packs.canJudge(each))
          : [],
      onFailed: (error) => this.#logger.warn({ err: error }, "the languages could not be loaded ahead of time"),
    });
    this.battery = new BatteryWatch({
      node: this,
      lowPercent: this.settings.lowBattery,
      onChange: (isLow, text) => {
        this.#logger.info({ isLow }, text);
        this.emit({ type: "battery-changed", isLow, text } as NodeNotice);
      },
    });
    const parts = { machine, network, signer, slots, sageConfig, problems: this.#problems, files: this.archived.files };
    const emit = (notice: NodeNotice): void => this.emit(notice);
    const services = organizerServices(options, { ...parts, driver: this.#driver, disk: this.#disk, emit });
    this.organizing = services.organizing;
    this.tracing = services.tracing;
    this.escrow = services.escrow;
    this.#copies = new CopyWatch(network.host);
    this.successors = new SuccessorSearch(machine, network);
    this.#authority = services.authority;
    this.forum = new ForumPoster({
      machine,
      signer,
      emit,
      desk: this.organizing.desk,
      dataDirectory,
      organized: () => (this.organizing.isOrganizer ? this.organized : undefined),
      sages: () => this.sages(),
      registered: () => machine.sage()?.everybody ?? 0,
    });
    this.subscribe((notice) => this.organizing.onNotice(notice));
  }

  /** Answers the network's requests to this node as a sage. */
  get sageSource(): Authority {
    return this.#authority;
  }

  async start(sages: NodeOptions["sages"]): Promise<void> {
    await this.#results.load(this.archived.store);
    this.#packs.original = await storedProfile(this.archived.store, this.manifest()?.judgeProfile ?? "");
    if (this.isReadOnly) return await this.#startReading();
    await this.organizing.start();
    await this.escrow.start();
    await this.#copies.start();
    this.#driver.start();
    if (this.settings.warmUp === "on") void this.#startWarmUp();
    this.#disk.start();
    this.#networkWatch.start((notice) => this.emit(notice));
    await this.#network.start({
      onMessage: (from, message) => this.#onMessage(from, message),
      onGossip: (from, message) => {
        this.#onArrival?.(message);
        return this.#driver.onGossip(from, message);
      },
      onLineMeasured: (line) => this.#driver.onLineMeasured(line),
      onPeerConnected: (peer) => {
        this.#logger.debug({ peer }, "peer connected");
        this.#driver.onPeerConnected(peer);
        this.library.peerConnected();
      },
      onPeerDisconnected: (peer) => {
        this.#logger.debug({ peer }, "peer disconnected");
        this.#driver.onPeerDisconnected(peer);
      },
    });
    for (const { id, addresses } of sages) this.#network.remember(id, addresses, true);
    this.#rememberSages();
    this.successors.start();
    this.#problems.expect();
    this.#packs.expect();
    this.#fetchDamagedBundles();
    // Fetches everything, in case another sage fails.
    if (this.organized !== undefined) this.#problems.keepOpenBundles(0);
    void this.#authority.takeOver();
    if (this.organized?.authorities !== undefined || this.sages().length > 1) await this.organizing.introduce();
    await this.practice.submissions.load();
    await this.organizing.resume();
    this.forum.start();
    this.#forecastTimer = setInterval(() => this.#followForecast(), FORECAST_INTERVAL_MS).unref();
    this.#followForecast();
  }

  #followForecast(): void {
    const status = this.#machine.status();
    // With `warm-up: on`, the machine is a dedicated judge.
    const isExpected = this.#forecast.isWorkExpected(status) || this.settings.warmUp === "on";
    const onFailed = (error: unknown): void => this.#logger.warn({ err: error }, "the node could not adapt its work");
    this.languages.expectWork(isExpected).catch(onFailed);
    const isContestant = status.role === "participant" && !servesOthers(status) && !this.isWarmingUp;
    if ((isExpected && isContestant) || this.battery.isLow) this.battery.check().catch(onFailed);
  }

  get isWarmingUp(): boolean {
    return this.#warmUp !== undefined;
  }

  async #startWarmUp(): Promise<void> {
    this.#warmUp = new AbortController();
    const { signal } = this.#warmUp;
    try {
      await warmUp(this, this.#sandbox, signal);
      this.#logger.info("the warm-up has finished");
    } catch (error) {
      if (!signal.aborted) this.#logger.warn({ err: error }, "the warm-up did not finish");
    }
    this.#warmUp = undefined;
  }

  async #startReading(): Promise<void> {
    this.organizing.roster.stop();
    await this.organizing.desk.load();
    this.#driver.start();
    this.#problems.expect();
    this.#packs.expect();
    await this.practice.submissions.load();
    await this.organizing.classLink.start();
  }

  /** Puts the names of a class in place of the log's pseudonyms. */
  named<T>(value: T): T {
    return withTitles(this.organizing.classLink.named(value), this.#problems.titles(), this.manifest()?.problems);
  }

  /** Set if this node is, or has been, a sage. */
  get organized(): OrganizedContest | undefined {
    return this.#authority.organized;
  }

  /** The current sages and their addresses. */
  sages(): NodeOptions["sages"] {
    const seats = this.#machine.seats();
    return (seats?.holders() ?? []).map((id) => {
      const told = seats?.addressesOf(id) ?? [];
      // The manifest does not have the addresses of a sage that has moved.
      const moved = id === this.id ? this.organized?.addresses : undefined;
      const own = moved ?? (id === this.id && told.length === 0 ? this.addresses() : told);
      return { id, addresses: inviteAddresses(own, id === this.id ? this.addresses() : []) };
    });
  }

  async serveEnrollment(enrollers: readonly Enroller[]): Promise<void> {
    await serveEnrollment(this.#network.host, this.id, enrollers);
  }

  /** @see Authority */
  async transferAuthority(to: NodeId | null, force: boolean): Promise<AuthorityReply> {
    return to === null ? await this.#authority.takeBack(force) : await this.#authority.transferTo(to);
  }

  #rememberSages(): void {
    if (this.isReadOnly) return;
    for (const { id, addresses } of this.sages()) if (id !== this.id) this.#network.remember(id, addresses, true);
    // A machine that this one has replaced must learn of that if it returns.
    const seats = this.organized?.authorities === undefined ? null : this.#machine.seats();
    for (const id of seats?.formerHolders() ?? []) this.#network.remember(id, seats?.addressesOf(id) ?? [], true);
  }

  /** @see Driver.command */
  command(body: { readonly type: string }, onReply: (body: unknown, final: boolean) => void): (() => void) | undefined {
    return this.#driver.command(body, (reply, final) => onReply(this.#networkWatch.explain(reply), final));
  }

  /** How many submissions it judges at a time. */
  get slots(): number {
    return this.state.slots;
  }

  /** Lasts until the node stops. Running tests finish first. @throws SettingsError */
  async setSlots(slots: number): Promise<void> {
    const atStart = this.state.config.capabilities.slots;
    if (!Number.isInteger(slots) || slots < 0 || slots > SLOTS_MAX)
      throw new SettingsError(`slots is ${slots}; expected a number from 0 to ${SLOTS_MAX}`);
    // A node that started without slots has registered no languages, and a pool of containers cannot grow.
    if (slots > atStart && (atStart === 0 || this.profile.sandbox === "docker"))
      throw new SettingsError(`this node started with --slots ${atStart}; restart it with --slots ${slots}`);
    this.#hardwareOfSlots = undefined;
    await this.#changeSlots(slots);
  }

  /** Lowers automatic slots for a problem's memory limit, which the manifest does not state. Returns their number. */
  #fitSlots(limitMiB: number): number {
    const fitting = this.#hardwareOfSlots === undefined ? this.slots : slotsInMemory(this.#hardwareOfSlots, limitMiB);
    if (fitting >= this.slots) return this.slots;
    this.#logger.info({ slots: fitting, limitMiB }, "fewer slots fit into memory at this problem's limit");
    // If the node is busy, the next evaluation tries again.
    this.#changeSlots(fitting).catch(() => undefined);
    return fitting;
  }

  async #changeSlots(slots: number): Promise<void> {
    (await this.#sandbox()).resize?.(Math.max(1, slots));
    await new Promise((resolve, reject) => {
      const command = { type: "set-slots", slots };
      if (this.command(command, resolve) === undefined) reject(new SettingsError("the node is busy; try again"));
    });
  }

  /** `relayLimit` is in Mbit/s, and null if there is none. */
  get limits(): { readonly slots: number; readonly cacheMib: number; readonly relayLimit: number | null } {
    const { relayLimit } = this.#network;
    const cacheMib = this.library.cacheBytesMax / 2 ** 20;
    return { slots: this.slots, cacheMib, relayLimit: relayLimit < Number.MAX_SAFE_INTEGER ? relayLimit : null };
  }

  /** Lasts until the node stops. @throws SettingsError, and then nothing has changed */
  async setLimits({ slots, cacheMib, relayLimit }: LimitChanges): Promise<void> {
    if (slots !== undefined) await this.setSlots(slots);
    if (cacheMib !== undefined) await this.library.limitCache(cacheMib * 2 ** 20);
    if (relayLimit !== undefined) await this.#network.limitRelaying(relayLimit ?? Number.POSITIVE_INFINITY);
    this.#logger.info(this.limits, "the limits were changed");
  }

  status(): ReturnType<NodeMachine["status"]> {
    return this.#networkWatch.explain(this.#machine.status());
  }

  /** Read-only, for views that must be current. Notices are sent as soon as a change is durable. */
  get state(): ParticipantState {
    return this.#machine.participant;
  }

  /** The state's clock advances only with events. This is a view of it at the current time. */
  stateNow(): ParticipantState {
    const { state } = this;
    const now = instant(Math.max(state.now, Math.floor(Date.now() + state.clock.offsetMs)));
    return Object.create(state, { now: { value: now } }) as ParticipantState;
  }

  /** @see NetworkWatch.explain */
  explain<Reply>(reply: Reply): Reply {
    return this.#networkWatch.explain(reply);
  }

  /** Resolves a short name or a scoreboard label to the problem's short name. */
  problemNamed(text: string): string | undefined {
    return this.#problems.named(text);
  }

  /** Whether this node can take part. Loads the contest's languages, and runs the sandbox's self-test. */
  async readiness(): Promise<Readiness> {
    // The last forecast may be older than the manifest, and decides whether the languages stay loaded.
    this.#followForecast();
    const parts = { machine: this.#machine, network: this.#network, packs: this.#packs, rejection: this.#rejection };
    return await checkReadiness(this, parts);
  }

  /** The contest's problems, each with its download state. */
  problems(): readonly ProblemView[] {
    return this.#problems.views();
  }

  async statement(text: string): ReturnType<ProblemAccess["statement"]> {
    return await this.#access.statement(text);
  }

  async testCount(...wanted: Parameters<ProblemAccess["testCount"]>): Promise<number> {
    return await this.#access.testCount(...wanted);
  }

  async withTests<T>(tests: TestsWanted, signal: AbortSignal, work: TestsWork<T>): Promise<T> {
    return await this.#access.withTests(tests, signal, work);
  }

  async testRun(...run: Parameters<ProblemAccess["testRun"]>): ReturnType<ProblemAccess["testRun"]> {
    return await this.#access.testRun(...run);
  }

  /** What guests' browsers need to run programs, unless this node is to run them all. */
  get forBrowsers(): Pick<ProblemAccess, "runKit" | "toolchain"> | undefined {
    return this.settings.guestsRun === "browser" ? this.#access : undefined;
  }

  subscribe(listener: NoticeListener): () => void {
    return this.#notices.subscribe(listener);
  }

  subscribeUnfiltered(listener: NoticeListener): () => void {
    return this.#notices.subscribeUnfiltered(listener);
  }

  emit(notice: NodeNotice): void {
    this.#notices.emit(notice);
  }

  addresses(): readonly string[] {
    return this.#network.addresses();
  }

  peers(): readonly PeerStatus[] {
    return this.#network.peers();
  }

  problemDamaged(damage: LibraryDamage): void {
    this.#logger.error(damage, "a problem's files were damaged");
    this.damage.report(damage, this.id);
    this.#fetchDamagedBundles();
  }

  #fetchDamagedBundles(): void {
    void this.damage.fetchBundles(async (bundle) => {
      await this.library.keep([bundle], 0);
      return await this.archived.files.isComplete(bundle);
    });
  }

  /** Receives the library's progress. */
  problemChanged(status: ProblemStatus): void {
    if (!status.problem.startsWith("#")) this.emit({ type: "problem-changed", ...this.#problems.asShown(status) });
    if (status.state === "open") this.#problems.opened(status.problem);
  }

  /** Null if it is not known yet. */
  manifest(): Manifest | null {
    return this.#machine.manifest() ?? null;
  }

  /** Null if there is enough room. */
  diskWarning(): string | null {
    return this.#disk.warning;
  }

  /** @see Libp2pNetwork.reach */
  reach(): ReachStatus {
    return this.#network.reach();
  }

  connectivity(): Connectivity {
    const network = this.#network.connectivity();
    const copy = this.#copies.warning();
    if (copy !== undefined) return { ...network, trouble: copy };
    const [first, second] = this.organizing.organizers();
    if (first === this.id && second === undefined) return { ...network, trouble: troubleOfOnlySage(network.trouble) };
    if (this.state.live === null) return network;
    return { ...network, trouble: troubleInContest(network.trouble, this.organized !== undefined) };
  }

  /** Whether others can reach this node. For a sage that depends on the addresses in its invite. */
  reachability(): Check {
    const own = this.sages().find(({ id }) => id === this.id);
    if (own === undefined) return reachCheck(this.reach(), false);
    const check = inviteCheck(own.addresses, this.connectivity(), this.settings.internet === "on");
    // The invite also has the other sages' addresses.
    const isPartial = this.sages().length > 1 && check.text.startsWith("the invite");
    return isPartial ? { ...check, text: `this machine's part of ${check.text}` } : check;
  }

  counters(): NodeCounters {
    return { network: this.#network.counters(), driver: this.#driver.counters() };
  }

  /** Shuts down in order: it stops taking work, stores and sends what was decided, and closes the connections. */
  /**
   * Kills a node that shares its process with others. It drops its unfinished work and resets its connections at once,
   * so its peers get no last message. Resolves when its resources are released.
   */
  async crash(): Promise<void> {
    const halted = this.#driver.crash();
    for (const connection of this.#network.host.getConnections()) connection.abort(new Error("the node crashed"));
    await Promise.all([halted, this.#network.stop()]);
    await this.stop();
  }

  /** See {@link Libp2pNetwork.block}. */
  block(peers: readonly NodeId[]): void {
    this.#network.block(peers);
  }

  /** For the demo and tests: handles a message as if its signer had sent it. It is checked like any other. */
  receive(message: SignedMessage): void {
    this.#driver.onMessage(message.signer, message);
  }

  async stop(): Promise<void> {
    this.#warmUp?.abort();
    clearInterval(this.#forecastTimer);
    this.languages.stop();
    await this.forum.stop();
    await this.practice.submissions.stop();
    await this.#problems.stop();
    this.#authority.stop();
    this.organizing.stop();
    this.escrow.stop();
    this.successors.stop();
    this.#copies.stop();
    this.damage.stop();
    this.#disk.stop();
    this.#networkWatch.stop();
    this.library.close();
    await this.#driver.stop();
    await this.#network.stop();
    await (await this.#sandbox()).close();
  }

  #onMessage(from: NodeId, message: SignedMessage): void {
    this.#onArrival?.(message);
    this.#driver.onMessage(from, message);
  }

  #onNotice(notice: NodeNotice): void {
    this.tracing.record(notice);
    if (notice.type === "contest-known" || notice.type === "registered" || notice.type === "roster") {
      this.#rememberSages();
      this.#problems.expect();
      this.#packs.expect();
    }
    if (notice.type === "roster") this.#problems.noteMemberList();
    if (notice.type === "registration-rejected")
      this.#rejection = (notice as { readonly reason?: string }).reason ?? "";
    if (notice.type === "leader-elected" && "scope" in notice && notice.scope === "central") this.library.settled();
    if (notice.type === "authority-passed" && !this.isReadOnly) {
      this.#rememberSages();
      // Deferred, because the machine is in the middle of a step.
      setImmediate(() => void this.#authority.takeOver());
      setImmediate(() => void this.organizing.introduce());
    }
    if (notice.type === "keys-released" && "keys" in notice) {
      // Deferred until the rush of the start is over.
      this.#problems.keepOpenBundles(OPEN_BUNDLES_MS * (1 + Math.random()));
      this.#problems.release(notice.keys as readonly ReleasedKey[]);
    }
    if (notice.type === "keys-received" || notice.type === "contest-changed") this.#problems.unlock();
    if (notice.type === "lobby-changed" || notice.type === "authority-passed")
      setImmediate(() => this.#problems.expect());
    if (notice.type === "problem-replaced") this.#problems.replace(notice as ReplacedNotice);
    const explained = notice.type === "submission-waits" ? this.explain(notice) : notice;
    this.#notices.fromMachine(notice, this.#machine.mayRead(notice) ? explained : undefined);
  }
}

const OPEN_BUNDLES_MS = 20_000;
const FORECAST_INTERVAL_MS = 5_000;

/** A running node, assembled from its network, store, machines, sandbox and problems. */
import type { JudgeProfile } from "../../../sandbox/index.ts";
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
import type { Budget, Connectivity, Libp2pNetwork, PeerStatus, ReachStatus } from "../network/index.ts";
import { section } from "../store/index.ts";
import { laneOf } from "./message-priority.ts";
import type { Logger } from "./logging.ts";
import { judgeWith } from "./judging.ts";
import type { Authority, AuthorityReply } from "./authority.ts";
import { NetworkWatch } from "./network-watch.ts";
import type { Practice } from "../practice/index.ts";
import { practiceOn } from "./practice.ts";
import { organizerServices } from "./organizer-services.ts";
import type { Organizing } from "./organizing.ts";
import { type NodeMachine } from "../../../sessions/core/index.ts";
import type { OrganizedContest } from "../organizer/index.ts";
import type { ProblemView } from "./problem-text.ts";
import { ContestPacks } from "./contest-packs.ts";
import { ContestProblems } from "./contest-problems.ts";
import { type LibraryDamage, ProblemLibrary, type ProblemStatus } from "./problem-library.ts";
import { type Check, DiskWatch, type Readiness } from "../readiness/index.ts";
import { checkReadiness } from "./diagnostics.ts";
import type { NodeCounters, NodeNotice, NodeOptions, NoticeListener } from "./options.ts";
import { NoticeHub } from "./notice-hub.ts";
import { SuccessorSearch } from "./successor-search.ts";
import { StoredResults } from "./stored-results.ts";
import { type StoredContest, storedContest } from "./stored-contest.ts";
import { ProblemAccess, type TestsWanted, type TestsWork } from "./problem-access.ts";
import { type Enroller, serveEnrollment } from "../enrollment/index.ts";
import type { Settings } from "../config/index.ts";
import { SLOTS_MAX } from "../../../protocol/model/messages/registration.ts";
import type { Escrow } from "../escrow/index.ts";
import type { Tracing } from "../tracing/index.ts";
import { DamageReport } from "./damage.ts";
import { storedProfile } from "./judge-record.ts";
import { ForumPoster } from "./forum-poster.ts";
import type { BatteryWatch } from "./battery-watch.ts";
import type { LanguageLoader } from "./language-loader.ts";
import { CopyWatch } from "./copy-watch.ts";
import { withTitles } from "../../../protocol/model/hidden-titles.ts";
import { connectivityOf, currentSages, reachabilityOf, rememberSages } from "./contacts.ts";
import { Preparation } from "./preparation.ts";
import { updateProblems } from "./problem-notices.ts";
import { type LimitChanges, type Limits, ResourceLimits } from "./resource-limits.ts";
import { budgetOf } from "../network/direct-messages.ts";
import { LoadWatch } from "./load-watch.ts";

export type { NodeCounters, NodeNotice, NodeOptions, NoticeListener };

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
  readonly load = new LoadWatch();
  readonly damage: DamageReport;
  readonly languages: LanguageLoader;
  readonly battery: BatteryWatch;
  readonly #preparation: Preparation;
  readonly #authority: Authority;
  readonly #disk: DiskWatch;
  readonly #networkWatch = new NetworkWatch(() => this.connectivity());
  readonly #machine: NodeMachine;
  readonly #results: StoredResults;
  readonly #driver: Driver;
  readonly #network: Libp2pNetwork;
  readonly #problems: ContestProblems;
  readonly #packs: ContestPacks;
  readonly #access: ProblemAccess;
  readonly #notices: NoticeHub;
  readonly #logger: Logger;
  readonly #onArrival: NodeOptions["onMessage"];
  readonly #limits: ResourceLimits;
  #rejection: string | null = null;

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
    this.#limits = new ResourceLimits(this, { ...options, network, sandbox });
    const judge = judgeWith(
      sandbox,
      library,
      (language) => this.#packs.canJudge(language),
      ({ limits }) => this.#limits.fitSlots(limits.memoryMiB),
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
    this.#preparation = new Preparation(this, this.#packs, slots, options.logger);
    this.languages = this.#preparation.languages;
    this.battery = this.#preparation.battery;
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
    if (this.settings.warmUp === "on") void this.#preparation.warmUp();
    this.#disk.start();
    this.load.start(this, (notice) => {
      for (const warning of notice.warnings) this.#logger.warn(warning);
      this.emit(notice);
    });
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
    this.#preparation.start();
  }

  get isWarmingUp(): boolean {
    return this.#preparation.isWarmingUp;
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
    return currentSages(this, this.#machine);
  }

  async serveEnrollment(enrollers: readonly Enroller[]): Promise<void> {
    await serveEnrollment(this.#network.host, this.id, enrollers);
  }

  /** @see Authority */
  async transferAuthority(to: NodeId | null, force: boolean): Promise<AuthorityReply> {
    return to === null ? await this.#authority.takeBack(force) : await this.#authority.transferTo(to);
  }

  #rememberSages(): void {
    if (!this.isReadOnly) rememberSages(this, this.#machine, this.#network);
  }

  /** @see Driver.command */
  command(body: { readonly type: string }, onReply: (body: unknown, final: boolean) => void): (() => void) | undefined {
    return this.#driver.command(body, (reply, final) => onReply(this.#networkWatch.explain(reply), final));
  }

  /** How many submissions it judges at a time. */
  get slots(): number {
    return this.state.slots;
  }

  async setSlots(slots: number): Promise<void> {
    await this.#limits.setSlots(slots);
  }

  get limits(): Limits {
    return this.#limits.current;
  }

  async setLimits(changes: LimitChanges): Promise<void> {
    await this.#limits.change(changes);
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
    this.#preparation.followForecast();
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

  /** Guests' browsers share it with this node's peers. */
  get budget(): Budget | undefined {
    return budgetOf(this.#network.host);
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
    return connectivityOf(this, this.#network.connectivity(), this.#copies.warning());
  }

  reachability(): Check {
    return reachabilityOf(this);
  }

  counters(): NodeCounters {
    return { network: this.#network.counters(), driver: this.#driver.counters() };
  }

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

  /** Shuts down in order: it stops taking work, stores and sends what was decided, and closes the connections. */
  async stop(): Promise<void> {
    this.#preparation.stop();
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
    this.load.stop();
    this.library.close();
    await this.#driver.stop();
    await this.#network.stop();
    await (await this.#packs.sandbox()).close();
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
    if (notice.type === "registration-rejected")
      this.#rejection = (notice as { readonly reason?: string }).reason ?? "";
    if (notice.type === "leader-elected" && "scope" in notice && notice.scope === "central") this.library.settled();
    if (notice.type === "authority-passed" && !this.isReadOnly) {
      this.#rememberSages();
      // Deferred, because the machine is in the middle of a step.
      setImmediate(() => void this.#authority.takeOver());
      setImmediate(() => void this.organizing.introduce());
    }
    updateProblems(this.#problems, notice);
    const explained = notice.type === "submission-waits" ? this.explain(notice) : notice;
    this.#notices.fromMachine(notice, this.#machine.mayRead(notice) ? explained : undefined);
  }
}

/**
 * A running node: one machine's part in one contest. This class connects the parts and is their front for the API.
 *
 * - The `machine` is the protocol's pure state machine. The driver feeds it events, and carries out its effects.
 * - A notice is an event that the machine or a part reports to listeners.
 * - The library has the problems' files, and packs have the compilers. A slot judges one submission at a time.
 * - `organized` has a sage's keys.
 */
import { trackWork } from "../../../system/clock/index.ts";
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
import type { Budget, Connectivity, Libp2pNetwork, PeerStatus, ReachStatus } from "../network/index.ts";
import { judgeWith } from "./judging.ts";
import type { Authority, AuthorityReply } from "./authority.ts";
import { NetworkWatch } from "./network-watch.ts";
import type { Practice } from "../practice/index.ts";
import { organizerServices } from "./organizer-services.ts";
import type { Organizing } from "./organizing.ts";
import { type NodeMachine } from "../../../sessions/core/index.ts";
import type { OrganizedContest } from "../organizer/index.ts";
import type { ProblemView } from "./problem-text.ts";
import { type LibraryDamage, ProblemLibrary, type ProblemStatus } from "./problem-library.ts";
import { type Check, DiskWatch, type Readiness } from "../readiness/index.ts";
import { checkReadiness } from "./diagnostics.ts";
import type { NodeCounters, NodeNotice, NodeOptions, NoticeListener } from "./options.ts";
import { NoticeHub } from "./notice-hub.ts";
import { SuccessorSearch } from "./successor-search.ts";
import { MissingReports } from "./missing-reports.ts";
import { StoredResults } from "./stored-results.ts";
import { type StoredContest, storedContest } from "./stored-contest.ts";
import { ProblemAccess, type TestsWanted, type TestsWork } from "./problem-access.ts";
import { type Enroller, serveEnrollment } from "../enrollment/index.ts";
import type { Settings } from "../config/index.ts";
import type { Escrow } from "../escrow/index.ts";
import type { Tracing } from "../tracing/index.ts";
import { DamageReport } from "./damage.ts";
import { ForumPoster } from "./forum-poster.ts";
import type { BatteryWatch } from "./battery-watch.ts";
import type { LanguageLoader } from "./language-loader.ts";
import { CopyWatch } from "./copy-watch.ts";
import { connectivityOf, currentSages, reachabilityOf } from "./contacts.ts";
import { Preparation } from "./preparation.ts";
import { type LimitChanges, type Limits, ResourceLimits } from "./resource-limits.ts";
import { budgetOf } from "../network/direct-messages.ts";
import { LoadWatch } from "./load-watch.ts";
import { unfinishedWork } from "./unfinished-work.ts";
import { createDriver } from "./driving.ts";
import { PublishedSolutions } from "./published-solutions.ts";
import { ProblemServices } from "./problem-services.ts";
import { type NodeParts, startParts, stopParts, updateParts } from "./lifecycle.ts";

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
  /** Looks for the machine that has replaced a lost sage. */
  readonly successors: SuccessorSearch;
  /** Keeps the contest's entry in a forum current. */
  readonly forum: ForumPoster;
  readonly practice: Practice;
  /** The editorials and solutions that the organizer publishes with the final results. */
  readonly solutions: PublishedSolutions;
  /** Reports what falls behind under load. */
  readonly load = new LoadWatch();
  readonly damage: DamageReport;
  readonly reports: MissingReports;
  readonly languages: LanguageLoader;
  readonly battery: BatteryWatch;
  readonly #parts: NodeParts;
  readonly #machine: NodeMachine;
  readonly #network: Libp2pNetwork;
  readonly #notices: NoticeHub;
  readonly #limits: ResourceLimits;
  /** Why a sage has refused this node's registration, or null. */
  #rejection: string | null = null;
  /** Stops reporting this node's unfinished work to the clock. */
  #untrackWork: (() => void) | undefined;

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
    mayRead: (peer: NodeId) => boolean = () => false,
  ) {
    this.id = network.id;
    this.contest = options.contest;
    this.settings = options.settings;
    this.isReadOnly = options.isReadOnly === true;
    this.library = library;
    this.profile = profile;
    const now = (): number => this.stateNow().now;
    this.archived = storedContest(options, this.id, machine, now);
    this.#notices = new NoticeHub(options.logger);
    this.#machine = machine;
    this.#network = network;

    // The problems and the compilers.
    const { dataDirectory } = options.settings;
    const { files } = this.archived;
    const emit = (notice: NodeNotice): void => this.emit(notice);
    const organized = (): OrganizedContest | undefined => this.organized;
    const content = new ProblemServices(options, {
      id: this.id,
      machine,
      library,
      files,
      profile,
      slots,
      organized,
      areTestsPublished: () => this.solutions.areTestsPublished,
      emit,
    });
    const { packs, problems } = content;
    const { sandbox } = packs;
    this.damage = content.damage;
    this.practice = content.practice;

    // Judging, and the driver.
    const results = new StoredResults(machine);
    this.reports = new MissingReports(machine, network.host, this.archived.store);
    this.#limits = new ResourceLimits(this, { ...options, network, sandbox });
    const judge = judgeWith(
      sandbox,
      library,
      (language) => packs.canJudge(language),
      ({ limits }) => this.#limits.fitSlots(limits.memoryMiB),
    );
    const onNotice = (notice: NodeNotice): void => this.#onNotice(notice);
    const driver = createDriver(options, { results, network, judge, onNotice });

    const disk = new DiskWatch({
      directory: options.settings.dataDirectory,
      onChange: (level, text) => {
        options.logger[level === "roomy" ? "info" : "warn"]({ level }, text);
        this.emit({ type: "disk-changed", level, text } as NodeNotice);
      },
    });
    const preparation = new Preparation(this, packs, slots, options.logger);
    this.languages = preparation.languages;
    this.battery = preparation.battery;

    // What organizers need.
    const parts = { machine, network, signer, slots, sageConfig, problems, files };
    const services = organizerServices(options, { ...parts, driver, disk, emit, now });
    this.organizing = services.organizing;
    this.tracing = services.tracing;
    this.escrow = services.escrow;
    this.solutions = new PublishedSolutions({
      contest: options.contest,
      dataDirectory,
      machine,
      network,
      store: options.store,
      organizing: this.organizing,
      mayRead,
      onChanged: () => emit({ type: "solutions-changed" }),
    });
    this.successors = new SuccessorSearch(machine, network);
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

    const { authority } = services;
    const copies = new CopyWatch(network.host);
    const networkWatch = new NetworkWatch(() => this.connectivity());
    this.#parts = {
      options,
      machine,
      network,
      results,
      driver,
      content,
      preparation,
      authority,
      disk,
      copies,
      networkWatch,
    };
    this.subscribe((notice) => this.organizing.onNotice(notice));
    this.subscribe(() => this.solutions.update());
  }

  /** Answers the network's requests to this node as a sage. */
  get sageSource(): Authority {
    return this.#parts.authority;
  }

  async start(sages: NodeOptions["sages"]): Promise<void> {
    await startParts(this, this.#parts, sages);
    this.#untrackWork = trackWork((isRefresh) => unfinishedWork(this, this.#parts.driver, isRefresh));
  }

  get isWarmingUp(): boolean {
    return this.#parts.preparation.isWarmingUp;
  }

  /** Puts a class's names in place of the log's pseudonyms, and adds the titles that `guest` or the owner may know. */
  named<T>(value: T, guest?: NodeId): T {
    return this.#parts.content.problems.titles.fillIn(this.organizing.classLink.named(value), guest);
  }

  /** @see ProblemTitles.learn */
  learnTitles(problems: readonly { readonly label: string; readonly name: string }[]): void {
    this.#parts.content.problems.titles.learn(problems);
  }

  /** Set if this node is, or has been, a sage. */
  get organized(): OrganizedContest | undefined {
    return this.#parts.authority.organized;
  }

  /** The current sages and their addresses. */
  sages(): NodeOptions["sages"] {
    return currentSages(this, this.#machine);
  }

  async serveEnrollment(enrollers: readonly Enroller[]): Promise<void> {
    await serveEnrollment(this.#network.host, this.id, enrollers);
  }

  /** Transfers this sage's authority to another node. Null takes it back, and with `force` even without consent. */
  async transferAuthority(to: NodeId | null, force: boolean): Promise<AuthorityReply> {
    return to === null ? await this.#parts.authority.takeBack(force) : await this.#parts.authority.transferTo(to);
  }

  /** Passes a local command to the state machine. `onReply` may be called several times, until a reply is `final`. */
  command(body: { readonly type: string }, onReply: (body: unknown, final: boolean) => void): (() => void) | undefined {
    return this.#parts.driver.command(body, (reply, final) => onReply(this.#parts.networkWatch.explain(reply), final));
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
    return this.#parts.networkWatch.explain(this.#machine.status());
  }

  /** Read-only, for views that must be current. Notices are sent as soon as a change is durable. */
  get state(): ParticipantState {
    return this.#machine.participant;
  }

  /** The state's clock advances only with events. This is a view of it at the current time. */
  stateNow(): ParticipantState {
    const { state } = this;
    // The reading comes first, because it can reveal a jump of the clock, which changes the offset.
    const at = this.#parts.driver.now();
    const now = instant(Math.max(state.now, Math.floor(at + state.clock.offsetMs)));
    return Object.create(state, { now: { value: now } }) as ParticipantState;
  }

  /** Adds the network's own cause to a reply which says that too few machines are connected. */
  explain<Reply>(reply: Reply): Reply {
    return this.#parts.networkWatch.explain(reply);
  }

  /** Resolves a short name or a scoreboard label to the problem's short name. */
  problemNamed(text: string): string | undefined {
    return this.#parts.content.problems.named(text);
  }

  /** Whether this node can take part. Loads the contest's languages, and runs the sandbox's self-test. */
  async readiness(): Promise<Readiness> {
    // The last forecast may be older than the manifest, and decides whether the languages stay loaded.
    this.#parts.preparation.followForecast();
    const parts = {
      machine: this.#machine,
      network: this.#network,
      packs: this.#parts.content.packs,
      rejection: this.#rejection,
    };
    return await checkReadiness(this, parts);
  }

  /** The contest's problems, each with its download state. */
  problems(): readonly ProblemView[] {
    return this.#parts.content.problems.views();
  }

  async statement(text: string): ReturnType<ProblemAccess["statement"]> {
    return await this.#parts.content.access.statement(text);
  }

  async testCount(...query: Parameters<ProblemAccess["testCount"]>): Promise<number> {
    return await this.#parts.content.access.testCount(...query);
  }

  async withTests<T>(tests: TestsWanted, signal: AbortSignal, work: TestsWork<T>): Promise<T> {
    return await this.#parts.content.access.withTests(tests, signal, work);
  }

  async testRun(...run: Parameters<ProblemAccess["testRun"]>): ReturnType<ProblemAccess["testRun"]> {
    return await this.#parts.content.access.testRun(...run);
  }

  /** What guests' browsers need to run programs, unless this node is to run them all. */
  get forBrowsers(): Pick<ProblemAccess, "runKit" | "toolchain"> | undefined {
    return this.settings.guestsRun === "browser" ? this.#parts.content.access : undefined;
  }

  /** The streams over which guests' requests are passed between the organizer's machines. */
  get guestPipes(): Libp2pNetwork["guestPipes"] {
    return this.#network.guestPipes;
  }

  /** The channels of guests' browsers to this node. */
  get guestChannels(): Libp2pNetwork["guestChannels"] {
    return this.#network.guestChannels;
  }

  /** The upload budget, which guests' browsers share with this node's peers. */
  get budget(): Budget | undefined {
    return budgetOf(this.#network.host);
  }

  subscribe(listener: NoticeListener): () => void {
    return this.#notices.subscribe(listener);
  }

  /** Also gets the notices that the node's owner may not read. */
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

  connectedMs(peer: NodeId): number | undefined {
    return this.#network.connectedMs(peer);
  }

  problemDamaged(damage: LibraryDamage): void {
    this.#parts.content.onDamaged(damage);
  }

  /** Receives the library's progress. */
  problemChanged(status: ProblemStatus): void {
    this.#parts.content.onChanged(status);
  }

  /** Null if it is not known yet. */
  manifest(): Manifest | null {
    return this.#machine.manifest() ?? null;
  }

  /** Null if there is enough room. */
  diskWarning(): string | null {
    return this.#parts.disk.warning;
  }

  /** The ways into this node that the contestants' link needs, such as a forwarded port. */
  get entrances(): Libp2pNetwork["entrances"] {
    return this.#network.entrances;
  }

  /** Whether others can dial this node. */
  reach(): ReachStatus {
    return this.#network.reach();
  }

  connectivity(): Connectivity {
    return connectivityOf(this, this.#network.connectivity(), this.#parts.copies.warning());
  }

  reachability(): Check {
    return reachabilityOf(this);
  }

  counters(): NodeCounters {
    return { network: this.#network.counters(), driver: this.#parts.driver.counters() };
  }

  /**
   * Kills a node that shares its process with others. It drops its unfinished work and resets its connections at once,
   * so its peers get no last message. Resolves when its resources are released.
   */
  async crash(): Promise<void> {
    const halted = this.#parts.driver.crash();
    for (const connection of this.#network.host.getConnections()) connection.abort(new Error("the node crashed"));
    await Promise.all([halted, this.#network.stop()]);
    await this.stop();
  }

  /** Cuts this node off from exactly these peers, until the next call. The demo splits its network with it. */
  block(peers: readonly NodeId[]): void {
    this.#network.block(peers);
  }

  /** For the demo and tests: handles a message as if its signer had sent it. It is checked like any other. */
  receive(message: SignedMessage): void {
    this.#parts.driver.onMessage(message.signer, message);
  }

  async stop(): Promise<void> {
    this.#untrackWork?.();
    await stopParts(this, this.#parts);
  }

  #onNotice(notice: NodeNotice): void {
    this.tracing.record(notice);
    if (notice.type === "registration-rejected")
      this.#rejection = (notice as { readonly reason?: string }).reason ?? "";
    updateParts(this, this.#parts, notice);

    // Ordinary listeners get only the notices that the node's owner may read.
    const explained = notice.type === "submission-waits" ? this.explain(notice) : notice;
    this.#notices.fromMachine(notice, this.#machine.mayRead(notice) ? explained : undefined);
  }
}

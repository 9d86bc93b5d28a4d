/**
 * The solutions that an organizer publishes with the final results. Her decision is on the desk. The machine that has
 * the contest's folder copies the editorials and reference solutions into its store, and the others fetch them.
 *
 * A problem's *materials* are its editorial and reference solutions, and a *program* is a contestant's accepted
 * submission.
 */
import { monotonicTime } from "../../../system/clock/index.ts";
import { logFailure } from "../../../system/errors/index.ts";
import { isFolder } from "../../../system/files/index.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { programOf, type SecrecyStatus } from "../../../sessions/index.ts";
import { isErased } from "../../../protocol/ledger/administration/rejudging.ts";
import { countedDetailsOf } from "../../../protocol/ledger/administration/teams.ts";
import type { Ledger } from "../../../protocol/ledger/state.ts";
import type { LedgerSubmission } from "../../../protocol/ledger/submission.ts";
import {
  codec,
  type ContestId,
  decodeMessage,
  type Hash,
  type NodeId,
  sourceFilesOf,
  STORED,
  submission as submissionShape,
} from "../../../protocol/model/index.ts";
import { membershipIn } from "../config/index.ts";
import type { Libp2pNetwork } from "../network/index.ts";
import { withSwappedPackages } from "../organizer/index.ts";
import type { Store } from "../store/index.ts";
import type { Organizing } from "./organizing.ts";
import {
  askForSolutions,
  filesShape,
  MATERIAL_BYTES_MAX,
  REPLY_BYTES_MAX,
  serveSolutions,
  type SolutionFiles,
  type SolutionRequest,
} from "./solution-exchange.ts";

/** The value of a decision that was made although the keys are withheld, or will be. */
const WITHOUT_KEYS = "published without the keys";
/** With a problem's id, this is the key of its materials. Alone, it notes the decision where there is no desk. */
const STORE_PREFIX = "solutions/";
const RETRY_MS = 10_000;
/** The organizer may never publish anything. After this many tries, a node asks only when its owner looks. */
const BACKGROUND_TRIES_MAX = 30;
/** More nodes than this would fill the organizer's link if they all fetched everything at once. */
const BACKGROUND_NODES_MAX = 200;

export interface PublishedSolutionsOptions {
  readonly contest: ContestId;
  readonly dataDirectory: string;
  readonly machine: NodeMachine;
  readonly network: Libp2pNetwork;
  readonly store: Store;
  readonly organizing: Organizing;
  /** Whether a peer may read the contest. */
  readonly mayRead: (peer: NodeId) => boolean;
  /** Called when the solutions become readable, and when materials arrive. */
  readonly onChanged: () => void;
}

/** Whether it is among the contestants' solutions. Practice and hidden teams stay private. */
export function isListedSolution(ledger: Ledger, submission: LedgerSubmission): boolean {
  const { verdict, override, practice, dismissed, submitter } = submission;
  const isAccepted = verdict?.statement.verdict === "AC" && (override?.verdict ?? "AC") === "AC";
  if (!isAccepted || practice || dismissed || isErased(ledger, submission)) return false;
  return countedDetailsOf(ledger, submitter).hidden !== true && !ledger.administration.disqualified.has(submitter);
}

export class PublishedSolutions {
  readonly #options: PublishedSolutionsOptions;
  /** The materials in memory, and those that are being loaded, by problem id. */
  readonly #materials = new Map<string, SolutionFiles>();
  readonly #loading = new Map<string, Promise<SolutionFiles | undefined>>();
  /** True once one of the organizer's machines has confirmed the decision to this node. */
  #wasTold = false;
  /** Whether the solutions and the tests were readable when `onChanged` was last called. */
  #reported = "false false";
  #isOnline = false;
  /** The run of `collect` that is under way. */
  #collection: Promise<void> | undefined;
  #nextTryMs = 0;
  #tries = 0;

  constructor(options: PublishedSolutionsOptions) {
    this.#options = options;
  }

  async load(): Promise<void> {
    this.#wasTold = (await this.#read(STORE_PREFIX)) !== undefined;
  }

  async start(): Promise<void> {
    const { network, contest } = this.#options;
    await this.load();
    await serveSolutions(network.host, contest, async (wanted, peer) => await this.#answer(wanted, peer));
    this.#isOnline = true;
  }

  stop(): void {
    this.#isOnline = false;
  }

  /** Whether the organizer has decided to publish them, as far as this machine knows. */
  get isDecided(): boolean {
    const decision = this.#options.organizing.desk.setting("published-solutions").get();
    if (this.#wasTold || decision === WITHOUT_KEYS) return true;
    // Withholding the keys overrules an earlier decision, because the solutions would spoil the problems.
    return decision !== undefined && this.#keys() !== "withheld";
  }

  /** Whether everyone may read them now. */
  get isOpen(): boolean {
    return this.isDecided && this.#mayOpen();
  }

  get areTestsPublished(): boolean {
    return this.#options.organizing.desk.setting("published-tests").get() !== undefined;
  }

  #keys(): SecrecyStatus["keys"] {
    return this.#options.machine.status().secrecy?.keys ?? "published";
  }

  /** Solutions would show what a freeze hides. */
  #mayOpen(): boolean {
    const { machine } = this.#options;
    if (machine.participant.live?.ledger.administration.finalized == null) return false;
    const { frozen, isExam } = machine.status();
    return !frozen && isExam !== true && this.#keys() !== "secret";
  }

  /** Returns false if this machine lacks the contest's folder. @throws PackageError, OrganizerError or RangeError */
  async publish(by: string, willWithholdKeys: boolean): Promise<boolean> {
    const hasFolder = await this.#copyFromFolder();
    const decision = willWithholdKeys || this.#keys() === "withheld" ? WITHOUT_KEYS : "published";
    await this.#options.organizing.desk.setting("published-solutions").set(decision, by);
    return hasFolder;
  }

  /** Unlike the keys, this opens no one's program. */
  async publishTests(by: string): Promise<void> {
    await this.#options.organizing.desk.setting("published-tests").set("published", by);
  }

  /** Call this after every event that the node reports. Once the results are final, it fetches in the background. */
  update(): void {
    if (!this.#isOnline || this.#options.machine.participant.live?.ledger.administration.finalized == null) return;
    // Deferred, because the machine is in the middle of a step.
    setImmediate(() => {
      if (!this.#isOnline) return;
      this.#reportOpening();
      if (this.#isWorthCollecting()) void this.collect();
    });
  }

  #reportOpening(): void {
    const open = `${this.isOpen} ${this.areTestsPublished}`;
    if (open === this.#reported) return;
    this.#reported = open;
    this.#options.onChanged();
  }

  #isWorthCollecting(): boolean {
    const { machine, organizing } = this.#options;
    if (monotonicTime() < this.#nextTryMs || this.#materials.size === machine.manifest()?.problems.length) return false;
    if (organizing.isOrganizer) return this.isOpen;
    // A contestant's node learns of the decision only by asking, so it tries as soon as the solutions could be open.
    return this.#tries < BACKGROUND_TRIES_MAX && machine.status().registered <= BACKGROUND_NODES_MAX && this.#mayOpen();
  }

  /** Fetches all that is published, so that it can be read once the organizer's laptop is closed. */
  async collect(): Promise<void> {
    const collectAll = async (): Promise<void> => {
      this.#tries += 1;
      await this.askForDecision();
      for (const { id } of this.#options.machine.manifest()?.problems ?? []) await this.materials(id);
    };
    await (this.#collection ??= collectAll()
      .catch(logFailure("fetch the published solutions"))
      .finally(() => {
        this.#collection = undefined;
        this.#nextTryMs = monotonicTime() + RETRY_MS;
      }));
  }

  /** Asks the organizer's machines, unless this one knows already. */
  async askForDecision(): Promise<void> {
    if (this.isDecided || !this.#mayOpen() || (await this.#fetch("decision", "")) === undefined) return;
    await this.#options.store.write([{ key: STORE_PREFIX, value: Uint8Array.of(1) }]);
    this.#wasTold = true;
    this.#reportOpening();
  }

  /** The files under their paths in the package. Undefined while they are not published, or no one can supply them. */
  async materials(problem: string): Promise<SolutionFiles | undefined> {
    if (!this.isOpen) return undefined;
    const obtain = async (): Promise<SolutionFiles | undefined> => {
      const own = await this.#ownMaterials(problem);
      const fetched = own === undefined ? await this.#fetch("materials", problem) : undefined;
      if (fetched === undefined) return own;
      await this.#keep(new Map([[problem, fetched]]));
      this.#options.onChanged();
      return fetched;
    };
    const loading = this.#loading.get(problem) ?? obtain().finally(() => this.#loading.delete(problem));
    this.#loading.set(problem, loading);
    return await loading;
  }

  /** A contestant's node holds only the programs that it has judged. */
  async fetchProgram(id: Hash): Promise<SolutionFiles | undefined> {
    return this.isListed(id) ? await this.#fetch("program", id) : undefined;
  }

  isListed(id: Hash): boolean {
    const ledger = this.#options.machine.participant.live?.ledger;
    const submission = ledger?.submissions.get(id);
    return ledger !== undefined && submission !== undefined && this.isOpen && isListedSolution(ledger, submission);
  }

  /** Answers another node. `of` names a problem or a submission, and an empty list confirms the decision. */
  async #answer({ ask, of }: SolutionRequest, peer: NodeId): Promise<SolutionFiles | undefined> {
    const { organizing, machine, mayRead } = this.#options;
    if (!organizing.isOrganizer || !this.isOpen || !mayRead(peer)) return undefined;
    if (ask === "decision") return [];
    if (ask === "program") return this.isListed(of as Hash) ? await this.#ownProgram(of as Hash) : undefined;
    return machine.manifest()?.problems.some(({ id }) => id === of) ? await this.#ownMaterials(of) : undefined;
  }

  /** Asks the organizer's machines in turn, and returns the first reply. */
  async #fetch(ask: SolutionRequest["ask"], of: string): Promise<SolutionFiles | undefined> {
    const { network, contest, organizing } = this.#options;
    const connected = new Set(network.peers().flatMap((peer) => (peer.connected ? [peer.id] : [])));
    const others = organizing.organizers().filter((id) => id !== network.id);
    // In a crowd, a node is rarely connected to the organizer, and has to dial.
    const isCrowd = this.#options.machine.status().registered > BACKGROUND_NODES_MAX;
    for (const peer of others.filter((id) => isCrowd || connected.has(id))) {
      const files = this.#isOnline ? await askForSolutions(network.host, peer, { contest, ask, of }) : undefined;
      if (files !== undefined) return files;
    }
    return undefined;
  }

  async #ownMaterials(problem: string): Promise<SolutionFiles | undefined> {
    if (this.#materials.has(problem)) return this.#materials.get(problem);
    const stored = await this.#read(STORE_PREFIX + problem);
    const files = stored && codec.decode(filesShape, stored, REPLY_BYTES_MAX);
    if (files !== undefined) this.#materials.set(problem, files);
    // The decision may have been made on a standby, which has no folder.
    else if (this.#isOnline) await this.#copyFromFolder().catch(logFailure("read the contest's solutions"));
    return this.#materials.get(problem);
  }

  async #ownProgram(id: Hash): Promise<SolutionFiles | undefined> {
    const encoded = await this.#read(STORED.body + id);
    const message = encoded && decodeMessage(encoded, REPLY_BYTES_MAX);
    const body = message && codec.decode(submissionShape, message.body, REPLY_BYTES_MAX);
    const { participant } = this.#options.machine;
    const submitter = participant.live?.ledger.submissions.get(id)?.submitter;
    const program = body && submitter && programOf(participant, submitter, body);
    return program && sourceFilesOf(program).map(({ filename, source }) => ({ path: filename, bytes: source }));
  }

  /** Stores every problem's materials, from the corrected package if there is one. Returns false without a folder. */
  async #copyFromFolder(): Promise<boolean> {
    const { dataDirectory } = this.#options;
    const source = membershipIn(dataDirectory)?.source;
    if (source == null || !(await isFolder(source))) return false;
    const { readContest } = await import("../../../problems/packages/index.ts");
    const { problems } = await withSwappedPackages(await readContest(source), dataDirectory);
    const all = new Map<string, SolutionFiles>();
    for (const { id, label, package: read } of problems) all.set(id, await materialsIn(read.directory, label));
    await this.#keep(all);
    return true;
  }

  async #keep(materials: ReadonlyMap<string, SolutionFiles>): Promise<void> {
    await this.#options.store.write(
      Array.from(materials, ([id, files]) => ({ key: STORE_PREFIX + id, value: codec.encode(filesShape, files) })),
    );
    for (const [id, files] of materials) this.#materials.set(id, files);
  }

  async #read(key: string): Promise<Uint8Array | undefined> {
    return (await this.#options.store.read({ from: key, to: `${key}\0` }))[0]?.value;
  }
}

/** The files of a package that are meant for those who practise after the end. @throws RangeError if too large */
async function materialsIn(directory: string, label: string): Promise<SolutionFiles> {
  const { filesFor, scanPackage } = await import("../../../problems/packages/audiences/index.ts");
  const tree = await scanPackage(directory);
  const tooLarge = new RangeError(`the editorial and solutions of problem ${label} exceed 16 MiB or 1,000 files`);

  const files: SolutionFiles[number][] = [];
  let total = 0;
  for (const { path, publishedAs = path, bytes: redacted } of await filesFor(tree, { audience: "upsolvers" })) {
    const bytes = redacted ?? (await tree.read(path, MATERIAL_BYTES_MAX));
    total += bytes.length;
    if (total > MATERIAL_BYTES_MAX) throw tooLarge;
    files.push({ path: publishedAs, bytes });
  }
  if (!filesShape.accepts(files)) throw tooLarge;
  return files;
}

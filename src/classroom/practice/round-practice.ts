/**
 * Practice as one open round serves it. Any round of a club will do: its page shows all of the club's practice, and its
 * network connects the members' nodes to the organizer's machines. `guest` is a browser, or null for the node's owner.
 */
import { createHmac, randomBytes } from "node:crypto";
import { currentTime, monotonicTime, setTimeout } from "../../../system/clock/index.ts";
import { DIKAST_ERRORS, logFailure, logRoutine } from "../../../system/errors/index.ts";
import { logOf } from "../../../sessions/index.ts";
import { fingerprintOf } from "../../../protocol/model/fingerprint.ts";
import { type Hash, type Instant, type NodeId, type Signer, toHex } from "../../../protocol/model/index.ts";
import { type ClubPractice, sourceFiles } from "../../api/classes/index.ts";
import { ApiError } from "../../api/client/index.ts";
import { PRACTICE_FOLDER } from "../../api/views/index.ts";
import { contestsIn } from "../../node/config/index.ts";
import { problemTextOf, type RunningNode } from "../../node/runtime/index.ts";
import type { ClassRecord } from "../store/index.ts";
import { listOf } from "./catalog.ts";
import { Contact } from "./contact.ts";
import { answer } from "./exchange.ts";
import type { PracticeHub } from "./hub.ts";
import type { Membership } from "./membership.ts";
import { isUnconfirmedPractice } from "./round-work.ts";
import { pageOf, type ShelvedProblem } from "./shelf.ts";
import { ATTEMPTS_MAX, PERSON_BYTES_MAX, type Receipt, WAITING_MAX } from "./work-store.ts";
import { roundProblem, signWork } from "./work.ts";

/** How often a node looks for work to send. `dikast practice` saves it from another process. */
const LOOK_EVERY_MS = 15_000;
/** A catalog is read again after this long, or sooner if the member looks at it or something has changed. */
const CATALOG_MS = { idle: 5 * 60_000, wanted: 5_000 };
/** A member may be connected only briefly, and the end and the finalization each add to what she can practise. */
const ASK_AFTER: ReadonlySet<string> = new Set(["registered", "caught-up", "contest-changed", "contest-ended"]);
/** In a larger contest, so many nodes would ask at once that they wait for their usual turn. */
const CROWD_NODES = 200;
const ATTEMPTS_SHOWN_MAX = 20;

const REFUSALS: Readonly<Record<Exclude<Receipt, "saved">, readonly [code: string, message: string]>> = {
  later: ["DIKAST_OUTBOX_FULL", `${WAITING_MAX} of your submissions are still waiting for their verdicts`],
  full: [
    "DIKAST_OUTBOX_FULL",
    `a member's practice can have at most ${ATTEMPTS_MAX} submissions and ${PERSON_BYTES_MAX / 2 ** 20} MiB`,
  ],
  refused: ["DIKAST_NOT_YOURS", "only the club's members can practise, on one of the organizer's machines"],
};

type Viewer =
  | { readonly type: "browser"; readonly club: ClassRecord; readonly person: string }
  | { readonly type: "node"; readonly membership: Membership };

export class RoundPractice implements ClubPractice {
  readonly #hub: PracticeHub;
  readonly #node: RunningNode;
  readonly #signer: Signer;
  readonly #contacts = new Map<NodeId, Contact>();
  /** The logged practice that has been taken over for judging. */
  readonly #adopted = new Set<Hash>();
  /** A picture's request has no session, so only its address can keep a stranger from it. */
  readonly #folderSecret = randomBytes(32);
  readonly #stopping = new AbortController();
  #timer: NodeJS.Timeout | undefined;
  #looking: Promise<void> | undefined;
  #isDownloading = false;
  #isCatalogWanted = false;
  #metBefore: ReadonlySet<NodeId> | undefined;

  constructor(hub: PracticeHub, node: RunningNode, signer: Signer) {
    this.#hub = hub;
    this.#node = node;
    this.#signer = signer;
  }

  /** Only for a round that is online. */
  async start(): Promise<void> {
    const node = this.#node;
    await node.organizing.practiceStream.serve(async (peer, kind, body) => await this.#answer(peer, kind, body));
    const unsubscribe = node.subscribe(({ type }) => {
      if (!ASK_AFTER.has(type) || this.#isCrowd) return;
      this.#isCatalogWanted = true;
      this.#lookIn(1_000);
    });
    this.#stopping.signal.addEventListener("abort", unsubscribe);
    this.#lookIn(1_000);
  }

  stop(): void {
    this.#stopping.abort();
    clearTimeout(this.#timer);
  }

  readonly list: ClubPractice["list"] = async (guest, query) => {
    if (guest === null) await this.#refresh();
    const viewer = this.#viewer(guest);
    if (viewer === undefined) return null;
    if (viewer.type === "browser") return listOf(await this.#hub.coach.catalogFor(viewer.club, viewer.person), query);
    return listOf({ ...viewer.membership.offered, problems: [...(await viewer.membership.problems())] }, query);
  };

  readonly page: ClubPractice["page"] = async (guest, id) => {
    const { name, ...shelved } = await this.#open(this.#member(guest), id);
    return await pageOf({ id, name }, shelved, this.#node.profile.languages, this.#folderOf(id));
  };

  readonly attempts: ClubPractice["attempts"] = async (guest, id) => {
    if (guest === null) await this.#refresh();
    const viewer = this.#member(guest);
    if (viewer.type === "browser") return await this.#hub.coach.attemptsFor(viewer.club.id, viewer.person, id);
    const queue = await this.#hub.queueOf(viewer.membership, this.#node.id);
    const { attempts = [] } = (await viewer.membership.problems()).find((each) => each.id === id) ?? {};
    // A failure of this machine's sandbox is not saved, so only the queue knows it.
    const failed = new Map(queue.all().map(({ id: own, result }) => [own as string, result]));
    return attempts
      .slice(-ATTEMPTS_SHOWN_MAX)
      .toReversed()
      .map((each) => {
        const result = each.verdict === null ? failed.get(each.id) : undefined;
        return result?.verdict === "JE" ? { ...each, verdict: "JE", compileLog: result.compileLog } : each;
      });
  };

  readonly submit: ClubPractice["submit"] = async (guest, request) => {
    const viewer = this.#member(guest);
    const { problem, language, filename, source, companions } = request;
    const files = [{ filename, source }, ...companions];
    const { limits, languages = [language], outputOnly } = (await this.#open(viewer, problem)).problem;
    if (outputOnly !== undefined || !languages.includes(language) || !this.#node.profile.languages.includes(language))
      throw new ApiError("DIKAST_NO_LANGUAGE", "this problem cannot be practised in this language here");
    if (files.reduce((sum, file) => sum + file.source.length, 0) > limits.codeKiB * 1024)
      throw new ApiError("DIKAST_SOURCE_TOO_LARGE", `a program can have at most ${limits.codeKiB} KiB`);

    const [id, at] = [fingerprintOf(request) ?? (toHex(randomBytes(32)) as Hash), currentTime() as Instant];
    if (viewer.type === "node") {
      await (await this.#hub.queueOf(viewer.membership, this.#node.id)).submit(problem, language, files, at, id);
      return id;
    }
    const signed = signWork(this.#signer, { id, club: viewer.club.id, problem, language, at, files });
    if (signed === undefined)
      throw new ApiError("DIKAST_BAD_FILENAME", "file names may use only letters, digits, ., _, + and -");
    const receipt = await this.#hub.coach.receive(viewer.club.id, viewer.person, signed);
    if (receipt !== "saved") throw new ApiError(...REFUSALS[receipt]);
    return id;
  };

  readonly file: ClubPractice["file"] = async (folder, path) => {
    const [id = ""] = folder.slice(PRACTICE_FOLDER.length).split(".");
    if (folder !== this.#folderOf(id)) return undefined;
    const { shelf } = this.#node.organizing.isOrganizer
      ? this.#hub.coach
      : (this.#hub.membershipFor(this.#node.contest) ?? {});
    const shelved = shelf?.open(id);
    const text = shelved && (await problemTextOf({ id, label: "", name: "" }, shelved.problem, shelved.directory));
    return text?.files.find((file) => file.path === path);
  };

  #folderOf(id: string): string {
    return `${PRACTICE_FOLDER}${id}.${createHmac("sha256", this.#folderSecret).update(id).digest("hex").slice(0, 32)}`;
  }

  /** Undefined unless this machine organizes the round, and the round has a club. */
  get #club(): ClassRecord | undefined {
    const { isOrganizer, classLink } = this.#node.organizing;
    return isOrganizer ? classLink.club : undefined;
  }

  #memberBehind(club: ClassRecord, key: NodeId): string | undefined {
    const { state, organizing } = this.#node;
    // A node that has signed in with a login works for that team.
    const team = state.live?.ledger.maps.members.get(key)?.team ?? key;
    return this.#hub.coach.memberOf(club.id, team, organizing.access.personOf(team));
  }

  #viewer(guest: NodeId | null): Viewer | undefined {
    if (guest === null) {
      const membership = this.#hub.membershipFor(this.#node.contest);
      return membership && { type: "node", membership };
    }
    const club = this.#club;
    const person = club && this.#memberBehind(club, guest);
    return club === undefined || person === undefined ? undefined : { type: "browser", club, person };
  }

  #member(guest: NodeId | null): Viewer {
    const viewer = this.#viewer(guest);
    if (viewer === undefined) throw new ApiError(...REFUSALS.refused);
    return viewer;
  }

  async #open(viewer: Viewer, id: string): Promise<ShelvedProblem & { readonly name: string }> {
    if (viewer.type === "browser") return await this.#hub.coach.handOut(viewer.club.id, id, "statement");
    const { membership } = viewer;
    const problem = membership.offered.problems.find((each) => each.id === id);
    if (problem === undefined)
      throw new ApiError("DIKAST_UNKNOWN_PROBLEM", "the club has no such problem for practice");
    for (const contact of this.#connected())
      if (membership.shelf.about(id) === undefined)
        await contact.download(id).catch(logFailure("download a problem for practice"));
    return { ...membership.open(id), name: problem.name };
  }

  async #answer(peer: NodeId, kind: string, body: Uint8Array): Promise<Uint8Array | undefined> {
    const club = this.#club;
    if (club === undefined) return undefined;
    const isOrganizer = this.#node.organizing.organizers().includes(peer);
    const member = isOrganizer ? undefined : this.#memberBehind(club, peer);
    if (!isOrganizer && member === undefined) return undefined;
    const { root, coach } = this.#hub;
    return await answer({ root, coach, club, peer, member }, kind, body).catch((error: unknown) => {
      if (!(error instanceof ApiError)) logFailure("answer a member's node")(error);
      return undefined;
    });
  }

  get #isCrowd(): boolean {
    return this.#node.status().registered > CROWD_NODES;
  }

  /** Whether this machine was in another contest of that one's, and so may belong to its club. */
  #hasMet(organizer: NodeId): boolean {
    this.#metBefore ??= new Set(
      contestsIn(this.#hub.root).flatMap(({ contest, sages }) =>
        contest === this.#node.contest ? [] : sages.map(({ id }) => id),
      ),
    );
    return this.#metBefore.has(organizer);
  }

  /** The organizer's machines to ask now. In a crowd, a node is rarely connected to them, and has to dial. */
  #connected(): readonly Contact[] {
    const node = this.#node;
    if (node.isReadOnly) return [];
    const others = node.organizing.organizers().filter((id) => id !== node.id);
    const peers = others.filter((id) => node.connectedMs(id) !== undefined || (this.#isCrowd && this.#hasMet(id)));
    return peers.map((peer) => {
      const contact = this.#contacts.get(peer) ?? new Contact(this.#hub, node, peer);
      this.#contacts.set(peer, contact);
      return contact;
    });
  }

  /** The page waits only if this machine knows nothing yet. Otherwise its next request gets the update. */
  async #refresh(): Promise<void> {
    if (this.#node.isReadOnly) return;
    this.#isCatalogWanted = true;
    const looking = this.#look();
    if (this.#hub.membershipFor(this.#node.contest) === undefined) await looking;
  }

  #lookIn(waitMs: number): void {
    clearTimeout(this.#timer);
    if (!this.#stopping.signal.aborted) this.#timer = setTimeout(() => void this.#look(), waitMs).unref();
  }

  async #look(): Promise<void> {
    this.#looking ??= (this.#node.organizing.isOrganizer ? this.#lookAsOrganizer() : this.#lookAsMember())
      .catch((error: unknown) => void (this.#stopping.signal.aborted || logFailure("exchange practice")(error)))
      .finally(() => {
        this.#looking = undefined;
        this.#lookIn(this.#isCatalogWanted && this.#contacts.size > 0 ? CATALOG_MS.wanted : LOOK_EVERY_MS);
      });
    await this.#looking;
  }

  async #lookAsMember(): Promise<void> {
    const contacts = this.#connected();
    const ageMsMax = CATALOG_MS[this.#isCatalogWanted ? "wanted" : "idle"];
    const due = contacts.filter(({ askedAtMs }) => monotonicTime() - askedAtMs >= ageMsMax);
    if (due.length > 0) this.#isCatalogWanted = false;
    for (const contact of contacts) {
      if (due.includes(contact)) await contact.readCatalog();
      // The next catalog has the organizer's verdicts.
      if (await contact.deliver(this.#signer)) this.#isCatalogWanted = true;
    }
    const downloadAll = async (): Promise<void> => {
      for (const contact of contacts) await contact.downloadAll(this.#stopping.signal);
    };
    if (this.#isDownloading) return;
    this.#isDownloading = true;
    void downloadAll()
      .catch(logFailure("download the problems for practice"))
      .finally(() => (this.#isDownloading = false));
  }

  async #lookAsOrganizer(): Promise<void> {
    const club = this.#club;
    this.#isCatalogWanted = false;
    if (club === undefined) return;
    this.#hub.coach.judge.resume();
    await this.#adoptLoggedPractice(club);
    for (const contact of this.#connected()) await contact.relay(club.id);
  }

  /** Practice in a final round's log may have been judged only by contestants' nodes, so this machine judges it too. */
  async #adoptLoggedPractice(club: ClassRecord): Promise<void> {
    const ledger = logOf(this.#node.state)?.ledger;
    if (ledger?.administration.finalized == null) return;
    for (const submission of ledger.submissions.values()) {
      const { id, submitter, language, at } = submission;
      if (this.#adopted.has(id) || submission.dismissed || !isUnconfirmedPractice(ledger, submission)) continue;
      const person = this.#memberBehind(club, submitter);
      const files = person && (await sourceFiles(this.#node, id).catch(logRoutine(DIKAST_ERRORS, "read a program")));
      if (!person || !files) continue;
      const problem = roundProblem(this.#node.contest, submission.problem);
      const signed = signWork(this.#signer, { id, club: club.id, problem, language, at, files });
      if (signed === undefined || (await this.#hub.coach.receive(club.id, person, signed)) !== "later")
        this.#adopted.add(id);
    }
  }
}

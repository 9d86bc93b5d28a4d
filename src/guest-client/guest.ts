/** A guest's client. It fails over to another host without losing anything that the guest signed. */
import { computed, type ReadonlySignal, signal } from "@preact/signals-core";
import { logRoutine } from "../../system/errors/index.ts";
import type { GuestHost, OwnGrade } from "../api/operations/guests.ts";
import type { LoginRefusal, PageEvent } from "../api/operations/index.ts";
import { encodePrintRequest, packed, PRINTED_CHARACTERS_MAX, unpacked } from "../../protocol/contest/index.ts";
import { fromHex } from "../../protocol/model/bytes.ts";
import type { ContestId, Hash, NodeId } from "../../protocol/model/ids.ts";
import { openPayload } from "../../protocol/model/sealed-box.ts";
import { encodeMessage } from "../../protocol/model/signing.ts";
import type { GuestClarifications, SubmissionView } from "../../sessions/index.ts";
import {
  type Name,
  type ProgressOf,
  NodeError,
  type ReplyOf,
  type RequestOf,
  type Transport,
  UNREACHABLE,
} from "./transport.ts";
import { takeKeyFromAddress } from "./address.ts";
import { fromBase64 } from "../../protocol/model/base64.ts";
import type { Checked } from "./log-checker.ts";
import { HostConnection, type SavedConnection } from "./host.ts";
import { type HostStatus, Hosts, type WorkReport } from "./hosts.ts";
import { type GuestKey, knownKey } from "./key.ts";
import { CopyKeeper } from "./giving-back.ts";
import { GuestOutbox } from "./outbox.ts";
import { registrationOf } from "./messages.ts";
import { withReports } from "./reports.ts";
import { type GuestStorage, GuestStore } from "./store.ts";
import { CheckedVerdicts } from "./verdicts.ts";
import { openedFiles, openedView, type SecretContext, withOwnVerdicts } from "./secrets.ts";
import { isSecretLevel } from "../../protocol/model/secrecy.ts";
import { depositKey, unlockKey } from "./login.ts";
import { Drafts } from "./drafts.ts";
import { passwordOfKey } from "../../protocol/model/login.ts";
import { type Login, passwordKey } from "./memory.ts";
import { draftsIn, keeperFor, sendDrafts } from "./sending-drafts.ts";
import { signOut, switchTo } from "./sign-out.ts";
import { undeliveredWork } from "./undelivered.ts";
import { retrying } from "./retrying.ts";
import { KnownReplies } from "./replies.ts";
import { Statements } from "./statements.ts";

export type { Checked } from "./log-checker.ts";
export type { HostStatus } from "./hosts.ts";

export interface GuestOptions {
  /** The base URL of the host that served this page. */
  readonly address: string;
  /** The contest's id. Without it, the client takes the contest that the host serves. */
  readonly contest?: string | undefined;
  /** Stores the key, the contest id and unlogged messages. In a browser this is `localStorage`. */
  readonly storage: GuestStorage;
  /** Set to false to skip verifying verdicts. */
  readonly checks?: boolean;
  /** Asks hosts for only what a page shows (docs/internals/browsers.md). Their `hello` says whether they agree. */
  readonly isPaged?: boolean;
  /** Gives the address of one more host, which is asked only if no other answers. */
  readonly lastResort?: () => Promise<string>;
  /** From {@link Guest.saveConnection}. With it, the guest can submit before any host has answered. */
  readonly saved?: SavedConnection | undefined;
}

/** The same interface as a node's own page uses. `submit`, `ask` and `dispute` are signed in the browser. */
export interface Guest extends Transport {
  readonly id: NodeId;
  /** The contest's name. Null until a host has answered. */
  readonly contest: ReadonlySignal<string | null>;
  /** The registered name. Null until {@link register} succeeds. */
  readonly name: ReadonlySignal<string | null>;
  /** With the name, it signs in a guest who joined by name. Null until {@link makeLogin} has succeeded. */
  readonly password: ReadonlySignal<string | null>;
  readonly needsToken: ReadonlySignal<boolean>;
  /** Whether the contest has a roster with logins. */
  readonly hasLogins: ReadonlySignal<boolean>;
  /** Whether the contest is an exam, which admits no one without a login if it has a roster. */
  readonly isExam: ReadonlySignal<boolean>;
  /** Whether the signed manifest lets the organizers read the last draft of each problem. */
  readonly collectsDrafts: ReadonlySignal<boolean>;
  /** True after the organizers have reset the login that this browser used. */
  readonly isReset: ReadonlySignal<boolean>;
  /** Why this device may not use its login, or null. It clears when the event stream connects again. */
  readonly refusal: ReadonlySignal<LoginRefusal | null>;
  /** The reason why registration is closed, or null if it is open. */
  readonly closed: ReadonlySignal<string | null>;
  readonly status: ReadonlySignal<HostStatus>;
  /** Adds what only the page knows to each report. */
  pageReport: () => WorkReport;
  /** Tells the host now whether this page still holds work. */
  report(): void;
  /** The submissions that have no receipt yet. They are known even if no host answers. */
  readonly unsent: ReadonlySignal<readonly SubmissionView[]>;
  /** The verification result of each of the guest's verdicts, by submission id. */
  readonly checked: ReadonlySignal<ReadonlyMap<string, Checked>>;
  /** A tab that does not hold the stream passes the other tab's events to it. */
  readonly statements: Statements;
  /** Looks for a host. A failure is ignored, because every request connects again. */
  connect(): void;
  /** @throws NodeError with the sage's reason (`DIKAST_REJECTED_NAME_TAKEN`, …) */
  register(name: string, token: string | null, isUnofficial?: boolean): Promise<void>;
  /** Gives a guest who joined by name a password. The organizers then hold the key. @throws NodeError */
  makeLogin(): Promise<void>;
  /** Replaces the key with the team's. Returns the team's name. Reload all data afterwards. @throws NodeError */
  signIn(username: string, password: string): Promise<string>;
  /** Tries the login from another contest of this address, once. True if it works. Reload all data afterwards. */
  signInAgain(): Promise<boolean>;
  /** The guest's points with marks and late work, by contest, if this host knows them. @throws NodeError */
  grades(): Promise<Readonly<Record<string, OwnGrade>>>;
  /** The drafts of the current key in this browser. */
  drafts(): Drafts;
  /** The organizer's copies, for {@link Drafts.merge}. @throws NodeError */
  fetchDrafts(): Promise<readonly string[]>;
  /** Sends the drafts that wait. Returns false if one has been refused for good. @throws NodeError */
  sendDrafts(drafts: Drafts): Promise<boolean>;
  /** A random further wait before drafts are sent, which grows with the crowd. It is zero in a class. */
  draftSpreadMs(): number;
  /** @throws NodeError if no host has answered yet */
  saveConnection(): Promise<SavedConnection>;
  /** Returns the secret key as text, for a file or a QR code. */
  exportKey(): string;
  /** Replaces the key. Reload all data afterwards. @throws NodeError if the text contains no key */
  importKey(text: string): Promise<void>;
  /** Returns a URL that signs in at that host. The key is in the fragment, which browsers do not send. */
  addressAt(host: Pick<GuestHost, "addresses">): string;
  /** Continues at this address. @throws NodeError if the contest is not there */
  switchHost(address: string): Promise<GuestHost>;
  /** Call this when the page is being closed, so that the organizer does not wait for it. */
  leave(): void;
}

/** The prefix of a text that is encrypted for this guest, in hex (`sessions/guests/view.ts`). */
const SEALED = /^sealed:((?:[0-9a-f]{2})*)$/;

/** Every page reads these at the start, and a statement can be shown without them. */
const CAN_WAIT: ReadonlySet<string> = new Set(["life", "rules", "run-kit", "standings"]);
/** No one waits for these, so a crowd spreads them over a multiple of the usual time. */
const SPREAD = { drafts: 2, pictures: 2, copies: 5 };

/** A whole class registers at once, so a busy host is retried with backoff. */
const REGISTER_MS_MAX = 60_000;

/** Returns without waiting for the host. The signals change when it answers. */
export async function openGuest(options: GuestOptions): Promise<Guest> {
  const guest = new BrowserGuest(options);
  guest.connect();
  return guest;
}

type OnProgress = (progress: unknown) => void;
type Answer<N extends Name> = (request: RequestOf<N>, onProgress: OnProgress, stop?: AbortSignal) => Promise<unknown>;

class BrowserGuest implements Guest {
  readonly contest = signal<string | null>(null);
  readonly name = signal<string | null>(null);
  readonly password = signal<string | null>(null);
  readonly needsToken = signal(false);
  readonly hasLogins = signal(false);
  readonly isExam = signal(false);
  readonly collectsDrafts = signal(false);
  readonly isReset = signal(false);
  readonly refusal = signal<LoginRefusal | null>(null);
  readonly closed = signal<string | null>(null);
  readonly unsent = computed((): readonly SubmissionView[] => {
    void this.#store.revision.value;
    return this.#store.unlogged().flatMap(({ view }) => view ?? []);
  });
  readonly statements: Statements;
  readonly #replies = new KnownReplies();
  /** Resolves when it is this page's turn after the start, or after its host has gone. */
  #turn: Promise<void> | undefined;
  readonly #checks: boolean;
  readonly #isPaged: boolean;
  readonly #store: GuestStore;
  readonly #hosts: Hosts;
  readonly #outbox: GuestOutbox;
  readonly #keeper: CopyKeeper;
  readonly #verdicts: CheckedVerdicts;
  /** The guest's frozen verdicts, which only this browser can decrypt. */
  readonly #frozen = new Map<string, SubmissionView>();
  #secrets: Omit<SecretContext, "key"> | undefined;
  pageReport = (): WorkReport => ({});
  /** The machines that may read collected drafts. */
  #collectors: readonly NodeId[] = [];
  /** Whether the drafts that waited for this connection have been sent, with no failed save or fetch since. */
  #hasSentDrafts = false;
  /** The session in which drafts are saved, for each session with a host. */
  readonly #draftHosts = new WeakMap<HostConnection, HostConnection>();
  /** The operations that are not simply forwarded to the host. */
  readonly #answers: { readonly [N in Name]?: Answer<N> };

  constructor({ address, contest, storage, checks = true, isPaged = false, lastResort, saved }: GuestOptions) {
    this.#checks = checks;
    this.#isPaged = isPaged;
    this.#store = new GuestStore(storage, contest);
    const brought = takeKeyFromAddress();
    if (brought !== undefined) this.#store.saveKey(knownKey(brought));
    this.#hosts = new Hosts(address, this.#store, (connection) => this.#entered(connection), lastResort);
    this.statements = new Statements((name) =>
      this.status.peek().hasSwitchedHost ? undefined : `${address}/sealed/${name}?contest=${this.#store.contest}`,
    );
    this.#outbox = new GuestOutbox(this.#hosts, this.#store);
    this.#keeper = new CopyKeeper(this.#store, this.#outbox, (name) => {
      if (this.name.peek() !== null || this.isReset.peek()) return;
      this.name.value = name;
      void this.#hosts.known().then(async (host) => await this.#outbox.presentAgain(host));
    });
    this.#verdicts = new CheckedVerdicts(
      this.#hosts,
      () => this.id,
      (view) => (this.#secrets === undefined ? view : openedView({ ...this.#secrets, key: this.#store.key() }, view)),
    );
    if (saved !== undefined) this.#resume(HostConnection.fromSaved(saved));
    this.#answers = {
      submit: async (request) => await this.#outbox.submit(request),
      ask: async (...asked) => await this.#outbox.ask(...asked),
      "start-window": async (_request, onProgress, stop) => await this.#outbox.start(onProgress, stop),
      dispute: async (...asked) => await this.#outbox.dispute(...asked),
      try: async (request, onProgress, stop) => await this.#try(request, onProgress, stop),
      source: async ({ submission }) => await this.#source(submission),
      status: async (request, _onProgress, stop) =>
        await this.#hosts.ask(async (host) => {
          const { status } = (await this.#readAt(host, "status", request, stop)) as ReplyOf<"status">;
          return { type: "status", status: this.#status(status, host) };
        }, stop),
      problems: async (request, _onProgress, stop) =>
        this.statements.withOpened((await this.#read("problems", request, stop)) as ReplyOf<"problems">),
      "problem-page": async (request, _onProgress, stop) => {
        const page = await this.statements.page(request.problem);
        return page === undefined ? await this.#read("problem-page", request, stop) : { type: "problem-page", page };
      },
      submissions: async (request, _onProgress, stop) => {
        const reply = (await this.#read("submissions", request, stop)) as ReplyOf<"submissions">;
        return { type: "submissions", submissions: this.#withUnsent(this.#openAll(reply.submissions)) };
      },
      submission: async (request, _onProgress, stop) => {
        const reply = (await this.#read("submission", request, stop)) as ReplyOf<"submission">;
        return { ...reply, submission: this.#open(reply.submission) };
      },
      standings: async (request, _onProgress, stop) => {
        const reply = (await this.#read("standings", request, stop)) as ReplyOf<"standings">;
        const given = reply.packed ?? reply.standings;
        if (given === null || given.hiddenFrom === null || !isSecretLevel(this.#secrets?.manifest ?? {})) return reply;
        await this.ask("submissions", { of: this.id }, () => {}, stop);
        const all = reply.packed ? unpacked(reply.packed) : (reply.standings?.submissions ?? []);
        const standings = { ...given, submissions: withOwnVerdicts(all, this.#frozen) };
        return reply.packed ? { ...reply, packed: packed(standings) } : { ...reply, standings };
      },
      "result-check": async (request, _onProgress, stop) => {
        const reply = (await this.#read("result-check", request, stop)) as ReplyOf<"result-check">;
        const { problems } = (await this.#hosts.known()).contest.manifest;
        return (await import("./receipts.ts")).withOwnReceipts(reply, this.#store, problems);
      },
      clarifications: async (request, _onProgress, stop) =>
        this.#opened((await this.#read("clarifications", request, stop)) as GuestClarifications),
      // A print request reaches the organizers as a question.
      print: async ({ title, submission, text = "" }) => {
        if (submission === undefined && text.length > PRINTED_CHARACTERS_MAX)
          throw new NodeError("DIKAST_TOO_LONG", `at most ${PRINTED_CHARACTERS_MAX} characters can be printed at once`);
        const request = submission === undefined ? { title, text } : { title, submission: submission as Hash };
        const asked = await this.#outbox.ask({ problem: null, text: encodePrintRequest(request) }, () => {});
        return { type: "printing", id: (asked as ReplyOf<"ask">).id };
      },
    };
  }

  get id(): NodeId {
    return this.#store.key().signer.id;
  }

  get status(): ReadonlySignal<HostStatus> {
    return this.#hosts.status;
  }

  get checked(): ReadonlySignal<ReadonlyMap<string, Checked>> {
    return this.#verdicts.checked;
  }

  connect(): void {
    this.#hosts.connect().catch(logRoutine("connect to a host"));
  }

  async saveConnection(): Promise<SavedConnection> {
    const { address, invitation, offsetMs } = await this.#hosts.known();
    return { address, invitation, offsetMs, name: this.name.peek() };
  }

  #resume(connection: HostConnection): void {
    this.#hosts.assume(connection);
    this.#learnContest(connection);
    this.name.value = connection.name;
    this.hasLogins.value = connection.invitation.hasLogins;
  }

  #learnContest(connection: HostConnection): void {
    const { id, manifest } = connection.contest;
    this.#showPassword();
    this.contest.value = manifest.name;
    this.#secrets = { contest: id, manifest };
    this.isExam.value = manifest.registration.exam === true;
    this.collectsDrafts.value = manifest.registration.collectDrafts === true;
    this.#collectors = this.collectsDrafts.peek() ? connection.readers() : [];
  }

  leave(): void {
    this.#hosts.report({ ...this.#workReport(), isLeaving: true });
  }

  report(): void {
    this.#hosts.report(this.#workReport());
  }

  #workReport(): WorkReport {
    return { ...this.pageReport(), hasUndelivered: this.#hasUndelivered() };
  }

  #hasUndelivered(): boolean {
    const { submissions, drafts } = undeliveredWork(this.#store.memory, this.#store.contest ?? "", this.id);
    // Someone who keeps typing always has a draft on its way.
    return submissions.length > 0 || (drafts.length > 0 && !this.#hasSentDrafts);
  }

  #entered(connection: HostConnection): void {
    const { invitation, name } = connection;
    this.#learnContest(connection);
    this.#hasSentDrafts = false;
    this.needsToken.value = invitation.needsToken;
    this.isReset.value = connection.isReset;
    this.refusal.value = connection.refusal;
    if (connection.refusal?.reason === "host") this.#hosts.moveOn();
    this.closed.value = invitation.closed;
    if (name !== null) this.#store.bindKey();
    this.name.value = name;
    this.hasLogins.value = invitation.hasLogins;
    void this.#outbox.presentAgain(connection);
    if (name !== null) this.#store.copies.add(null);
    this.#keeper.compare(connection);
  }

  async register(name: string, token: string | null, isUnofficial = false): Promise<void> {
    if (this.#store.isKeyBorrowed()) await this.#takeOwnKey();
    const ask = async (host: HostConnection) => {
      const message = registrationOf(this.#outbox.contextAt(host), name, token, isUnofficial);
      return await host.ask("register", { sealed: host.sealed(encodeMessage(message)) });
    };
    const reply = await retrying(async () => await this.#hosts.ask(ask), REGISTER_MS_MAX);
    this.#store.bindKey();
    this.name.value = reply.name;
    this.#store.copies.add(null);
    this.#keeper.compare();
  }

  /** The password gives the key to teammates, so it must open no other contest. */
  async #takeOwnKey(): Promise<void> {
    const { invitation } = await retrying(async () => await this.#hosts.connect(), REGISTER_MS_MAX);
    // A grade book recognizes a pupil who is not on the class list by the key.
    if (invitation.hasClass === true) return;
    // Entering has bound the key if it already has a name here.
    if (!this.#store.isKeyBorrowed()) return;
    this.#store.useNewKey();
    this.#hosts.disconnect();
  }

  async makeLogin(): Promise<void> {
    if (!this.#store.hasJoinedByName()) return;
    const key = this.#store.key();
    await depositKey(await this.#hosts.connect(), key);
    this.#store.noteDeposit(key);
    this.#showPassword();
  }

  #passwordOf({ secret }: GuestKey): string {
    return passwordOfKey(this.#store.contest as ContestId, secret);
  }

  #showPassword(): void {
    this.password.value = this.#store.isDeposited() ? this.#passwordOf(this.#store.key()) : null;
  }

  async signIn(username: string, password: string): Promise<string> {
    return await this.#signIn({ username, password }, false);
  }

  async #signIn(login: Login, isRemembered: boolean): Promise<string> {
    const [{ username, password }, { memory }] = [login, this.#store];
    await retrying(async () => await this.#hosts.connect());
    const { key, name } = await this.#hosts.ask(
      async (host) => await unlockKey(host, this.#store.key(), username, password),
    );
    if (isRemembered && !memory.isSignedInWith(login))
      throw new NodeError("DIKAST_WRONG_LOGIN", "this login has signed out in the meantime");
    if (key.login === undefined && passwordKey(password) === passwordKey(this.#passwordOf(key))) {
      if (memory.login() !== null) signOut(memory);
      this.#store.saveKeyForContest(key);
      this.#store.noteDeposit(key);
    } else {
      switchTo(memory, login, this.#store.contest ?? "", key);
      this.#store.saveKey(key, username);
      this.#store.noteDeposit(null);
    }
    await this.#enterAgain();
    if (this.isReset.peek())
      throw new NodeError("DIKAST_LOGIN_RESET", "this login is being reset; try again in a moment");
    // Before the start, a host learns the team's name from the sage.
    if (this.name.peek() === null) await this.register(name ?? username, null);
    return this.name.peek() ?? "";
  }

  async signInAgain(): Promise<boolean> {
    const login = this.#store.memory.login();
    if (login === null || !this.#store.isFirstTry(login.username)) return false;
    try {
      await this.#signIn(login, true);
      this.#store.forgetTry();
      return true;
    } catch (error) {
      if ((error as NodeError).code !== "DIKAST_WRONG_LOGIN") this.#store.forgetTry();
      return false;
    }
  }

  async ask<N extends Name>(
    name: N,
    request: RequestOf<N>,
    onProgress: (progress: ProgressOf<N>) => void,
    stop?: AbortSignal,
  ): Promise<ReplyOf<N>> {
    const answer: Answer<N> | undefined = this.#answers[name];
    const reply =
      answer?.(request, (progress) => onProgress(progress as ProgressOf<N>), stop) ?? this.#read(name, request, stop);
    return (await reply) as ReplyOf<N>;
  }

  async #read(name: Name, request: object, stop?: AbortSignal): Promise<unknown> {
    if (CAN_WAIT.has(name)) await this.#turn;
    return await this.#hosts.ask(async (host) => await this.#readAt(host, name, request, stop), stop);
  }

  async #readAt(host: HostConnection, name: Name, request: object, stop?: AbortSignal): Promise<unknown> {
    const send = async (body: object): Promise<unknown> => await host.read(name, body, stop);
    return await (this.#isPaged ? this.#replies.read(name, request, send) : send(request));
  }

  draftSpreadMs(): number {
    // A collected draft may be marked, so it must not arrive late.
    return this.collectsDrafts.peek() ? 0 : SPREAD.drafts * this.#hosts.spreadMs();
  }

  #drawTurn(): void {
    const waitMs = this.#hosts.spreadMs();
    if (waitMs > 0) this.#turn = new Promise((resolve) => setTimeout(resolve, waitMs));
  }

  async #try(request: RequestOf<"try">, onProgress: OnProgress, stop?: AbortSignal): Promise<unknown> {
    const plain = new TextEncoder().encode(JSON.stringify(request));
    const run = async (host: HostConnection): Promise<unknown> => {
      await assertMayRunAt(host, stop);
      return await host.ask("sealed-try", { sealed: host.sealed(plain) }, onProgress, stop);
    };
    return await this.#hosts.ask(run, stop);
  }

  async #source(submission: RequestOf<"source">["submission"]): Promise<unknown> {
    const { sealed } = await this.#hosts.ask(async (host) => await host.ask("sealed-source", { submission }));
    const plain = openPayload(this.#store.key().box, fromBase64(sealed));
    if (plain === undefined) throw new NodeError("DIKAST_NO_SOURCE", "the source from the host could not be decrypted");
    const reply = JSON.parse(new TextDecoder().decode(plain)) as ReplyOf<"source">;
    if (reply.encrypted === undefined || this.#secrets === undefined) return reply;
    return { type: "source", files: openedFiles({ ...this.#secrets, key: this.#store.key() }, reply.encrypted) };
  }

  #openAll(views: readonly SubmissionView[]): readonly SubmissionView[] {
    const decrypted = views.map((view) => this.#decrypted(view));
    return withReports(this.#store.memory, this.id, decrypted);
  }

  #open(view: SubmissionView): SubmissionView {
    return this.#openAll([view])[0] ?? view;
  }

  #decrypted(view: SubmissionView): SubmissionView {
    if (this.#secrets === undefined) return view;
    const opened = openedView({ ...this.#secrets, key: this.#store.key() }, view);
    if (view.sealedVerdict !== undefined) this.#frozen.set(view.submission, opened);
    return opened;
  }

  /** Adds the submissions that only this browser knows. */
  #withUnsent(known: readonly SubmissionView[]): readonly SubmissionView[] {
    for (const each of known) this.#onSubmission(each);
    const knownIds = new Set(known.map(({ submission }) => submission));
    const unsent = this.#store.unlogged().flatMap(({ view }) => view ?? []);
    return [...known, ...unsent.filter(({ submission }) => !knownIds.has(submission))];
  }

  #opened({ notices, questions, unread, readers }: GuestClarifications): ReplyOf<"clarifications"> {
    const opened = questions.map((question) => ({
      ...question,
      text: this.#text(question.text),
      answers: question.answers.map((answer) => ({ ...answer, text: this.#text(answer.text) })),
    }));
    for (const question of opened) if (unread.includes(question.id)) void this.#outbox.sealAgain(question, readers);
    const readable = notices.flatMap((notice) => {
      const text = notice.audience === undefined ? notice.text : this.#text(notice.text);
      return text === null ? [] : [{ ...notice, text }];
    });
    return { type: "clarifications", notices: readable, questions: opened };
  }

  #text(text: string | null): string | null {
    const sealed = SEALED.exec(text ?? "")?.[1];
    if (sealed === undefined) return text;
    const plain = this.#store.key().box.open(fromHex(sealed));
    return plain === undefined ? null : new TextDecoder().decode(plain);
  }

  #status(status: ReplyOf<"status">["status"], { offsetMs }: HostConnection): ReplyOf<"status">["status"] {
    this.#outbox.useSourceKeys(status.secrecy?.sourceKeys);
    return { ...status, node: this.id, clock: { offsetMs, uncertaintyMs: null } };
  }

  listen(onEvent: (event: PageEvent) => void, onLost: () => void): () => void {
    const left = new AbortController();
    const listening = async (): Promise<void> => {
      if (this.#turn !== undefined) await this.#turn;
      const host = await this.#hosts.connect();
      const watch = this.#hosts.watch(
        host,
        (closed) => (this.closed.value = closed),
        () => this.#workReport(),
      );
      let wasRunning = false;
      let wasWaiting = false;
      const handle = (event: PageEvent): void => {
        if (event.type === "status") {
          if (wasRunning && event.status.phase === "ended") watch.report();
          if (wasWaiting && event.status.phase === "running") this.#drawTurn();
          wasWaiting = event.status.phase === "waiting";
          wasRunning = event.status.phase === "running";
        }
        onEvent(this.#onEvent(event, host));
      };
      try {
        await host.listen(handle, left.signal, this.#isPaged);
      } catch (error) {
        if (error instanceof NodeError && error.code === "DIKAST_GUEST_PACE") this.#hosts.moveOn();
        throw error;
      } finally {
        watch.stop();
        if (!left.signal.aborted) await this.#hosts.lost(host);
      }
    };
    const ended = (): void => {
      if (left.signal.aborted) return;
      this.#drawTurn();
      onLost();
    };
    listening().then(ended, ended);
    return () => left.abort();
  }

  #onEvent(event: PageEvent, host: HostConnection): PageEvent {
    // This ends the stream, and entering again brings the reason.
    if (event.type === "ended" && event.code === "DIKAST_LOGIN_REFUSED") throw new NodeError(event.code, event.message);
    this.#outbox.handle(event, host);
    this.statements.handle(event, SPREAD.pictures * this.#hosts.spreadMs());
    if (event.type === "status") this.#keeper.onPhase(event.status.phase, SPREAD.copies * this.#hosts.spreadMs());
    if (event.type === "ended" && event.code === "DIKAST_LOGIN_RESET") {
      this.isReset.value = true;
      this.name.value = null;
    }
    if (event.type === "standings") return { ...event, submissions: withOwnVerdicts(event.submissions, this.#frozen) };
    if (event.type === "submission") {
      this.#onSubmission(event.submission);
      return { ...event, submission: this.#open(event.submission) };
    }
    return event.type === "status" ? { type: "status", status: this.#status(event.status, host) } : event;
  }

  /** A submission with a receipt need not be sent any longer, and a verdict is verified. */
  #onSubmission(view: SubmissionView): void {
    if (view.receivedAt !== null && this.#store.received(view.submission)) this.#keeper.compare();
    if (this.#checks) this.#verdicts.handle(view);
  }

  async grades(): Promise<Readonly<Record<string, OwnGrade>>> {
    const { sealed } = await this.#hosts.ask(async (host) => await host.ask("sealed-grades", {}));
    const plain = openPayload(this.#store.key().box, fromBase64(sealed));
    if (plain === undefined) throw new NodeError("DIKAST_GUEST_KEY", "the host's reply could not be decrypted");
    return JSON.parse(new TextDecoder().decode(plain)) as Record<string, OwnGrade>;
  }

  async switchHost(address: string): Promise<GuestHost> {
    return await this.#hosts.switchTo(address);
  }

  drafts(): Drafts {
    return new Drafts(this.#store.memory, this.#store.contest ?? "", this.#store.key(), () => this.#collectors);
  }

  async fetchDrafts(): Promise<readonly string[]> {
    return await this.#atDraftHost(async (host) => (await host.ask("own-drafts", {})).drafts);
  }

  async sendDrafts(drafts: Drafts): Promise<boolean> {
    const [{ memory }, { prefix }] = [this.#store, drafts];
    if (drafts.isWaiting()) await this.#atDraftHost(async (host) => await sendDrafts(host, memory, prefix));
    this.#hasSentDrafts = true;
    return draftsIn(memory, prefix, "refused").length === 0;
  }

  /** A failure leaves the guest's own connection alone, because it may be another host that has failed. */
  async #atDraftHost<T>(request: (host: HostConnection) => Promise<T>): Promise<T> {
    const work = async (keeper: HostConnection): Promise<T> => {
      try {
        return await request(keeper);
      } catch (error) {
        // A busy host still answers the polls, and must not conclude from them that it has everything.
        this.#hasSentDrafts = false;
        throw error;
      }
    };
    // A page that is closing has lost its stream already, and has no time to open another session.
    const current = await this.#hosts.known();
    if (current.invitation.keepsDrafts === true)
      return await work(current).catch(async (error: unknown) => {
        logRoutine("reach the host that keeps the drafts")(error);
        return await this.#hosts.ask(work);
      });
    const host =
      this.#draftHosts.get(current) ??
      (await keeperFor(current, this.#store.hosts, this.#store.key(), this.#store.memory.device()));
    if (host === undefined) throw new NodeError(UNREACHABLE, "the organizer's host does not answer");
    this.#draftHosts.delete(current);
    const result = await work(host);
    this.#draftHosts.set(current, host);
    return result;
  }

  exportKey(): string {
    return `dikast-guest:${this.#store.key().text}`;
  }

  async importKey(text: string): Promise<void> {
    this.#store.saveKey(knownKey(text));
    await this.#enterAgain();
  }

  async #enterAgain(): Promise<void> {
    this.#verdicts.forget();
    this.statements.forget();
    this.#hosts.disconnect();
    await retrying(async () => await this.#hosts.connect());
  }

  addressAt({ addresses: [address = ""] }: Pick<GuestHost, "addresses">): string {
    // A host of 0.3.0 has no paths for its contests, but ignores this parameter.
    return `${address}/?contest=${this.#store.contest ?? ""}#guest=${this.#store.key().text}`;
  }
}

/** A test run shows the program to the host. At a secret level that is allowed only at a trusted judge. */
async function assertMayRunAt(host: HostConnection, stop?: AbortSignal): Promise<void> {
  if (!isSecretLevel(host.contest.manifest)) return;
  const { status } = (await host.read("status", {}, stop)) as ReplyOf<"status">;
  if (status.secrecy?.judge === "trusted" || status.secrecy?.keys === "published") return;
  throw new NodeError(
    "DIKAST_UNTRUSTED_HOST",
    "a test run would show your code to another contestant's machine; open the page at the organizer's address to run it",
  );
}

/** Who the guest is in this contest: registering, signing in, and what the host has said about the key. */
import { signal } from "@preact/signals-core";
import { FETCH_ERRORS, logRoutine } from "../../system/errors/index.ts";
import type { LoginRefusal } from "../api/operations/index.ts";
import type { ContestId } from "../../protocol/model/ids.ts";
import { passwordOfKey } from "../../protocol/model/login.ts";
import { encodeMessage } from "../../protocol/model/signing.ts";
import { CopyKeeper } from "./giving-back.ts";
import type { HostConnection } from "./host.ts";
import type { Hosts } from "./hosts.ts";
import { type GuestKey, knownKey } from "./key.ts";
import { depositKey, unlockKey } from "./login.ts";
import { type Login, passwordKey } from "./memory.ts";
import { registrationOf } from "./messages.ts";
import type { GuestOutbox } from "./outbox.ts";
import { retrying } from "./retrying.ts";
import { signOut, switchTo } from "./sign-out.ts";
import type { GuestStore } from "./store.ts";
import { NodeError } from "./transport.ts";

/** A whole class registers at once, so a busy host is retried with backoff. */
const REGISTER_MS_MAX = 60_000;

/** `Guest` documents the signals and the methods. */
export class Account {
  readonly name = signal<string | null>(null);
  readonly password = signal<string | null>(null);
  readonly needsToken = signal(false);
  readonly hasLogins = signal(false);
  readonly divisions = signal<readonly string[]>([]);
  readonly mail = signal<{ readonly hasMail?: boolean; readonly confirmsAddresses?: true }>({});
  readonly hasClub = signal(false);
  readonly isPractice = signal(false);
  readonly isReset = signal(false);
  readonly refusal = signal<LoginRefusal | null>(null);
  readonly closed = signal<string | null>(null);
  /** Gives a restored host the registration and the submissions that it has lost. */
  readonly keeper: CopyKeeper;
  readonly #store: GuestStore;
  readonly #hosts: Hosts;
  readonly #outbox: GuestOutbox;
  readonly #onNewKey: () => void;
  /** Repeats the registration from a contest that was replaced. */
  #returning: Promise<void> | undefined;
  #signingIn: Promise<boolean> | undefined;

  constructor(hosts: Hosts, store: GuestStore, outbox: GuestOutbox, onNewKey: () => void) {
    this.#store = store;
    this.#hosts = hosts;
    this.#outbox = outbox;
    this.#onNewKey = onNewKey;
    this.keeper = new CopyKeeper(store, outbox, (name) => {
      if (this.name.peek() !== null || this.isReset.peek()) return;
      this.name.value = name;
      void hosts.known().then(async (host) => await outbox.presentAgain(host));
    });
  }

  /** Shows what a host said before the page was reloaded. */
  resume({ name, invitation }: HostConnection): void {
    this.#showPassword();
    this.name.value = name;
    this.hasLogins.value = invitation.hasLogins;
  }

  onEntered(connection: HostConnection): void {
    const { invitation, name } = connection;
    this.hasClub.value = invitation.hasClub === true;
    this.#showPassword();
    this.needsToken.value = invitation.needsToken;
    this.divisions.value = invitation.divisions ?? [];
    this.mail.value = invitation;
    this.isReset.value = connection.isReset;
    this.refusal.value = connection.refusal;
    if (connection.refusal?.reason === "host") this.#hosts.moveOn();
    this.closed.value = invitation.closed;
    this.isPractice.value = invitation.isPractice === true;
    if (name !== null) this.#store.bindKey();
    this.name.value = name;
    this.hasLogins.value = invitation.hasLogins;
    if (name !== null) this.#store.copies.add(null);
    this.keeper.compare(connection);
    const { inherited } = connection;
    if (inherited === undefined || this.#returning !== undefined) return;
    this.#returning = this.#register(inherited.name, null, inherited.isUnofficial).finally(
      () => (this.#returning = undefined),
    );
    this.#returning.catch(logRoutine(FETCH_ERRORS, "register in the changed contest"));
  }

  onRenamed(name: string): void {
    if (this.name.peek() !== null) this.name.value = name;
  }

  onReset(): void {
    this.isReset.value = true;
    this.name.value = null;
  }

  async register(name: string, token: string | null, isUnofficial = false, division?: string): Promise<void> {
    await (this.#returning ?? this.#register(name, token, isUnofficial, division));
  }

  async #register(name: string, token: string | null, isUnofficial: boolean, division?: string): Promise<void> {
    if (this.#store.isKeyBorrowed()) await this.#takeOwnKey();
    const ask = async (host: HostConnection) => {
      const message = registrationOf(this.#outbox.contextAt(host), name, token, isUnofficial, division);
      return await host.ask("register", { sealed: host.sealed(encodeMessage(message)) });
    };
    const reply = await retrying(async () => await this.#hosts.ask(ask), REGISTER_MS_MAX);
    this.#store.bindKey();
    this.#store.noteName(reply.name);
    this.name.value = reply.name;
    this.#store.copies.add(null);
    this.keeper.compare();
  }

  /** The password gives the key to teammates, so it must open no other contest. */
  async #takeOwnKey(): Promise<void> {
    const { invitation } = await retrying(async () => await this.#hosts.connect(), REGISTER_MS_MAX);
    // A grade book recognizes a pupil who is not on the class list by the key. A club gives her a login.
    if (invitation.hasClass === true && invitation.hasClub !== true) return;
    // Entering has bound the key if it already has a name here.
    if (!this.#store.isKeyBorrowed()) return;
    this.#store.useNewKey();
    this.#hosts.disconnect();
  }

  async makeLogin(): Promise<void> {
    if (!this.#store.hasJoinedByName()) return;
    const key = this.#store.key();
    await depositKey(await this.#hosts.connect(), key);
    this.#store.noteDeposit(key, this.#store.isDeposited() ? this.#store.passwordContest() : undefined);
    this.#showPassword();
  }

  #passwordOf({ secret }: GuestKey, contest = this.#store.passwordContest()): string {
    return passwordOfKey(contest as ContestId, secret);
  }

  /** A club's member has no card, so she can look her password up in every round. */
  #showPassword(): void {
    const store = this.#store;
    const ofClub = this.hasClub.peek() && !store.hasJoinedByName() ? store.memory.login()?.password : undefined;
    this.password.value = store.isDeposited() ? this.#passwordOf(store.key()) : (ofClub ?? null);
  }

  async signIn(username: string, password: string): Promise<string> {
    return await this.#signIn({ username, password }, false);
  }

  async #signIn(login: Login, isRemembered: boolean): Promise<string> {
    const [{ username, password }, { memory }] = [login, this.#store];
    const { invitation } = await retrying(async () => await this.#hosts.connect());
    const { key, name } = await this.#hosts.ask(
      async (host) => await unlockKey(host, this.#store.key(), username, password),
    );
    if (isRemembered && !memory.isSignedInWith(login))
      throw new NodeError("DIKAST_WRONG_LOGIN", "this login has signed out in the meantime");
    const joinedIn = [invitation.contest, ...(invitation.replaces ?? [])].find(
      (contest) => passwordKey(password) === passwordKey(this.#passwordOf(key, contest)),
    );
    // A member's first round still takes the password that it gave her, which is her club's login now.
    const isOwnLogin = invitation.hasClub === true || memory.isSignedInWith(login);
    if (key.login === undefined && joinedIn !== undefined && !isOwnLogin) {
      if (memory.login() !== null) signOut(memory);
      memory.noteRecoverable(invitation.contest);
      this.#store.saveKeyForContest(key);
      this.#store.noteDeposit(key, joinedIn);
      this.#store.noteName(username);
    } else {
      switchTo(memory, login, this.#store.contest ?? "", key);
      memory.noteRecoverable(invitation.contest);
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
    return await (this.#signingIn ??= this.#tryKnownLogins().finally(() => (this.#signingIn = undefined)));
  }

  /** Only a refusal is remembered. The home page may be left in the middle of an attempt, for this very contest. */
  async #tryKnownLogins(): Promise<boolean> {
    const remembered = this.#store.memory.login();
    // Someone who joined a club's round by name has become a member, with that name and password.
    const logins = remembered === null ? (this.hasClub.peek() ? this.#store.selfMadeLogins() : []) : [remembered];
    if (logins[0] === undefined || this.#store.wasRefused(logins[0].username)) return false;
    for (const login of logins) {
      try {
        await this.#signIn(login, remembered !== null);
        return true;
      } catch (error) {
        if ((error as NodeError).code !== "DIKAST_WRONG_LOGIN") return false;
      }
    }
    this.#store.noteRefused(logins[0].username);
    return false;
  }

  async importKey(text: string): Promise<void> {
    const key = knownKey(text);
    if (this.#store.contest !== null) this.#store.memory.noteRecoverable(this.#store.contest);
    this.#store.saveKey(key);
    await this.#enterAgain();
  }

  async #enterAgain(): Promise<void> {
    this.#onNewKey();
    this.#hosts.disconnect();
    await retrying(async () => await this.#hosts.connect());
  }
}

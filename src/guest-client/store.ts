/** A guest's storage for one contest: the key, the hosts, the unlogged messages and copies of logged ones. */
import { signal } from "@preact/signals-core";
import { currentTime } from "../../system/clock/index.ts";
import type { GuestHost } from "../api/operations/guests.ts";
import type { ContestId, Hash } from "../../protocol/model/ids.ts";
import { passwordOfKey } from "../../protocol/model/login.ts";
import { Copies } from "./copies.ts";
import { type GuestKey, keyIn, newKey } from "./key.ts";
import { type Field, GuestMemory, type GuestStorage, LATEST_KEY, type Login, nameIn, type Unlogged } from "./memory.ts";

export type { GuestStorage, Unlogged };

/** A wrong login must not be sent so often that it locks out a namesake in another class. */
const TRY_AGAIN_MS = 15 * 60_000;
/** Each one that is wrong counts as a guess, and a login has five. */
const SELF_MADE_TRIED_MAX = 3;

export class GuestStore {
  /** Changes whenever a message is stored or dropped. */
  readonly revision = signal(0);
  readonly memory: GuestMemory;
  readonly copies: Copies;
  /** Null until a host has said which contest it serves. After that it never changes. */
  contest: string | null;
  #key: GuestKey | undefined;

  constructor(storage: GuestStorage, contest: string | null = null) {
    this.memory = new GuestMemory(storage);
    this.contest = contest;
    this.copies = new Copies(this.memory, () => `${this.contest}/${this.key().signer.id}`);
  }

  /** Generates a key on the first visit. */
  key(): GuestKey {
    const bound = this.contest === null ? null : this.memory.keyIn(this.contest);
    const text = bound ?? this.memory.read(this.#name("new-key")) ?? this.memory.read(LATEST_KEY) ?? "";
    if (this.#key?.text === text) return this.#key;
    this.#key = keyIn(text) ?? newKey();
    if (this.#key.text !== text) this.memory.write(LATEST_KEY, this.#key.text);
    return this.#key;
  }

  /** `user` is the login that the key belongs to. */
  saveKey(key: GuestKey, user: string | null = null): void {
    this.memory.write(LATEST_KEY, key.text);
    if (this.contest === null) return;
    this.memory.saveKeyIn(this.contest, key.text);
    this.memory.write(this.#name("user"), user);
  }

  /** Takes the guest's key and password over from the contests that this one has replaced, which come oldest first. */
  inherit(replaced: readonly string[]): void {
    const { memory, contest } = this;
    const from = replaced.findLast((each) => memory.keyIn(each) !== null);
    if (contest === null || from === undefined || memory.keyIn(contest) !== null) return;
    const old = (field: Field): string | null => memory.read(nameIn(from, field));
    memory.saveKeyIn(contest, old("key") ?? "");
    for (const field of ["user", "deposited", "name", "recoverable"] as const)
      memory.write(this.#name(field), old(field));
    if (old("deposited") !== null) memory.write(this.#name("password-of"), old("password-of") ?? from);
  }

  /** The contest from which the password derives: the one in which the guest joined. */
  passwordContest(): string {
    return this.memory.read(this.#name("password-of")) ?? this.contest ?? "";
  }

  /** Whether the key has no name here yet, and is the guest's key in another contest. */
  isKeyBorrowed(): boolean {
    if (this.memory.keyIn(this.contest ?? "") !== null) return false;
    const { text } = this.key();
    return this.memory.visited().some((contest) => this.memory.read(nameIn(contest, "key")) === text);
  }

  /** The latest key stays, because contests that were joined with 0.3.0 have no other. */
  useNewKey(): void {
    this.memory.write(this.#name("new-key"), newKey().text);
  }

  /** The key has a name in this contest now, so it stays the contest's key whatever is used elsewhere. */
  bindKey(): void {
    if (this.contest === null || this.memory.keyIn(this.contest) !== null) return;
    this.memory.saveKeyIn(this.contest, this.key().text);
    this.memory.write(this.#name("new-key"), null);
    this.memory.write(this.#name("user"), null);
  }

  /** A teammate's key must not become this browser's identity in the next contest. */
  saveKeyForContest(key: GuestKey): void {
    this.memory.saveKeyIn(this.contest ?? "", key.text);
    this.memory.write(this.#name("user"), null);
  }

  /** Whether the key here did not come from a login of the roster. */
  hasJoinedByName(): boolean {
    return this.memory.read(this.#name("user")) === null;
  }

  /** Whether the organizers have confirmed that they hold the current key. */
  isDeposited(): boolean {
    return this.memory.read(this.#name("deposited")) === this.key().signer.id;
  }

  noteDeposit(key: GuestKey | null, joinedIn = this.contest): void {
    this.memory.write(this.#name("password-of"), joinedIn === this.contest ? null : joinedIn);
    this.memory.write(this.#name("deposited"), key?.signer.id ?? null);
  }

  /** The name with which the guest's own password signs in. */
  noteName(name: string): void {
    this.memory.write(this.#name("name"), name);
  }

  /** The logins that this browser got by joining other contests by name, latest first. */
  selfMadeLogins(): readonly Login[] {
    const { memory } = this;
    const logins = memory.contests().flatMap((contest) => {
      const key = keyIn(memory.keyIn(contest) ?? "");
      if (key == null || contest === this.contest || memory.read(nameIn(contest, "deposited")) !== key.signer.id)
        return [];
      // 0.10.0 remembered only the latest name.
      const username = memory.read(nameIn(contest, "name")) ?? memory.parsed("dikast/name");
      const joinedIn = (memory.read(nameIn(contest, "password-of")) ?? contest) as ContestId;
      return typeof username === "string" ? [{ username, password: passwordOfKey(joinedIn, key.secret) }] : [];
    });
    return logins.reverse().slice(0, SELF_MADE_TRIED_MAX);
  }

  /** A login is tried again after a while, because its owner may have been added since. */
  wasRefused(username: string): boolean {
    return this.memory.read(this.#name("tried")) === attemptOf(username);
  }

  noteRefused(username: string): void {
    this.memory.write(this.#name("tried"), attemptOf(username));
  }

  get hosts(): readonly GuestHost[] {
    return (this.memory.parsed(this.#name("hosts")) ?? []) as readonly GuestHost[];
  }

  saveHosts(hosts: readonly GuestHost[]): void {
    this.memory.write(this.#name("hosts"), JSON.stringify(hosts));
  }

  /** Messages that were signed with another key are left to the courier. */
  unlogged(): readonly Unlogged[] {
    const { id: own } = this.key().signer;
    return this.memory
      .unloggedIn(this.contest ?? "")
      .filter(({ signer, view }) => (signer ?? view?.submitter ?? own) === own);
  }

  keep(unlogged: Unlogged): void {
    this.bindKey();
    const signer = this.key().signer.id;
    const [name, text] = [this.#name(`unlogged/${unlogged.id}`), JSON.stringify({ ...unlogged, signer })];
    this.memory.write(name, text);
    if (this.memory.isUnsaved(name) && this.copies.find(unlogged.id) === undefined) {
      this.copies.free(2 * text.length);
      this.memory.write(name, text);
    }
    this.memory.addTo(this.#name("unlogged"), unlogged.id);
    this.noteChange();
  }

  isSaved(id: string): boolean {
    return !this.memory.isUnsaved(this.#name(`unlogged/${id}`));
  }

  /** A submission has its receipt, so only a copy of it is kept. Returns false if it was not waiting here. */
  received(id: Hash): boolean {
    const text = this.memory.read(this.#name(`unlogged/${id}`));
    this.logged(id);
    if (text !== null) this.copies.add(id, text);
    return text !== null;
  }

  /** The log has lost a submission, so it waits again. Returns false if it cannot be sent, or was refused. */
  lost(id: Hash): boolean {
    const waiting = this.memory.parsed(this.#name(`unlogged/${id}`)) as Unlogged | null;
    const copy = waiting ?? (this.copies.contentOf(id) as Unlogged | null);
    if (waiting === null && copy !== null) this.keep(copy);
    return copy?.view?.refusal === null;
  }

  logged(id: string): void {
    if (!this.memory.dropUnlogged(this.contest ?? "", id)) return;
    this.noteChange();
  }

  noteChange(): void {
    this.revision.value = this.revision.peek() + 1;
  }

  #name(field: Field): string {
    return nameIn(this.contest ?? "", field);
  }
}

function attemptOf(username: string): string {
  return `${username} ${Math.floor(currentTime() / TRY_AGAIN_MS)}`;
}

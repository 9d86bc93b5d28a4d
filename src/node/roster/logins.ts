/**
 * `/dikast/login/1`: a host passes a browser's sealed login to an organizer's machine, which checks the password and
 * limits wrong guesses. The host can read neither the password nor the keys in the reply.
 */
import { timingSafeEqual } from "node:crypto";
import type { Connection, Stream } from "@libp2p/interface";
import { monotonicTime, timeoutSignal } from "../../../system/clock/index.ts";
import { logRoutine, NETWORK_ERRORS, PeerError } from "../../../system/errors/index.ts";
import {
  codec,
  type ContestId,
  fromHex,
  hashBytesOf,
  type NodeId,
  type SealingBox,
  type TeamEntry,
  toHex,
} from "../../../protocol/model/index.ts";
import {
  asGeneratedPassword,
  keyDeposit,
  LOGIN_BYTES_MAX,
  loginRequest,
  passwordOfKey,
  teamSecrets,
  usernameKey,
} from "../../../protocol/model/login.ts";
import { DIVISION_CHOICE_CHARACTERS_MAX, DIVISION_CHOICES_MAX } from "../../../protocol/model/messages/registration.ts";
import { encryptDeterministic } from "../../../protocol/model/secrecy.ts";
import { framesOf } from "../network/frames.ts";
import type { Libp2pHost } from "../network/host.ts";
import { peerIdOf } from "../network/peer-ids.ts";
import { LastAnswer } from "./last-answer.ts";
import type { Choices } from "./participations.ts";
import { idOfKey, type Login, RETIRED } from "./records.ts";
import type { TeamStore } from "./store.ts";
import { vaultOf } from "./vaults.ts";
import { hasGeneratedForm, isTypedPassword, isVerifier } from "./verifiers.ts";

const LOGIN_PROTOCOL = "/dikast/login/1";
const TIMEOUT_MS = 5_000;
/** The terms are the largest answer. */
const FRAME_BYTES_MAX = 16 * 1024;
/** A whole class signs in at one host at the same moment. */
const STREAMS_MAX = 128;
/** After this many wrong passwords, a login gets one more guess in each interval: 600 in a contest of five hours. */
const FREE_GUESSES = 5;
const GUESS_INTERVAL_MS = 30_000;
/** A secret key of secp256k1 is below this. */
const CURVE_ORDER = "fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141";

/** Sent in place of a box, it asks for the terms. A machine of 0.10.0 or earlier answers that the login is wrong. */
const TERMS_QUESTION = new TextEncoder().encode("terms");
const termsShape = codec.struct({
  divisions: codec.list(codec.text(DIVISION_CHOICE_CHARACTERS_MAX), DIVISION_CHOICES_MAX),
  /** Null if no organizer's machine has said whether it can send links. */
  hasMail: codec.nullable(codec.boolean),
});
/** What the form for registering needs to know, and the manifest does not say. */
export type Terms = codec.ShapeOf<typeof termsShape>;
const NO_TERMS: Terms = { divisions: [], hasMail: null };

/** A null box asks only whether the contest has logins. */
const question = codec.struct({ contest: codec.hash, box: codec.nullable(codec.bytes(LOGIN_BYTES_MAX)) });
const answerShape = codec.union(
  codec.struct({ type: codec.literal("offer"), hasLogins: codec.boolean }),
  codec.struct({ type: codec.literal("terms"), terms: termsShape }),
  codec.struct({ type: codec.literal("accepted"), box: codec.bytes(LOGIN_BYTES_MAX) }),
  codec.struct({ type: codec.literal("wrong") }),
  codec.struct({ type: codec.literal("locked"), seconds: codec.integer(1, 3_600) }),
);
type LoginRequest = codec.ShapeOf<typeof loginRequest>;
export type LoginAnswer = codec.ShapeOf<typeof answerShape>;

/** What a login unlocks, with the keys in hex. The browser registers with `name`, which is then signed. */
interface Secrets extends Pick<Login, "key" | "loginKey"> {
  readonly name: string;
  readonly pass?: string | undefined;
}

/** Someone who may sign in with a password. */
interface Account {
  readonly id: string;
  readonly login: Pick<Login, "password" | "isGenerated">;
  readonly unlock: () => Promise<Secrets>;
}

/** What the contest's class or club adds to its logins (`src/classroom/store/member-access.ts`). */
export interface MemberLogins {
  readonly takesVisitors: boolean;
  visitorsNamed(username: string): readonly Account[];
  passOf(team: NodeId): string | undefined;
}

export interface LoginsOptions {
  readonly contest: ContestId;
  readonly self: NodeId;
  readonly host: Libp2pHost;
  readonly store: TeamStore;
  readonly members?: MemberLogins;
  readonly open: SealingBox["open"];
  readonly organizers: () => readonly NodeId[];
  /** Undefined unless this key has registered as a guest. */
  readonly guestName?: (guest: NodeId) => Promise<string | undefined>;
  readonly guestChoices?: (guest: NodeId) => Promise<Choices | undefined>;
  readonly terms?: () => Terms;
  readonly now?: () => number;
}

export class Logins {
  readonly #options: LoginsOptions;
  /** When each login's wrong guesses will all be forgiven. A new password starts with none. */
  readonly #forgivenAt = new Map<string, { readonly password: string; readonly atMs: number }>();
  readonly #offer = new LastAnswer(false, async () => {
    const answer = await this.#ask(null);
    return answer?.type === "offer" ? answer.hasLogins : undefined;
  });
  #hasLogins = false;
  readonly #terms = new LastAnswer(NO_TERMS, async () => {
    const answer = await this.#ask(TERMS_QUESTION);
    return answer?.type === "terms" ? answer.terms : undefined;
  });

  constructor(options: LoginsOptions) {
    this.#options = options;
  }

  async serve(): Promise<void> {
    const answer = async (stream: Stream, _connection: Connection): Promise<void> => {
      try {
        const signal = timeoutSignal(TIMEOUT_MS);
        const frames = framesOf(stream, { maxDataLength: FRAME_BYTES_MAX });
        const asked = codec.decode(question, (await frames.read({ signal })).subarray(), FRAME_BYTES_MAX);
        if (asked?.contest !== this.#options.contest || !this.#isOrganizer) throw new PeerError("not for this node");
        await frames.write(codec.encode(answerShape, await this.#answer(asked.box)), { signal });
        await stream.close({ signal });
      } catch (error) {
        stream.abort(error as Error);
      }
    };
    const limits = { maxInboundStreams: STREAMS_MAX, maxOutboundStreams: STREAMS_MAX, runOnLimitedConnection: true };
    await this.#options.host.handle(LOGIN_PROTOCOL, answer, limits);
  }

  /** Undefined if no organizer's machine answers. */
  async signIn(box: Uint8Array): Promise<LoginAnswer | undefined> {
    return await this.#ask(box);
  }

  /** Whether this machine knows a newer login than the one that the log's vault opens with. */
  async isOutdated({ id, revision, vault }: TeamEntry): Promise<boolean> {
    const { store, contest } = this.#options;
    const stored = store.all().get(id);
    if (stored?.record == null || stored.revision <= revision) return false;
    return (await vaultOf(contest, stored.record.login)).vault?.locator !== vault?.locator;
  }

  /** The team's login key, if this machine has a newer record of the team than the log's `revision`. */
  newerKeyOf(team: NodeId, revision: number): NodeId | undefined {
    const { store } = this.#options;
    // A machine that is no longer an organizer's cannot log its record, and would refuse the valid login forever.
    if (store.revisionOf(team) <= revision || !this.#isOrganizer) return undefined;
    const key = store.recordOf(team)?.login?.loginKey;
    return key == null ? undefined : idOfKey(key);
  }

  /** Whether the organizer has listed anyone with a login. Only her machines know. */
  get areListed(): boolean {
    return this.#options.store.hasListedLogins;
  }

  /** Whether the sign-in form should ask for a login first. */
  async areOffered(): Promise<boolean> {
    this.#hasLogins ||= this.#isOrganizer ? this.#takesLogins : await this.#offer.read();
    return this.#hasLogins;
  }

  /** While no organizer's machine answers, the last terms stay. */
  async terms(): Promise<Terms> {
    return this.#isOrganizer ? (this.#options.terms?.() ?? NO_TERMS) : await this.#terms.read();
  }

  get #takesLogins(): boolean {
    return this.areListed || this.#options.members?.takesVisitors === true;
  }

  get #isOrganizer(): boolean {
    return this.#options.organizers().includes(this.#options.self);
  }

  async #ask(box: Uint8Array | null): Promise<LoginAnswer | undefined> {
    if (this.#isOrganizer) return await this.#answer(box);
    const { host, contest, organizers } = this.#options;
    const mayDial = box !== null && box !== TERMS_QUESTION;
    const isConnected = (id: NodeId): number => Math.min(1, host.getConnections(peerIdOf(id)).length);
    for (const organizer of organizers().toSorted((a, b) => isConnected(b) - isConnected(a))) {
      if (!mayDial && isConnected(organizer) === 0) break;
      let stream: Stream | undefined;
      try {
        const signal = timeoutSignal(TIMEOUT_MS);
        stream = await host.dialProtocol(peerIdOf(organizer), LOGIN_PROTOCOL, { signal, runOnLimitedConnection: true });
        const frames = framesOf(stream, { maxDataLength: FRAME_BYTES_MAX });
        await frames.write(codec.encode(question, { contest, box }), { signal });
        return codec.decode(answerShape, (await frames.read({ signal })).subarray(), FRAME_BYTES_MAX);
      } catch (error) {
        // The next organizer's machine has the same roster.
        logRoutine(NETWORK_ERRORS, "ask an organizer's machine for a login")(error);
      } finally {
        stream?.abort(new Error("done"));
      }
    }
    return undefined;
  }

  async #answer(box: Uint8Array | null): Promise<LoginAnswer> {
    const { open } = this.#options;
    if (box === null) return { type: "offer", hasLogins: this.#takesLogins };
    if (Buffer.compare(box, TERMS_QUESTION) === 0) return { type: "terms", terms: await this.terms() };
    const plain = open(box);
    const request = plain && codec.decode(loginRequest, plain, LOGIN_BYTES_MAX);
    if (request !== undefined) return (await this.#signInByName(request)) ?? (await this.#signInFromRoster(request));
    const deposit = plain && codec.decode(keyDeposit, plain, LOGIN_BYTES_MAX);
    return deposit === undefined ? { type: "wrong" } : await this.#makeLogin(deposit.key, deposit.replyKey);
  }

  /** The key itself proves who asks, and each registered guest has one entry at most. */
  async #makeLogin(secret: Uint8Array, replyKey: Uint8Array): Promise<LoginAnswer> {
    const { store, contest, guestName, guestChoices, members } = this.#options;
    const key = toHex(secret);
    if (BigInt(`0x${key}`) === 0n || key >= CURVE_ORDER) return { type: "wrong" };
    const id = idOfKey(key);
    const [username, choices] = await Promise.all([guestName?.(id), guestChoices?.(id)]);
    // A member who has come to practise has her club's login.
    const hasLogin = !store.mayMakeLogin(id) || members?.passOf(id) !== undefined;
    if (username === undefined || hasLogin) return { type: "wrong" };
    const password = passwordOfKey(contest, secret);
    const login: Login = { username, password, isGenerated: true, key, loginKey: null, isSelfMade: true };
    if (store.selfMadeLoginOf(id) === null) await store.writeSelfMadeLogin(id, login, choices);
    return accepted({ ...login, name: username }, replyKey);
  }

  /** The password cannot be guessed, so no guesses are counted. After a renaming, both names work. */
  async #signInByName({ username, password, replyKey }: LoginRequest): Promise<LoginAnswer | undefined> {
    const { store, guestName, contest } = this.#options;
    // A browser that never heard of its password before the contest was replaced shows the new contest's.
    const isDerived = (login: Login): boolean =>
      usernameKey(login.username) === usernameKey(username) &&
      isPasswordOf({ password: passwordOfKey(contest, fromHex(login.key)) }, password);
    const team = store
      .selfMadeLoginsLike(username, password)
      .find(({ login }) => isPasswordOf(login, password) || isDerived(login));
    const name = team && (await guestName?.(team.id));
    if (team === undefined || name === undefined) return undefined;
    const names = [name, team.login.username, store.recordOf(team.id)?.name ?? name];
    const isNamed = names.map(usernameKey).includes(usernameKey(username));
    return isNamed ? accepted({ ...team.login, name }, replyKey) : undefined;
  }

  /** Someone who has come from another class may have a namesake's username. */
  #accountsNamed(username: string): readonly Account[] {
    const { store, members } = this.#options;
    const teams = store.withUsername(username).flatMap(({ id, name, pseudonym, login }): readonly Account[] => {
      if (login === null || login.issue === RETIRED) return [];
      return [{ id, login, unlock: async () => ({ ...login, name: pseudonym ?? name, pass: members?.passOf(id) }) }];
    });
    return [...teams, ...(members?.visitorsNamed(username) ?? [])];
  }

  async #signInFromRoster(request: LoginRequest): Promise<LoginAnswer> {
    const { now = () => monotonicTime() } = this.#options;
    const tried = this.#accountsNamed(request.username);
    const matches = await Promise.all(tried.map(async ({ login }) => await opens(login, request.password)));
    const match = tried[matches.indexOf(true)];

    // A password may have been reset meanwhile. Nothing below waits, so guesses that arrive together all count.
    const named = this.#accountsNamed(request.username);
    const right = named.find(({ id, login }) => id === match?.id && login.password === match.login.password);
    const account = right ?? named[0];
    if (account === undefined) return { type: "wrong" };
    const { login, id } = account;
    const known = this.#forgivenAt.get(id);
    const debtMs = known?.password === login.password ? Math.max(0, known.atMs - now()) : 0;
    const waitMs = debtMs - (FREE_GUESSES - 1) * GUESS_INTERVAL_MS;
    const isRight = right !== undefined;
    // A generated password cannot be guessed, so a rival's wrong guesses must not lock its owner out.
    if (waitMs > 0 && !(isRight && login.isGenerated)) return { type: "locked", seconds: Math.ceil(waitMs / 1_000) };
    if (!isRight) {
      this.#forgivenAt.set(id, { password: login.password, atMs: now() + debtMs + GUESS_INTERVAL_MS });
      return { type: "wrong" };
    }
    return accepted(await account.unlock(), request.replyKey);
  }
}

function accepted({ name, key, loginKey, pass }: Secrets, replyKey: Uint8Array): LoginAnswer {
  const secrets = {
    name,
    key: fromHex(key),
    loginKey: loginKey === null ? null : fromHex(loginKey),
    ...(pass !== undefined && { pass: fromHex(pass) }),
  };
  return { type: "accepted", box: encryptDeterministic(replyKey, codec.encode(teamSecrets, secrets)) };
}

async function opens(login: Account["login"], typed: string): Promise<boolean> {
  return isVerifier(login.password) ? await isTypedPassword(login.password, typed) : isPasswordOf(login, typed);
}

/** For a password that is stored as it is. A generated one may be typed in capitals and without its dashes. */
function isPasswordOf({ password }: Pick<Login, "password">, typed: string): boolean {
  const isGeneratedForm = hasGeneratedForm(password);
  const digestOf = (text: string): Uint8Array =>
    hashBytesOf(
      new TextEncoder().encode((isGeneratedForm ? asGeneratedPassword(text) : text.normalize("NFC").trim()) ?? ""),
    );
  return timingSafeEqual(digestOf(password), digestOf(typed));
}

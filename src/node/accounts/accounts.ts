/**
 * Decides a browser's request about an account, on one of the organizer's machines.
 *
 * Someone types an email address and is mailed a link, with which she registers or gets a new password.
 *
 * - A grant is what a link allows. It is signed, and a reset's grant has a stamp that changes with the password.
 * - A box is a request that is encrypted for the organizer's machines. It has the key for the reply.
 * - A mailbox is an address in a form that its different spellings share. `client` is the browser's IP address.
 * - `machine` is the node's state machine.
 */
import Mutex from "p-mutex";
import { currentTime, delay, monotonicTime } from "../../../system/clock/index.ts";
import { clientOf, type Rate, RateLimiter } from "../../../system/platform/index.ts";
import { isOverForAll } from "../../../protocol/contest/index.ts";
import { codec, type ContestId, counted, type NodeId } from "../../../protocol/model/index.ts";
import {
  ACCOUNT_REQUEST_BYTES_MAX,
  type AccountAction,
  type AccountReply,
  accountReply,
  accountRequest,
  needsConfirmedAddress,
} from "../../../protocol/model/account.ts";
import { readDisplayName } from "../../../protocol/model/display-name.ts";
import { divisionAmong } from "../../../protocol/model/messages/registration.ts";
import { encryptDeterministic } from "../../../protocol/model/secrecy.ts";
import type { NodeMachine } from "../../../sessions/core/index.ts";
import { addressesOf, readAddress, readLanguage } from "../../classroom/rules/roster/index.ts";
import type { LwwMap } from "../desk/index.ts";
import type { Mail } from "../mail/index.ts";
import {
  type Login,
  mailboxOf,
  RETIRED,
  type Roster,
  TeamError,
  type TeamRecord,
  type TeamStore,
} from "../roster/index.ts";
import { type Grant, idOfGrant, openLink, signLink, stampOf } from "./links.ts";
import { REGISTER_HOURS, registerMessage, RESET_HOURS, resetMessage } from "./messages.ts";

const HOUR_MS = 3_600_000;
/** The links that were sent stay valid, so a stranger who uses up someone's allowance does not lock her out. */
const MAILBOX_RATE: Rate = { burst: 3, perSecond: 1 / 3_600 };
/** A school's computer lab has one network address. */
const CLIENT_RATE: Rate = { burst: 100, perSecond: 1 / 60 };
/** With a longer queue, the links would be stale when they arrive. */
const WAITING_MAX = 2_000;
/** Longer than it takes to queue a message, so that the time of the reply does not show whether there was one. */
const SEND_REPLY_MS = 400;
/** A coach's address can belong to several teams, and each gets its own message. */
const TEAMS_OF_REQUEST_MAX = 5;
/** How long the organizer is warned after a network was turned away. */
const WARNING_MS = 300_000;

const INVALID = "this link is not valid; copy all of it from the message, or ask for a new one";
const USED = "this link was already used, or a newer password has replaced it; ask for a new one";
const TURNED_AWAY =
  "One network has asked for too many links by mail, and now gets one a minute. If all visitors come through a proxy, name it with --trusted-proxies.";
const NO_SERVER = "mail is off. Name your mail server with `dikast mail setup`, or in the page.";
const NO_PAGE = "this machine has no page for the links. Turn on guest access.";

export interface AccountsOptions {
  readonly contest: ContestId;
  readonly machine: NodeMachine;
  /** The contest's time, which can differ from the system's clock. */
  readonly now: () => number;
  readonly desk: LwwMap;
  readonly store: TeamStore;
  readonly roster: Roster;
  readonly mail: Pick<Mail, "isOn" | "link" | "waiting" | "send">;
  /** The contests that this one has replaced. */
  readonly formerContests: readonly ContestId[];
  /** The organizer's machines of now and of the past, except those that were locked out. */
  readonly issuers: () => readonly NodeId[];
  readonly divisions: () => readonly string[];
  /** Gives the team a generated password, in its class if it has one. Returns the team's id, which may be new. */
  readonly resetLogin: (team: TeamRecord) => Promise<NodeId>;
}

interface Account {
  readonly team: TeamRecord;
  readonly login: Login;
}

/** The contests of this process. A pupil has one login in all of her class's. */
const runningContests = new Set<Accounts>();

export class Accounts {
  readonly #options: AccountsOptions;
  readonly #mailboxes = new RateLimiter(MAILBOX_RATE);
  readonly #clients = new RateLimiter(CLIENT_RATE);
  /** Held from checking a link until it is used up. */
  readonly #lock = new Mutex();
  #turnedAwayAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: AccountsOptions) {
    this.#options = options;
  }

  start(): void {
    runningContests.add(this);
  }

  stop(): void {
    runningContests.delete(this);
  }

  get canSend(): boolean {
    return this.#base !== undefined;
  }

  /** Whether newcomers are expected, who can register only by a mailed link. */
  get needsMail(): boolean {
    return this.#takesNewcomers() && this.#options.machine.participant.live?.ledger.administration.finalized == null;
  }

  /** Tells the organizer what keeps people out, if anything does. */
  get warning(): string | undefined {
    if (monotonicTime() - this.#turnedAwayAtMs < WARNING_MS) return TURNED_AWAY;
    if (!this.needsMail || this.canSend) return undefined;
    const { mail } = this.#options;
    return `No one can register, because the contest asks for a confirmed email address and ${mail.isOn ? NO_PAGE : NO_SERVER}`;
  }

  /** The contest's own link, which no request can influence. Undefined while no link can be sent. */
  get #base(): string | undefined {
    const { mail } = this.#options;
    return mail.isOn ? mail.link() : undefined;
  }

  /** Returns the encrypted reply, or null if the box is not a request for this machine. */
  async answer(box: Uint8Array, client: string): Promise<Uint8Array | null> {
    const plain = this.#options.machine.participant.config.letterBox?.open(box);
    const request = plain && codec.decode(accountRequest, plain, ACCOUNT_REQUEST_BYTES_MAX);
    if (request === undefined) return null;
    const reply = await this.#carryOut(request.action, client).catch((error: unknown): AccountReply => {
      if (!(error instanceof TeamError)) throw error;
      return { type: "refused", code: error.code, reason: error.message };
    });
    return encryptDeterministic(request.replyKey, codec.encode(accountReply, reply));
  }

  async #carryOut(action: AccountAction, client: string): Promise<AccountReply> {
    if (action.type === "send-link") return await this.#sendLink(action, client);
    const grant = this.#open(action.link);
    if (action.type === "read-link") return await this.#describe(grant);

    const id = await this.#lock.withLock(async () => {
      if (action.type === "register" && grant.type === "register") return await this.#register(grant, action);
      if (action.type === "reset" && grant.type === "reset") return await this.#reset(grant);
      throw new TeamError("DIKAST_LINK_INVALID", INVALID);
    });
    const { username, password } = (this.#options.store.recordOf(id) as TeamRecord).login as Login;
    // After the start, a login works only once the log has it.
    await this.#options.roster.untilLogged();
    return { type: "login", username, password };
  }

  /** Every refusal comes before the address is looked up, so the reply is the same with and without an account. */
  async #sendLink(
    { address: typed, language }: Extract<AccountAction, { type: "send-link" }>,
    client: string,
  ): Promise<AccountReply> {
    const { mail } = this.#options;
    const [address, base] = [readAddress(typed), this.#base];
    if (base === undefined)
      throw new TeamError(
        "DIKAST_LINK_NO_MAIL",
        "the organizers have not set up mail yet, so no link can be sent; tell them",
      );
    if (address === undefined) throw new TeamError("DIKAST_LINK_ADDRESS", "this is not an email address");
    if (mail.waiting >= WAITING_MAX)
      throw new TeamError("DIKAST_LINK_BUSY", "many messages are waiting to be sent; try again in a few minutes");
    const seconds = Math.ceil(this.#clients.take(clientOf(client), monotonicTime()));
    if (seconds > 0) {
      this.#turnedAwayAtMs = monotonicTime();
      throw new TeamError(
        "DIKAST_LINK_BUSY",
        `too many links were requested from your network; try again in ${counted(seconds, "second")}`,
      );
    }

    // A mailbox that has had its share of links gets none, but the reply does not show that.
    const isAllowed = this.#mailboxes.take(mailboxOf(address), monotonicTime()) === 0;
    await Promise.all([isAllowed && this.#send(address, readLanguage(language) ?? "", base), delay(SEND_REPLY_MS)]);
    return { type: "sent" };
  }

  /** Mails a link to register if the address has no team, and otherwise a link to reset for each of its teams. */
  async #send(address: string, language: string, base: string): Promise<void> {
    const { machine, contest, store, mail } = this.#options;
    const contestName = machine.manifest()?.name ?? "";
    const linkFor = (grant: Grant): string =>
      `${base}account#link=${signLink(machine.participant.config.signer, contest, grant)}`;

    const teams = store.teamsOfMailbox(address);
    if (teams.length === 0 && this.#takesNewcomers()) {
      const until = currentTime() + REGISTER_HOURS * HOUR_MS;
      const link = linkFor({ type: "register", address, language, until });
      await mail.send({ to: address, ...registerMessage({ language, contest: contestName, link }), expiresAt: until });
    }

    const othersCount = Math.max(0, teams.length - TEAMS_OF_REQUEST_MAX);
    for (const id of teams.slice(0, TEAMS_OF_REQUEST_MAX)) {
      const account = await this.#accountOf(id);
      if (account === undefined) continue;
      const { team, login } = account;
      // The link goes to the address on record. At some provider, the typed spelling may be someone else's.
      const to = addressesOf(team).find((recorded) => mailboxOf(recorded) === mailboxOf(address));
      const until = currentTime() + RESET_HOURS * HOUR_MS;
      const link = linkFor({ type: "reset", team: id, stamp: stampOf(login, team.email), until });
      const content = { language: team.language || language, contest: contestName, link };
      const message = resetMessage(content, team.name, othersCount);
      if (to !== undefined) await mail.send({ to, ...message, team: id, expiresAt: until });
    }
  }

  #takesNewcomers(): boolean {
    const registration = this.#options.machine.manifest()?.registration;
    return registration !== undefined && needsConfirmedAddress(registration);
  }

  /** @throws TeamError */
  #open(link: string): Grant {
    const { machine, contest, formerContests, issuers } = this.#options;
    const { verifier } = machine.participant.config;
    const grant = openLink(link, { verifier, machines: issuers(), contests: [contest, ...formerContests] });
    if (grant === undefined) throw new TeamError("DIKAST_LINK_INVALID", INVALID);
    if (currentTime() >= grant.until)
      throw new TeamError("DIKAST_LINK_INVALID", "this link has expired; ask for a new one");
    return grant;
  }

  async #describe(grant: Grant): Promise<AccountReply> {
    if (grant.type === "reset") return { type: "may-reset", name: (await this.#teamToReset(grant)).name };
    this.#assertUnused(grant);
    this.#options.roster.assertAdmits();
    return { type: "may-register", address: grant.address, divisions: this.#options.divisions() };
  }

  #assertUnused(grant: Extract<Grant, { type: "register" }>): void {
    const { desk, store } = this.#options;
    if (!this.#takesNewcomers()) throw new TeamError("DIKAST_LINK_INVALID", INVALID);
    if (store.teamsOfMailbox(grant.address).length > 0)
      throw new TeamError(
        "DIKAST_LINK_INVALID",
        "this address already has an account; sign in, or ask for a new password",
      );
    if (desk.section("used-link").has(idOfGrant(grant))) throw new TeamError("DIKAST_LINK_INVALID", USED);
  }

  async #register(
    grant: Extract<Grant, { type: "register" }>,
    chosen: Extract<AccountAction, { type: "register" }>,
  ): Promise<NodeId> {
    const { desk, roster, divisions } = this.#options;
    this.#assertUnused(grant);
    const [name, choices] = [readDisplayName(chosen.name), divisions()];
    const division = divisionAmong(choices, chosen.division);
    if (name === undefined)
      throw new TeamError("DIKAST_REJECTED_NOT_ALLOWED", "a name must be one line of 1 to 60 characters");
    if (division === undefined && (choices.length > 0 || chosen.division !== ""))
      throw new TeamError("DIKAST_REJECTED_NOT_ALLOWED", "choose one of the contest's divisions");

    const id = await roster.admit({ name, division, email: grant.address, language: grant.language });
    // The address alone would not do: the organizers may remove it while the link is still valid.
    await desk.section("used-link").set(idOfGrant(grant), "");
    this.#mailboxes.giveBack(mailboxOf(grant.address), monotonicTime());
    return id;
  }

  async #reset(grant: Extract<Grant, { type: "reset" }>): Promise<NodeId> {
    const team = await this.#teamToReset(grant);
    const id = await this.#options.resetLogin(team);
    for (const address of addressesOf(team)) this.#mailboxes.giveBack(mailboxOf(address), monotonicTime());
    return id;
  }

  /** @throws TeamError */
  async #teamToReset(grant: Extract<Grant, { type: "reset" }>): Promise<TeamRecord> {
    const { team, login } = (await this.#accountOf(grant.team)) ?? {};
    if (team === undefined || login === undefined || stampOf(login, team.email) !== grant.stamp)
      throw new TeamError("DIKAST_LINK_INVALID", USED);
    // A reset frees the login for another device, which is for the organizers to decide.
    const sharing = team.person === undefined ? [this] : [...runningContests];
    if (sharing.some((contest) => contest.#tiesToDevice(team)))
      throw new TeamError("DIKAST_LOGIN_REFUSED", "this login is tied to one device for now; ask the organizers");
    return team;
  }

  /** Whether this contest still limits the team's login to one device. */
  #tiesToDevice(team: TeamRecord): boolean {
    const { machine, roster, now } = this.#options;
    const { live } = machine.participant;
    if (live?.basis.manifest.registration.oneDevice !== true) return false;
    return !isOverForAll(live.ledger.administration.timeline, now()) && roster.teamsLike(team).length > 0;
  }

  /** Undefined for a team without a password, and for one that is banned, which a new key would let back in. */
  async #accountOf(id: NodeId): Promise<Account | undefined> {
    const { store, roster } = this.#options;
    const team = store.recordOf(id);
    const login = team?.login ?? store.selfMadeLoginOf(id);
    if (team === null || login === null || login.issue === RETIRED) return undefined;
    return (await roster.isBanned(id)) ? undefined : { team, login };
  }
}

/**
 * Assembles a guest's client. It fails over to another host without losing anything that the guest signed.
 * `interface.ts` describes each member of the result.
 *
 * A spare path is a WebRTC channel to another machine. A carrier is a contestant's machine at the end of one, which
 * passes messages on and is not trusted. Everything that a view shows is a signal.
 */
import { computed, signal } from "@preact/signals-core";
import { FETCH_ERRORS, logRoutine } from "../../system/errors/index.ts";
import type { OwnGrade } from "../api/operations/guests.ts";
import type { NodeId } from "../../protocol/model/ids.ts";
import { Account } from "./account.ts";
import { takeKeyFromAddress } from "./address.ts";
import { isCarrier } from "./carriers.ts";
import { Decrypter } from "./decrypting.ts";
import { DraftSaver } from "./draft-saving.ts";
import { ProblemFiles } from "./files.ts";
import { type Credentials, findContests } from "./finding.ts";
import { Granter } from "./granting.ts";
import { HostConnection } from "./host.ts";
import { reportNow, type WorkReport } from "./host-watch.ts";
import { Hosts } from "./hosts.ts";
import type { Guest, GuestOptions } from "./interface.ts";
import { knownKey } from "./key.ts";
import { listenAsGuest } from "./listening.ts";
import { GuestOutbox } from "./outbox.ts";
import { Pacing } from "./pacing.ts";
import type { GuestParts } from "./parts.ts";
import { GuestRequests } from "./requests.ts";
import { SparePaths } from "./spare-paths.ts";
import { Statements } from "./statements.ts";
import { GuestStore } from "./store.ts";
import { NodeError } from "./transport.ts";
import { CheckedVerdicts } from "./verdicts.ts";
import { unsentQuestionIn } from "./messages.ts";

export type { Guest, GuestOptions } from "./interface.ts";
export type { Checked } from "./log-checker.ts";
export type { HostStatus } from "./hosts.ts";

/** Returns without waiting for the host. The signals change when it answers. */
export async function openGuest(options: GuestOptions): Promise<Guest> {
  const guest = assemble(options);
  guest.connect();
  return guest;
}

function assemble({
  address,
  contest,
  storage,
  checks = true,
  isPaged = false,
  lastResort,
  saved,
  PeerConnection,
}: GuestOptions): Guest {
  // A link from another host brings the guest's key along in its address.
  const store = new GuestStore(storage, contest);
  const keyInAddress = takeKeyFromAddress();
  if (keyInAddress !== undefined) store.saveKey(knownKey(keyInAddress));
  const ownId = (): NodeId => store.key().signer.id;
  const hosts = new Hosts(address, store, onEntered, lastResort);
  const statements = new Statements((name) =>
    hosts.status.peek().hasSwitchedHost ? undefined : `${address}/sealed/${name}?contest=${store.contest}`,
  );
  const files = new ProblemFiles(hosts);
  const outbox = new GuestOutbox(hosts, store);
  const decrypter = new Decrypter(store);
  const verdicts = new CheckedVerdicts(hosts, ownId, (view) => decrypter.verdict(view));
  const account = new Account(hosts, store, outbox, () => {
    verdicts.forget();
    statements.forget();
    files.forget();
  });
  const pacing = new Pacing(hosts);
  const saver = new DraftSaver(hosts, store);
  const parts: GuestParts = {
    store,
    hosts,
    outbox,
    account,
    decrypter,
    statements,
    pacing,
    granter: new Granter(hosts, store, verdicts),
    isPaged,
    verdicts: checks ? verdicts : undefined,
  };

  const requests = new GuestRequests(parts);
  const [contestName, isExam, collectsDrafts] = [signal<string | null>(null), signal(false), signal(false)];

  function learnContest(connection: HostConnection): void {
    const { name, registration } = connection.contest.manifest;
    decrypter.learn(connection.contest);
    saver.onConnection(connection);
    contestName.value = name;
    isExam.value = registration.exam === true;
    collectsDrafts.value = registration.collectDrafts === true;
  }

  /** Runs whenever the guest has got a session, also after a fail-over. */
  function onEntered(connection: HostConnection): void {
    learnContest(connection);
    // What a carrier says about the guest and her login counts for nothing.
    if (!isCarrier(connection)) account.onEntered(connection);
    if (account.name.peek() !== null) hosts.spares?.review();
    void outbox.presentAgain(connection);
  }

  // Spare paths are opened once the guest has a name. The code that checks the log is loaded while a host can still
  // serve it.
  if (PeerConnection !== undefined) {
    const [key, connect] = [() => store.key(), async () => await hosts.connect()];
    const spares = new SparePaths({ PeerConnection, key, connect, spreadMs: () => hosts.spreadMs() });
    hosts.spares = spares;
    account.name.subscribe((name) => name !== null && spares.review());
    spares.nodes.subscribe(({ length }) => {
      if (length > 0 && checks)
        verdicts.prepareForOutage().catch(logRoutine(FETCH_ERRORS, "load the code that verifies the log"));
    });
  }

  // After a reload without a host, the saved connection lets the guest keep submitting.
  if (saved !== undefined) {
    const connection = HostConnection.fromSaved(saved);
    hosts.assume(connection);
    learnContest(connection);
    account.resume(connection);
  }

  /** The bare address leads to a private contest only with its token or one of its logins. */
  async function locate(credentials: Credentials): Promise<void> {
    if (store.contest === null) await hosts.connect().catch(logRoutine(FETCH_ERRORS, "connect to a host"));
    if (store.contest !== null) return;
    const list = await findContests(address, credentials).catch(logRoutine(FETCH_ERRORS, "find the contest"));
    store.contest ??= list?.found?.at(-1) ?? null;
  }

  // Polls tell the host what work this page still holds. The page replaces `pageReport` to add what it knows.
  const workReport = (): WorkReport => ({ ...guest.pageReport(), hasUndelivered: saver.hasUndelivered() });
  const guest: Guest = {
    get id(): NodeId {
      return ownId();
    },
    contest: contestName,
    isExam,
    collectsDrafts,
    statements,
    files,
    connection: hosts.state,
    limit: hosts.limit,
    status: hosts.status,
    spares: hosts.spares?.nodes ?? signal([]),
    closeChannels: () => hosts.spares?.stop(),
    checked: verdicts.checked,
    unsent: computed(() => {
      void store.revision.value;
      return store.unlogged().flatMap(({ view }) => view ?? []);
    }),
    unsentQuestions: computed(() => {
      void store.revision.value;
      return store.unlogged().flatMap((each) => unsentQuestionIn(each, store.key()) ?? []);
    }),
    rereadUnsent: () => store.noteChange(),

    ask: async (...request) => await requests.ask(...request),
    listen: (onEvent, onLost) => listenAsGuest(parts, workReport, onEvent, onLost),
    grades: async () => await gradesOf(parts),

    connect: () => void hosts.connect().catch(logRoutine(FETCH_ERRORS, "connect to a host")),
    host: async () => await hosts.connect(),
    switchHost: async (typedAddress) => await hosts.switchTo(typedAddress),
    pageReport: () => ({}),
    report: () => reportNow(hosts, workReport()),
    leave: () => reportNow(hosts, { ...workReport(), isLeaving: true }),
    saveConnection: async () => {
      const { address: last, invitation, offsetMs } = await hosts.known();
      return { address: last, invitation, offsetMs, name: account.name.peek() };
    },

    name: account.name,
    onRenamed: (name) => account.onRenamed(name),
    password: account.password,
    needsToken: account.needsToken,
    divisions: account.divisions,
    mail: account.mail,
    hasLogins: account.hasLogins,
    hasClub: account.hasClub,
    isReset: account.isReset,
    refusal: account.refusal,
    closed: account.closed,
    isPractice: account.isPractice,
    register: async (name, token, isUnofficial, division) => {
      if (store.contest === null && token !== null) await locate({ code: token });
      await account.register(name, token, isUnofficial, division);
    },
    makeLogin: async () => await account.makeLogin(),
    signIn: async (username, password) => {
      if (store.contest === null) await locate({ login: { username, password } });
      return await account.signIn(username, password);
    },
    signInAgain: async () => await account.signInAgain(),
    importKey: async (text) => await account.importKey(text),
    exportKey: () => `dikast-guest:${store.key().text}`,
    addressAt: ({ addresses: [best = ""] }) => `${best}/?contest=${store.contest ?? ""}#guest=${store.key().text}`,

    drafts: () => saver.drafts(),
    fetchDrafts: async () => await saver.fetchDrafts(),
    sendDrafts: async (drafts) => await saver.sendDrafts(drafts),
    // A collected draft may be marked, so it must not arrive late.
    draftSpreadMs: () => (collectsDrafts.peek() ? 0 : pacing.waitMs("drafts")),
  };
  return guest;
}

async function gradesOf({ hosts, decrypter }: GuestParts): Promise<Readonly<Record<string, OwnGrade>>> {
  const { sealed } = await hosts.ask(async (host) => await host.ask("sealed-grades", {}));
  const grades = decrypter.reply(sealed);
  if (grades === undefined) throw new NodeError("DIKAST_GUEST_KEY", "the host's reply could not be decrypted");
  return grades as Record<string, OwnGrade>;
}

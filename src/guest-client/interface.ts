/** What a page or a program can do as a guest. */
import type { ReadonlySignal } from "@preact/signals-core";
import type { GuestHost, OwnGrade } from "../api/operations/guests.ts";
import type { LoginRefusal } from "../api/operations/index.ts";
import type { NodeId } from "../../protocol/model/ids.ts";
import type { SubmissionView } from "../../sessions/index.ts";
import type { PeerClass } from "./channel.ts";
import type { ConnectionState } from "./connection.ts";
import type { Drafts } from "./drafts.ts";
import type { ProblemFiles } from "./files.ts";
import type { HostConnection, SavedConnection } from "./host.ts";
import type { WorkReport } from "./host-watch.ts";
import type { HostStatus } from "./hosts.ts";
import type { Checked } from "./log-checker.ts";
import type { Statements } from "./statements.ts";
import type { GuestStorage } from "./store.ts";
import type { Transport } from "./transport.ts";
import type { UnsentQuestion } from "./messages.ts";

export interface GuestOptions {
  /** The base URL of the host that served this page. */
  readonly address: string;
  /** The contest's id. Without it, the client takes the contest that the host serves. */
  readonly contest?: string | undefined;
  /** Stores the key, the contest id and unlogged messages. In a browser this is `localStorage`. */
  readonly storage: GuestStorage;
  /** Set to false to skip verifying verdicts. */
  readonly checks?: boolean;
  /** Asks hosts for only what a page shows (docs/internals/guests.md). Their `hello` says whether they agree. */
  readonly isPaged?: boolean;
  /** Gives the address of one more host, which is asked only if no other answers. */
  readonly lastResort?: () => Promise<string>;
  /** `RTCPeerConnection`. With it, the guest keeps channels to two other machines. */
  readonly PeerConnection?: PeerClass | undefined;
  /** From {@link Guest.saveConnection}. With it, the guest can submit before any host has answered. */
  readonly saved?: SavedConnection | undefined;
}

/**
 * A guest is a contestant in a browser, and her host is the node that serves her. Her page uses the same interface as a
 * node's own page, but `submit`, `ask` and `dispute` are signed in the browser.
 */
export interface Guest extends Transport {
  readonly id: NodeId;
  /** The contest's name. Null until a host has answered. */
  readonly contest: ReadonlySignal<string | null>;
  /** The registered name. Null until {@link register} succeeds. */
  readonly name: ReadonlySignal<string | null>;
  /** Takes the name that a host now has for a registered guest. */
  onRenamed(name: string): void;
  /** The divisions from which a newcomer chooses. */
  readonly divisions: ReadonlySignal<readonly string[]>;
  /** Whether the organizers can send links by mail, and whether a newcomer needs one. */
  readonly mail: ReadonlySignal<{ readonly hasMail?: boolean; readonly confirmsAddresses?: true }>;
  /** With the name, it signs in a guest who joined by name. Null until {@link makeLogin} has succeeded. */
  readonly password: ReadonlySignal<string | null>;
  readonly needsToken: ReadonlySignal<boolean>;
  /** Whether the contest has a roster with logins. */
  readonly hasLogins: ReadonlySignal<boolean>;
  /** Whether the contest is a round of a club. Only an organizer's host knows that. */
  readonly hasClub: ReadonlySignal<boolean>;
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
  /** True if the results are final, and a newcomer can join to practise. */
  readonly isPractice: ReadonlySignal<boolean>;
  /** Which path is in use. Banners and retries only read it. */
  readonly connection: ReadonlySignal<ConnectionState>;
  /** The limit that keeps this page out, in the words of its host, or null. */
  readonly limit: ReadonlySignal<string | null>;
  /** The same state, with the other hosts. */
  readonly status: ReadonlySignal<HostStatus>;
  /** The machines to which a channel is open. */
  readonly spares: ReadonlySignal<readonly NodeId[]>;
  /** Open channels keep a program from exiting. */
  closeChannels(): void;
  /** Adds what only the page knows to each report. */
  pageReport: () => WorkReport;
  /** Tells the host now whether this page still holds work. */
  report(): void;
  /** The submissions that have no receipt yet. They are known even if no host answers. */
  readonly unsent: ReadonlySignal<readonly SubmissionView[]>;
  /** The questions that are not in the log yet, also after a reload. */
  readonly unsentQuestions: ReadonlySignal<readonly UnsentQuestion[]>;
  /** Call it when another tab has changed the stored messages. */
  rereadUnsent(): void;
  /** The verification result of each of the guest's verdicts, by submission id. */
  readonly checked: ReadonlySignal<ReadonlyMap<string, Checked>>;
  /** A tab that does not hold the stream passes the other tab's events to it. */
  readonly statements: Statements;
  /** The pictures, PDFs and attachments that did not come in the lobby. */
  readonly files: ProblemFiles;
  /** Looks for a host. A failure is ignored, because every request connects again. */
  connect(): void;
  /** For the requests of views that load later. @throws NodeError */
  host(): Promise<HostConnection>;
  /** @throws NodeError with the sage's reason (`DIKAST_REJECTED_NAME_TAKEN`, …) */
  register(name: string, token: string | null, isUnofficial?: boolean, division?: string): Promise<void>;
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

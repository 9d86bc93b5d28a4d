/**
 * Signs a node's owner in as a team of the roster, and lets the node take the team's mandate. The keys stay in the data
 * directory, for the next start.
 */
import { getDefaultAutoSelectFamilyAttemptTimeout, setDefaultAutoSelectFamilyAttemptTimeout } from "node:net";
import * as v from "valibot";
import { currentTime, delay, setInterval } from "../../system/clock/index.ts";
import { FETCH_ERRORS, handledElsewhere, logFailure, logRoutine } from "../../system/errors/index.ts";
import { hostsOf } from "../../sessions/index.ts";
import { ApiError } from "../api/client/index.ts";
import { askMachine, type ServiceNode, type TeamClient, type TeamLogin } from "../api/service/index.ts";
import type { Guest } from "../guest-client/index.ts";
import { stateFile } from "../../system/files/index.ts";
import type { NodeId } from "../../protocol/model/index.ts";
import { keyAgreement } from "../../protocol/model/secrecy.ts";
import { fastSharedPoint } from "../node/identity/index.ts";
import { proveTeamNode, type TeamProof } from "../../protocol/model/messages/mandates.ts";
import type { OwnHost } from "./own-host.ts";
import { version } from "./version.ts";

/** Hosts announce themselves every 15 seconds. */
const FIND_HOST_MS = 20_000;
const RETURN_MS = 10_000;
/** Enough for a satellite link, or for one lost packet. */
const ADDRESS_ATTEMPT_MS = 2_000;

const savedLogin = v.object({
  /** The host at which the team signed in. The client finds the others from there. Null if it was this node. */
  address: v.nullable(v.string()),
  /** Empty after signing out, when only undelivered submissions are left. */
  name: v.string(),
  /** What a browser would keep in its storage. */
  storage: v.record(v.string(), v.string()),
});
type Saved = v.InferOutput<typeof savedLogin>;
const FILE = stateFile("login.json", savedLogin, { grantsAccess: true });

export async function openTeamLogin(node: ServiceNode, dataDirectory: string): Promise<TeamLogin> {
  const login = new StoredLogin(node, dataDirectory);
  await login.restore();
  return login;
}

/** The id of the team that has signed in on this contest's node, if any. */
export async function teamIn(dataDirectory: string, contest: string): Promise<NodeId | undefined> {
  const { keyIn, nameIn } = await import("../guest-client/index.ts");
  return keyIn(FILE.read(dataDirectory)?.storage[nameIn(contest, "key")] ?? "")?.signer.id;
}

/** The user was told that these submissions are saved, so they outlast a login. */
function isUndelivered(name: string): boolean {
  return name.includes("unlogged");
}

class StoredLogin implements TeamLogin {
  team: TeamClient | null = null;
  readonly #node: ServiceNode;
  readonly #dataDirectory: string;
  readonly #listeners = new Set<() => void>();
  #saved: Saved | undefined;
  #ownHost: Promise<OwnHost> | undefined;
  #returnTimer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(node: ServiceNode, dataDirectory: string) {
    this.#node = node;
    this.#dataDirectory = dataDirectory;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    clearInterval(this.#returnTimer);
    await (await this.#ownHost?.catch(handledElsewhere))?.close();
  }

  /** @throws ApiError once the node is stopping */
  async #ownAddress(): Promise<string> {
    if (this.#isClosed) throw new ApiError("DIKAST_GUESTS_OFF", "this node is stopping");
    const options = { node: this.#node, dataDirectory: this.#dataDirectory, version: version() };
    this.#ownHost ??= import("./own-host.ts").then(async ({ openOwnHost }) => await openOwnHost(options));
    return (await this.#ownHost).address;
  }

  async restore(): Promise<void> {
    const saved = FILE.read(this.#dataDirectory);
    if (saved !== undefined && saved.name !== "") await this.#use(saved, await this.#open(saved));
  }

  async signIn(username: string, password: string): Promise<string> {
    // As a new device, this node would leave the organizer waiting for the old one after the end.
    const storage = this.#stored((name) => isUndelivered(name) || name.endsWith("/guest-device"));
    const saved: Saved = { address: await this.#findHost(), name: "", storage };
    const guest = await this.#open(saved);
    saved.name = await guest.signIn(username, password);
    await this.#use(saved, guest);
    this.#save(saved);
    return saved.name;
  }

  signOut(): void {
    clearInterval(this.#returnTimer);
    const storage = this.#stored(isUndelivered);
    FILE.remove(this.#dataDirectory);
    if (Object.keys(storage).length > 0) FILE.writeSync(this.#dataDirectory, { address: null, name: "", storage });
    [this.#saved, this.team] = [undefined, null];
    this.#setTeam(null).catch(logFailure("sign the node out of its team"));
    for (const listener of this.#listeners) listener();
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #stored(isWanted: (name: string) => boolean): Saved["storage"] {
    const stored = Object.entries(FILE.read(this.#dataDirectory)?.storage ?? {});
    return Object.fromEntries(stored.filter(([name]) => isWanted(name)));
  }

  /** An organizer's machine is preferred. Null if no machine serves guests. */
  async #findHost(): Promise<string | null> {
    for (const untilMs = currentTime() + FIND_HOST_MS; currentTime() < untilMs; await delay(200)) {
      const { state } = this.#node;
      const address = state.guests.pages[0] ?? this.#organizerAddress() ?? hostsOf(state)[0]?.pages[0];
      if (address !== undefined) return address;
    }
    return null;
  }

  #organizerAddress(): string | undefined {
    const sages = this.#node.sages();
    return hostsOf(this.#node.state).find(({ node }) => sages.some(({ id }) => id === node))?.pages[0];
  }

  /**
   * Leaves a lost host, or the last resort, once an organizer's machine is back. Only that machine signs receipts,
   * and asks for the sources that its backup lacks. @throws NodeError if it does not answer
   */
  async #returnToOrganizer(guest: Guest): Promise<void> {
    const { state } = this.#node;
    const current = guest.status.peek().host?.node;
    const hasHost = state.guests.pages.length > 0 || hostsOf(state).some(({ node }) => node === current);
    const address = this.#organizerAddress();
    if (hasHost || address === undefined) return;
    await guest.switchHost(address);
    for (const listener of this.#listeners) listener();
  }

  async #open(saved: Saved): Promise<Guest> {
    const { openGuest } = await import("../guest-client/index.ts");
    // The client is shared with browsers, so it uses `fetch`, which gives each of a name's addresses only 250 ms.
    setDefaultAutoSelectFamilyAttemptTimeout(Math.max(ADDRESS_ATTEMPT_MS, getDefaultAutoSelectFamilyAttemptTimeout()));
    const storage = {
      getItem: (name: string): string | null => saved.storage[name] ?? null,
      setItem: (name: string, text: string): void => {
        // This file belongs to one contest, so the password is of no further use.
        if (saved.storage[name] === text || name.endsWith("/guest-login") || name.endsWith("/user")) return;
        saved.storage[name] = text;
        this.#save(saved);
      },
      removeItem: (name: string): void => {
        delete saved.storage[name];
        this.#save(saved);
      },
    };
    const lastResort = async (): Promise<string> => await this.#ownAddress();
    return await openGuest({
      address: saved.address ?? (await lastResort()),
      contest: this.#node.contest,
      storage,
      checks: false,
      lastResort,
    });
  }

  async #setTeam(proof: TeamProof | null, secret?: Uint8Array): Promise<void> {
    const agreement = secret && { agreement: keyAgreement(secret, fastSharedPoint).own };
    await askMachine({ node: this.#node }, { type: "set-team", proof, ...agreement });
  }

  async #use(saved: Saved, guest: Guest): Promise<void> {
    const { knownKey } = await import("../guest-client/index.ts");
    const { signer, login, readingSecrets } = knownKey(guest.exportKey());
    const proof = proveTeamNode(this.#node.contest, this.#node.id, signer, login);
    // A contest that is only being read takes no commands, and needs no mandate.
    await this.#setTeam(proof, readingSecrets[0]).catch(logRoutine(FETCH_ERRORS, "sign the node in as its team"));
    this.#saved = saved;
    clearInterval(this.#returnTimer);
    this.#returnTimer = setInterval(
      () => void this.#returnToOrganizer(guest).catch(logRoutine(FETCH_ERRORS, "return to the organizer's machine")),
      RETURN_MS,
    ).unref();
    this.team = {
      id: guest.id,
      get name() {
        return guest.name.peek() ?? saved.name;
      },
      get unsent() {
        return guest.unsent.peek();
      },
      get undelivered() {
        return guest.unsent.peek().length;
      },
      ask: async (name, ...rest) => await guest.ask(name as "status", ...(rest as [object, () => void])),
      listen: (onEvent, onLost) => guest.listen(onEvent as never, onLost),
    };
    for (const listener of this.#listeners) listener();
  }

  /** The client expects a signed submission to be stored when the call returns. */
  #save(saved: Saved): void {
    if (saved === this.#saved) FILE.writeSync(this.#dataDirectory, saved);
  }
}

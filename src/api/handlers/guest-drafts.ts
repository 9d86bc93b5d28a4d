/** The organizer's copy of the guests' drafts, with one file for each guest. It can read only collected drafts. */
import { mkdir, readdir } from "node:fs/promises";
import path from "node:path";
import Mutex from "p-mutex";
import * as v from "valibot";
import { ifMissing, stateFile, statOf, writeIn } from "../../../system/files/index.ts";
import { isCurrentLogin, LOGIN_RESET } from "../../../protocol/ledger/administration/teams.ts";
import { guestDraft, includesEdits, loginSecret, parseDraft } from "../../../protocol/model/guest-draft.ts";
import { toBase64 } from "../../../protocol/model/base64.ts";
import { codec, countersignatureHolds, type NodeId, verifyMessage } from "../../../protocol/model/index.ts";
import { ApiError, malformed } from "../client/errors.ts";
import { ERASED, isReplacedLogin, latestLoginOf } from "./logins.ts";
import { readerNameOf } from "./membership.ts";
import type { ServiceNode } from "./node-info.ts";

const FOLDER = "guest-drafts";
/** About as much as a browser's storage holds. */
const GUEST_CHARACTERS_MAX = 4_000_000;
/** Twenty-six problems, each with drafts in several languages, earlier versions and custom tests. */
const GUEST_DRAFTS_MAX = 500;
/** Anyone may be able to register, and must not be able to fill the organizer's disk. */
const CONTEST_BYTES_MAX = 512 * 1024 * 1024;
/** A browser that is refused tries again. */
const WAITING_MAX = 100;

const storedDraft = v.object({
  name: v.string(),
  edits: v.pipe(v.array(v.object({ writer: v.string(), count: v.number() })), v.readonly()),
  signed: v.string(),
  receivedAt: v.optional(v.number()),
});
type StoredDraft = v.InferOutput<typeof storedDraft>;
const CONTENT = v.object({ drafts: v.array(storedDraft), isErased: v.optional(v.boolean()) });
const fileOf = (guest: NodeId) => stateFile(path.join(FOLDER, `${guest}.json`), CONTENT);

/** What a guest sends while waiting for a turn is written together. A busy host could not keep up otherwise. */
interface Batch {
  readonly arrivals: { readonly signed: string; readonly now: number | undefined }[];
  written?: Promise<void>;
}

const batches = new Map<string, Batch>();
const bytesByDirectory = new Map<string, number>();
const writeCounts = new Map<string, number>();
/** One write at a time, so that a class that is typing cannot delay the log's writes. */
const writeLock = new Mutex();
let waiting = 0;

/** A name appears more than once if its versions are in conflict. */
export function draftsOf(directory: string, guest: NodeId): readonly string[] {
  return storedDraftsOf(directory, guest).map(({ signed }) => signed);
}

/** The secrets of the drafts that were written between two resets, each encrypted for the team's current login. */
export function earlierSecretsOf(node: ServiceNode, team: NodeId, drafts: readonly string[]): readonly string[] {
  const [current, { letterBox }] = [latestLoginOf(node, team), node.state.config];
  if (current === undefined || letterBox === undefined) return [];
  const byLogin = new Map<NodeId, Uint8Array>();
  for (const { login, loginSecret: box } of drafts.map((each) => parsed(each).body)) {
    if (login === undefined || box === undefined || login.key === current || byLogin.has(login.key)) continue;
    const plain = letterBox.open(box);
    const shared = plain && codec.decode(loginSecret, plain, plain.length);
    if (shared?.team === team) byLogin.set(login.key, shared.secret);
  }
  return Array.from(byLogin.values(), (secret) => toBase64(letterBox.seal([current], secret)));
}

export function storedDraftsOf(directory: string, guest: NodeId): readonly StoredDraft[] {
  return fileOf(guest).read(directory)?.drafts ?? [];
}

export function hasDrafts(directory: string, guest: NodeId): boolean {
  return storedDraftsOf(directory, guest).length > 0;
}

/** Changes whenever this process writes the guest's drafts. */
export function draftsVersionOf(directory: string, guest: NodeId): number {
  return writeCounts.get(path.join(directory, guest)) ?? 0;
}

/** Returns the guest who signed all of these drafts with their current login. @throws ApiError */
export function authorOf(node: ServiceNode, drafts: readonly string[]): NodeId {
  const { state, contest } = node;
  const authors = drafts.map(parsed).map(({ message, body }) => {
    const { verifier } = state.config;
    if (readerNameOf(node, message.signer) === undefined)
      throw new ApiError("DIKAST_NOT_REGISTERED", "register for the contest before you save drafts");
    if (!verifyMessage(verifier, contest, message) || !countersignatureHolds(verifier, contest, guestDraft, body))
      throw new ApiError("DIKAST_GUEST_FORGED", "this draft was not signed with the guest's key");
    const isLogged = state.live === null || isCurrentLogin(state.live.ledger, message.signer, body.login?.key);
    if (!isLogged || isReplacedLogin(node, message.signer, body.login?.key))
      throw new ApiError("DIKAST_LOGIN_RESET", LOGIN_RESET);
    return message.signer;
  });
  const [author, other] = new Set(authors);
  if (author === undefined || other !== undefined) throw malformed("the drafts must have one author");
  return author;
}

/** A version replaces only those that it was written on top of. Resolves when they are on disk. @throws ApiError */
export async function saveDrafts(
  directory: string,
  guest: NodeId,
  added: readonly string[],
  now?: number,
): Promise<void> {
  if (waiting >= WAITING_MAX) throw new ApiError("DIKAST_GUEST_PACE", "this host is busy with other drafts");
  const key = path.join(directory, guest);
  const batch: Batch = batches.get(key) ?? { arrivals: [] };
  batches.set(key, batch);
  batch.arrivals.push(...added.map((signed) => ({ signed, now })));
  const close = (): void => {
    if (batches.get(key) === batch) batches.delete(key);
  };
  const save = async (): Promise<void> => {
    close();
    await addDrafts(directory, guest, batch.arrivals);
  };
  batch.written ??= writeIn(directory, async () => await writeLock.withLock(save)).finally(close);
  waiting += 1;
  await batch.written.finally(() => (waiting -= 1));
}

async function addDrafts(directory: string, guest: NodeId, arrivals: Batch["arrivals"]): Promise<void> {
  const { drafts: before = [], isErased = false } = fileOf(guest).read(directory) ?? {};
  if (isErased) throw new ApiError("DIKAST_NOT_A_GUEST", ERASED);
  const drafts = arrivals.reduce((all, { signed, now }) => withDraft(all, signed, now), before);
  const growth = sizeOf(drafts) - sizeOf(before);
  const total = (bytesByDirectory.get(directory) ?? (await bytesIn(directory))) + growth;
  const isFull = drafts.length > GUEST_DRAFTS_MAX || sizeOf(drafts) > GUEST_CHARACTERS_MAX;
  if (isFull || (growth > 0 && total > CONTEST_BYTES_MAX))
    throw new ApiError("DIKAST_TOO_MANY", "the organizer's machine has no room for more drafts");
  await write(directory, guest, { drafts });
  bytesByDirectory.set(directory, total);
}

/** A marker stays, so that a browser cannot bring its copies back. The contest need not be open. */
export async function eraseDrafts(directory: string, guest: NodeId): Promise<void> {
  await writeLock.withLock(async () => {
    await write(directory, guest, { drafts: [], isErased: true });
    bytesByDirectory.delete(directory);
  });
}

function parsed(signed: string): NonNullable<ReturnType<typeof parseDraft>> {
  const draft = parseDraft(signed);
  if (draft === undefined) throw malformed("this is not a signed draft");
  return draft;
}

function withDraft(drafts: StoredDraft[], signed: string, receivedAt: number | undefined): StoredDraft[] {
  const { name, edits } = parsed(signed).body;
  if (drafts.some((each) => each.name === name && includesEdits(each.edits, edits))) return drafts;
  return [
    ...drafts.filter((each) => each.name !== name || !includesEdits(edits, each.edits)),
    { name, edits, signed, receivedAt },
  ];
}

function sizeOf(drafts: readonly StoredDraft[]): number {
  return JSON.stringify(drafts).length;
}

async function bytesIn(directory: string): Promise<number> {
  let total = 0;
  for (const name of await readdir(path.join(directory, FOLDER)).catch(ifMissing([])))
    if (name.endsWith(".json")) total += (await statOf(path.join(directory, FOLDER, name)))?.size ?? 0;
  return total;
}

async function write(directory: string, guest: NodeId, content: v.InferOutput<typeof CONTENT>): Promise<void> {
  await mkdir(path.join(directory, FOLDER), { recursive: true });
  await fileOf(guest).write(directory, content);
  writeCounts.set(path.join(directory, guest), draftsVersionOf(directory, guest) + 1);
}

/**
 * A running contest with any number of guests, made without clients. It writes what the sage would have stored, with
 * real keys and signatures, so a new judge verifies it like any other log. It stores no test results.
 *
 * ```ts
 * await copyOfContest(folder, { guests: 25_000, submissionsEach: 4 });
 * const sage = await MeasuredNode.sage({ folder, slots: 1 });
 * ```
 */
import { randomBytes } from "node:crypto";
import { cp, readFile, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import {
  type BodyOf,
  type ContestId,
  contestIdOf,
  decodeBody,
  decodeMessage,
  encodeBody,
  encodeMessage,
  fromHex,
  type Hash,
  hashOf,
  hashOfText,
  type Manifest,
  openManifest,
  requestIdOf,
  type SignedMessage,
  type Signer,
  signMessage,
  type StoreWrite,
  submissionIdOf,
  toHex,
} from "../../protocol/model/index.ts";
import { passwordOfKey } from "../../protocol/model/login.ts";
import { signSubmission } from "../../protocol/model/submission-header.ts";
import { type Login, TeamStore } from "../../src/node/roster/index.ts";
import { LwwMap } from "../../src/node/desk/index.ts";
import { fastSigner, fastVerifier } from "../../src/node/identity/index.ts";
import { KEY_END, openStore, section, type Store } from "../../src/node/store/index.ts";
import { ifMissing } from "../../system/files/index.ts";
import { nameOf, randomAttempt, writeContest } from "./contest.ts";
import { MeasuredNode } from "./node.ts";

/** Nine in ten register after the start, each in a block of her own. */
const EARLY_SHARE = 0.1;
const SUBMISSIONS_PER_BLOCK = 20;
const WRITES_AT_ONCE = 5000;
/** A stored contest continues by the clock, so an older one would begin by catching up with its sessions. */
const CACHE_MS_MAX = 24 * 3_600_000;
const TERMS_PER_SESSION = 65_536;
/** The cluster of the organizer's machines. */
const TRUSTED_CLUSTER = 15_001;

type Block = BodyOf<"block">;
type Entry = Block["entries"][number];

export interface Size {
  readonly guests: number;
  readonly submissionsEach: number;
}

/** The secret key of the guest that {@link nameOf} names. */
export function keyOf(index: number): Uint8Array {
  return fromHex(hashOfText(`guest ${index}`));
}

/** Fills `folder` with `contest/` and the stopped `sage/`. Each size is made once a day, in the temporary folder. */
export async function copyOfContest(folder: string, size: Size): Promise<void> {
  const cache = path.join(tmpdir(), "dikast-scale", `${size.guests}-${size.submissionsEach}`);
  const mark = path.join(cache, "complete");
  const madeAt = (await stat(mark).catch(ifMissing(undefined)))?.mtimeMs ?? 0;
  if (Date.now() - madeAt > CACHE_MS_MAX) {
    await rm(cache, { recursive: true, force: true });
    await generate(cache, size);
    await writeFile(mark, "");
  }
  await cp(cache, folder, { recursive: true });
}

async function generate(folder: string, { guests, submissionsEach }: Size): Promise<void> {
  const early = Math.ceil(guests * EARLY_SHARE);
  await writeContest(folder);
  await (await MeasuredNode.sage({ folder, slots: 1 })).stop();

  const lobby = await History.open(folder);
  for (let index = 0; index < early; index += 1) lobby.admit(index, Date.now());
  await lobby.close();

  const sage = await MeasuredNode.sage({ folder, slots: 1 });
  await sage.startContest();
  await sage.stop();

  const history = await History.open(folder);
  for (let index = early; index < guests; index += 1) history.admitLate(index);
  const signers = Array.from({ length: guests }, (_, index) => fastSigner(keyOf(index)));
  for (const signer of signers) history.noteVisit(signer);
  const authors = Array.from({ length: submissionsEach }, () => signers).flat();
  for (let first = 0; first < authors.length; first += SUBMISSIONS_PER_BLOCK)
    await history.judge(authors.slice(first, first + SUBMISSIONS_PER_BLOCK));
  await history.close();
}

/** Adds to the store of a stopped sage that is its contest's only machine. */
class History {
  readonly #store: Store;
  readonly #sage: Signer;
  readonly #contest: ContestId;
  readonly #manifest: Manifest;
  readonly #writes: StoreWrite[] = [];
  readonly #logins = new Map<Signer["id"], Login>();
  readonly #deskEntries = new Map<string, string>();
  #head = { index: 0, term: 0, at: 0, hash: "" as Hash };
  #lastStamp: Hash | null = null;

  private constructor(store: Store, sage: Signer, manifest: SignedMessage) {
    this.#store = store;
    this.#sage = sage;
    this.#contest = contestIdOf(manifest);
    this.#manifest = openManifest(fastVerifier, this.#contest, manifest) as Manifest;
  }

  static async open(folder: string): Promise<History> {
    const store = await openStore(path.join(folder, "sage/store"));
    const read = async (from: string) => await store.read({ from, to: from + KEY_END });
    const [key = ""] = /[0-9a-f]{64}/.exec(await readFile(path.join(folder, "sage/key"), "utf8")) ?? [];
    const [manifest] = await read("machine/session/manifest");
    if (manifest === undefined) throw new Error("the sage has stored no manifest");
    const history = new History(store, fastSigner(fromHex(key)), decodeMessage(manifest.value) as SignedMessage);

    for (const { value } of await read("machine/session/log/"))
      for (const { body } of decodeBody("committed", value)?.blocks ?? []) history.#follow(body);
    return history;
  }

  admit(index: number, at: number): SignedMessage {
    const [key, name] = [keyOf(index), nameOf(index)];
    const { id } = fastSigner(key);
    const capabilities = { languages: [], judgeProfile: "0".repeat(64) as Hash, slots: 0 };
    const admission = { node: id, at, displayName: name, role: "guest", capabilities, region: "" } as const;
    const message = this.#sign("admission", admission);
    this.#writes.push({ key: `machine/sage/admission/${id}`, value: encodeMessage(message) });

    const password = passwordOfKey(this.#contest, key);
    const login = { username: name, password, isGenerated: true, key: toHex(key), loginKey: null };
    this.#logins.set(id, login);
    return message;
  }

  admitLate(index: number): void {
    this.#commit([{ type: "admission", message: this.admit(index, this.#head.at) }]);
  }

  noteVisit({ id }: Signer): void {
    const visit = { device: randomBytes(16).toString("hex"), at: this.#head.at };
    this.#deskEntries.set(`visits/${id}`, JSON.stringify([{ ...visit, host: this.#sage.id }]));
    this.#deskEntries.set(`pages/${id}`, JSON.stringify([{ ...visit, hasLeft: true }]));
  }

  /** Logs a submission of each author in one block, and their stamp and verdicts in the next. */
  async judge(authors: readonly Signer[]): Promise<void> {
    const { at, term } = this.#head;
    const task = { attempt: 1, cluster: TRUSTED_CLUSTER, session: Math.floor(term / TERMS_PER_SESSION) };
    const submitted = authors.map((author) => this.#submit(author, at));
    this.#commit(
      submitted.flatMap(({ receipt, submission }) => [receipt, { type: "assignment", submission, ...task }]),
    );

    const items = submitted.map(({ submission }) => ({ fact: submission, at, open: true as const }));
    const stamp = this.#sign("stamp", { previous: this.#lastStamp, at, items });
    const verdicts = submitted.map(({ submission, attempt: { isRight, cost } }): Entry => {
      const statement: BodyOf<"result"> = {
        submission,
        ...task,
        verdict: isRight ? "AC" : "WA",
        scoreMicros: isRight ? 1_000_000 : 0,
        groupScoresMicros: [],
        costMax: cost,
        memoryBytesMax: 20_000_000,
        testsDone: isRight ? 3 : 1,
        witness: null,
        digest: submission,
        block: this.#head.hash,
        profile: this.#manifest.judgeProfile,
      };
      const votes = [{ evaluator: this.#sage.id, signature: this.#sign("result", statement).signature }];
      return { type: "verdict", certificate: { statement, votes } };
    });
    this.#commit([{ type: "fact", message: stamp }, ...verdicts]);
    if (this.#writes.length > WRITES_AT_ONCE) await this.#store.write(this.#writes.splice(0));
  }

  async close(): Promise<void> {
    await this.#store.write(this.#writes);
    const desk = new LwwMap(section(this.#store, "desk/"), () => {});
    await desk.writeAll(this.#deskEntries, "");
    const teams = new TeamStore(desk);
    await Promise.all(Array.from(this.#logins, async ([id, login]) => await teams.writeSelfMadeLogin(id, login)));
    await this.#store.close();
  }

  #submit(signer: Signer, at: number) {
    const attempt = randomAttempt();
    const [source, nonce] = [new TextEncoder().encode(attempt.source), new Uint8Array(randomBytes(16))];
    const { message, body } = signSubmission(
      { signer, contest: this.#contest, manifest: this.#manifest },
      { problem: attempt.problem, language: "python3", filename: "main.py", source, companions: [], nonce, at },
    );
    const submission = submissionIdOf(message);
    this.#writes.push({ key: `machine/session/body/${submission}`, value: encodeMessage(message) });

    const { problem, language, header } = body;
    const facts = { submitter: signer.id, problem, language, at, sourceBytes: source.length, header };
    return { attempt, submission, receipt: { type: "receipt", submission, ...facts } as Entry };
  }

  #commit(entries: readonly Entry[]): void {
    const { term, at, hash: previous } = this.#head;
    const index = this.#head.index + 1;
    // All blocks have one time, so that the log does not end in the future.
    const block = this.#sign("block", { index, term, previous, at, entries });
    this.#follow(block.body);

    const { signature } = this.#sign("ack", { index, term, hash: this.#head.hash });
    const value = encodeBody("committed", { blocks: [block], acks: [{ member: this.#sage.id, signature }] });
    this.#writes.push({ key: `machine/session/log/${String(index).padStart(10, "0")}`, value });
  }

  #follow(body: Uint8Array): void {
    const { index, term, at, entries } = decodeBody("block", body) as Block;
    this.#head = { index, term, at, hash: hashOf(body) };
    for (const entry of entries)
      if (entry.type === "fact" && entry.message.kind === "stamp") this.#lastStamp = requestIdOf(entry.message);
  }

  #sign<Kind extends Parameters<typeof encodeBody>[0]>(kind: Kind, body: BodyOf<Kind>): SignedMessage {
    return signMessage(this.#sage, this.#contest, kind, encodeBody(kind, body));
  }
}

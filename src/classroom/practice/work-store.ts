/**
 * The members' practice on an organizer's machine. Each person has a folder, with a list of her submissions and a file
 * for each program. The folder of someone who was merged stays where it is, so a merge can be undone.
 */
import { readdirSync } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import path from "node:path";
import Mutex from "p-mutex";
import * as v from "valibot";
import { currentTime } from "../../../system/clock/index.ts";
import { attempt, ifMissing, stateFile } from "../../../system/files/index.ts";
import { fromBase64, toBase64 } from "../../../protocol/model/base64.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
import type { PracticeAttempt } from "../../api/views/index.ts";
import { isErased, isPerson, personBehind, readRegistry } from "../store/index.ts";
import { PLAIN_ID, type SignedWork, type Work } from "./work.ts";

/** Everything about practice that a backup must have. */
export const PRACTICE_DATA = "club-practice";
/** Years of daily practice, for one person. */
export const ATTEMPTS_MAX = 10_000;
export const PERSON_BYTES_MAX = 32 * 1024 * 1024;
/** A node keeps the rest of its work until some of these are judged. */
export const WAITING_MAX = 100;
const COMPILE_LOG_CHARACTERS_MAX = 4_000;

export interface Attempt
  extends Pick<PracticeAttempt, "id" | "at" | "language" | "verdict" | "isSolved" | "failedTest"> {
  readonly club: string;
  readonly problem: string;
  readonly bytes: number;
}

export type Outcome = Pick<PracticeAttempt, "verdict" | "isSolved" | "failedTest" | "compileLog">;
/** `later` asks the sender to keep the work and try again. */
export type Receipt = "saved" | "later" | "full" | "refused";

const attemptSchema = v.custom<Attempt>((value) => v.is(v.object({ id: v.string(), problem: v.string() }), value));
const ATTEMPTS_FILE = stateFile("attempts.json", v.array(attemptSchema), {
  damaged: (file) => new Error(`${file} is damaged`),
});
const programSchema = v.object({
  body: v.string(),
  signer: v.string(),
  signature: v.string(),
  compileLog: v.optional(v.string()),
});

function programFile(id: string) {
  return stateFile(`${id}.json`, programSchema, { hasSpare: false });
}

function folderOf(root: string, person = ""): string {
  return path.join(root, PRACTICE_DATA, "people", person);
}

export function peopleWithPractice(root: string): readonly string[] {
  return attempt(() => readdirSync(folderOf(root)), ifMissing<string[]>([])).filter((name) => PLAIN_ID.test(name));
}

/** In the order of their arrival. */
export function attemptsOf(root: string, person: string): readonly Attempt[] {
  return ATTEMPTS_FILE.read(folderOf(root, person)) ?? [];
}

/** Undefined if its file is missing or damaged. */
export function storedWork(
  root: string,
  person: string,
  id: string,
): (SignedWork & Pick<Outcome, "compileLog">) | undefined {
  const stored = programFile(id).read(folderOf(root, person));
  if (stored === undefined) return undefined;
  const { body, signer, signature, compileLog } = stored;
  return { body: fromBase64(body), signer: signer as NodeId, signature: fromBase64(signature), compileLog };
}

/** Removes the practice of everyone who has been erased, and of those who had been merged into them. */
export async function erasePractice(root: string): Promise<void> {
  const people = peopleWithPractice(root);
  if (people.length === 0) return;
  const registry = readRegistry(root);
  for (const person of people.filter((id) => isErased(personBehind(registry, "", id))))
    await rm(folderOf(root, person), { recursive: true, force: true });
}

/** The one writer of a data directory. */
export class WorkStore {
  /** Grows with every new submission. */
  revision = 0;
  readonly #root: string;
  readonly #lock = new Mutex();

  constructor(root: string) {
    this.#root = root;
  }

  /** `saved` means that it is on the disk. A submission that is already here changes nothing. */
  async add(person: string, work: Work, signed: SignedWork, onAdded: (attempt: Attempt) => void): Promise<Receipt> {
    return await this.#lock.withLock(async () => {
      const owner = personBehind(readRegistry(this.#root), "", person);
      // Another machine may know of a new member first.
      if (!isPerson(owner)) return isErased(owner) ? "refused" : "later";
      const before = attemptsOf(this.#root, person);
      if (before.some(({ id }) => id === work.id)) return "saved";
      const bytes = signed.body.length;
      const total = before.reduce((sum, each) => sum + each.bytes, bytes);
      if (before.length >= ATTEMPTS_MAX || total > PERSON_BYTES_MAX) return "full";
      if (before.filter(({ verdict }) => verdict === null).length >= WAITING_MAX) return "later";

      const { id, club, problem, language } = work;
      const at = Math.min(work.at, currentTime());
      const added: Attempt = { id, club, problem, language, at, bytes, verdict: null, isSolved: false };
      const folder = folderOf(this.#root, person);
      await mkdir(folder, { recursive: true, mode: 0o700 });
      const program = { body: toBase64(signed.body), signer: signed.signer, signature: toBase64(signed.signature) };
      await programFile(id).write(folder, program);
      await ATTEMPTS_FILE.write(folder, [...before, added]);
      this.revision += 1;
      onAdded(added);
      return "saved";
    });
  }

  async settle(person: string, id: string, { compileLog, ...outcome }: Outcome): Promise<void> {
    await this.#lock.withLock(async () => {
      const folder = folderOf(this.#root, person);
      const [before, program] = [attemptsOf(this.#root, person), programFile(id).read(folder)];
      // She may have been erased while her program ran.
      if (!before.some((each) => each.id === id)) return;
      if (program !== undefined && compileLog !== undefined)
        await programFile(id).write(folder, {
          ...program,
          compileLog: compileLog.slice(0, COMPILE_LOG_CHARACTERS_MAX),
        });
      await ATTEMPTS_FILE.write(
        folder,
        before.map((each) => (each.id === id ? { ...each, ...outcome } : each)),
      );
    });
  }

  /** Resolves when the writes that are under way are done. */
  async idle(): Promise<void> {
    await this.#lock.withLock(() => undefined);
  }
}

/** Practice submissions in a folder, one file each. */
import { mkdir, readdir } from "node:fs/promises";
import * as v from "valibot";
import { logFailure } from "../../../system/errors/index.ts";
import { ifMissing, type StateFile, stateFile } from "../../../system/files/index.ts";
import type { Hash, NodeId, SourceFile } from "../../../protocol/model/index.ts";
import { type LocalJudge, type LocalSubmission, SubmissionQueue, type TextStore } from "./queue/index.ts";
import { FILE_NAME, filesOf, type StoredSubmission, withoutFiles } from "./queue/submission-queue.ts";

/** In a contest's folder. */
export const UPSOLVING_FOLDER = "upsolving";

/** What a node needs for upsolving. */
export interface Practice {
  readonly submissions: LocalSubmissions;
  readonly judge: LocalJudge;
  /** True once the contest is final and its tests are public. */
  readonly areTestsReleased: () => boolean;
  /** True then, and also after the end if this node has the tests and no other machine is left to ask. */
  readonly judgesAlone?: () => boolean;
}

type Fields = Record<string, unknown>;

function fileNamed(name: string): StateFile<Fields, Fields> {
  return stateFile(name, v.record(v.string(), v.unknown()), { damaged: (file) => new Error(`${file} is damaged`) });
}

export function folderStore(directory: string): TextStore {
  return {
    place: directory,
    names: async () => await readdir(directory).catch(ifMissing([])),
    read: async (name) => JSON.stringify(fileNamed(name).read(directory)),
    write: async (name, text) => {
      await mkdir(directory, { recursive: true, mode: 0o700 });
      await fileNamed(name).write(directory, JSON.parse(text) as Fields);
    },
  };
}

export class LocalSubmissions extends SubmissionQueue {
  constructor(directory: string, submitter: NodeId, judge: LocalJudge) {
    super(folderStore(directory), submitter, judge);
  }
}

/** Reads a folder of submissions, which a queue of this or another process may be filling. */
export class SavedSubmissions {
  readonly #store: TextStore;
  /** The files that no longer change. Null stands for one that must stay on this machine, or is damaged. */
  readonly #final = new Map<string, LocalSubmission | null>();

  constructor(directory: string) {
    this.#store = folderStore(directory);
  }

  /** Those that a club may get. */
  async sendable(): Promise<readonly LocalSubmission[]> {
    const all: LocalSubmission[] = [];
    for (const name of (await this.#store.names()).filter((each) => FILE_NAME.test(each))) {
      let submission = this.#final.get(name);
      if (submission === undefined) {
        const stored = await this.#read(name).catch(logFailure("read a saved submission"));
        submission = stored?.mayBeSent === true ? withoutFiles(stored) : null;
        if (submission?.result !== null) this.#final.set(name, submission);
      }
      if (submission !== null) all.push(submission);
    }
    return all;
  }

  async files(id: Hash): Promise<readonly SourceFile[]> {
    return filesOf(await this.#read(`${id}.json`));
  }

  async #read(name: string): Promise<StoredSubmission> {
    return JSON.parse(await this.#store.read(name)) as StoredSubmission;
  }
}

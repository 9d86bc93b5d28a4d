/** Practice submissions in a folder, one file each. */
import { mkdir, readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { ifMissing, writeAtomic } from "../../files/index.ts";
import type { NodeId } from "../../model/index.ts";
import { type LocalJudge, SubmissionQueue, type TextStore } from "./queue/index.ts";

/** What a node needs for upsolving. */
export interface Practice {
  readonly submissions: LocalSubmissions;
  readonly judge: LocalJudge;
  /** True once the contest is final and its tests are public. */
  readonly areTestsReleased: () => boolean;
  /** True then, and also after the end if this node has the tests and no other machine is left to ask. */
  readonly judgesAlone?: () => boolean;
}

export function folderStore(directory: string): TextStore {
  return {
    place: directory,
    names: async () => await readdir(directory).catch(ifMissing([])),
    read: async (name) => await readFile(path.join(directory, name), "utf8"),
    write: async (name, text) => {
      await mkdir(directory, { recursive: true, mode: 0o700 });
      await writeAtomic(path.join(directory, name), text);
    },
  };
}

export class LocalSubmissions extends SubmissionQueue {
  constructor(directory: string, submitter: NodeId, judge: LocalJudge) {
    super(folderStore(directory), submitter, judge);
  }
}

/** Practice submissions in a folder, one file each. */
import { mkdir, readdir } from "node:fs/promises";
import * as v from "valibot";
import { ifMissing, type StateFile, stateFile } from "../../../system/files/index.ts";
import type { NodeId } from "../../../protocol/model/index.ts";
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

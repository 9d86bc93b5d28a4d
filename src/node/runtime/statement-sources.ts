/** Lets an organizer's machine read the statements before the start, so that it can encrypt them for browsers. */
import { rm } from "node:fs/promises";
import path from "node:path";
import { openTitle } from "../../../protocol/model/hidden-titles.ts";
import type { Hash, Manifest } from "../../../protocol/model/index.ts";
import { deriveKey, revisedKeyOf, statementKeyOf } from "../../../protocol/model/secrecy.ts";
import { type ParticipantState, unloggedRevisionsOf } from "../../../sessions/index.ts";
import { writeIn } from "../../../system/files/index.ts";
import type { OrganizedContest } from "../organizer/index.ts";
import { openSealed } from "../packing/index.ts";
import type { ProblemLibrary } from "./problem-library.ts";
import { type ProblemText, problemTextOf, type ProblemView } from "./problem-text.ts";
import type { StoredContest } from "./stored-contest.ts";
import { readProblem } from "./unpacked-problem.ts";

export interface StatementSource {
  readonly id: string;
  /** It changes when the problem is replaced. */
  readonly bundle: Hash;
  /** Its key is out. This machine may still be unpacking the tests, which browsers need not wait for. */
  readonly isOpen: boolean;
  /** The same on all of the organizer's machines, and after a restart. */
  readonly secret: Uint8Array;
  /** Undefined while the problem is being downloaded or opened. Call it for one source at a time. */
  read(): Promise<ProblemText | undefined>;
}

interface SourceNode {
  readonly state: ParticipantState;
  readonly organized: OrganizedContest | undefined;
  readonly library: ProblemLibrary;
  readonly archived: Pick<StoredContest, "files">;
  readonly settings: { readonly dataDirectory: string };
  problems(): readonly ProblemView[];
  statement(problem: string): Promise<ProblemText>;
}

type Entry = Manifest["problems"][number];

/** Empty on a machine that lacks the problems' keys. */
export function statementSourcesOf(node: SourceNode): readonly StatementSource[] {
  const { state, organized, library } = node;
  const { manifest } = state;
  if (organized === undefined || manifest === null) return [];
  const unpacked = new Set(node.problems().flatMap((view) => (view.state === "open" ? [view.id] : [])));
  const revisions = unloggedRevisionsOf(state);
  return manifest.problems.flatMap((entry) => {
    const { id } = entry;
    const root = organized.problemKeys.find(({ problem }) => problem === id)?.key;
    const [isOpen, revision] = [library.hasKey(id), revisions.get(id)];
    const bundle = isOpen ? library.bundleOf(id) : (revision ?? entry).sealedBundle;
    if (root === undefined || bundle == null) return [];
    const read = async (): Promise<ProblemText | undefined> => {
      if (unpacked.has(id)) return await node.statement(id);
      if (isOpen || !(await node.archived.files.isComplete(bundle))) return undefined;
      const first = statementKeyOf(root, entry);
      const key = revision?.key == null ? first : revisedKeyOf(manifest, revision.key, first, true);
      const name = entry.sealedTitle === undefined ? entry.name : (openTitle(entry, first) ?? entry.name);
      return key && (await preview(node, { ...entry, name }, bundle, key));
    };
    return [{ id, bundle, isOpen, secret: deriveKey(root, "pages"), read }];
  });
}

/** It bypasses the library, because a problem that is open there is open to every reader. */
async function preview(node: SourceNode, entry: Entry, bundle: Hash, key: Uint8Array): Promise<ProblemText> {
  const { dataDirectory } = node.settings;
  const directory = path.join(dataDirectory, "problems", "preview");
  const remove = async (): Promise<void> => await rm(directory, { recursive: true, force: true });
  return await writeIn(dataDirectory, async () => {
    await remove();
    try {
      await openSealed(node.archived.files.chunks(bundle), key, directory);
      const problem = readProblem(directory, entry.id);
      return await problemTextOf({ ...entry, name: problem.newTitle ?? entry.name }, problem, directory);
    } finally {
      await remove();
    }
  });
}

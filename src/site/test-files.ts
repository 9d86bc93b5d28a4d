/** Writes the files that judging reads, in parts that a browser loads one at a time. */
import { createReadStream } from "node:fs";
import { readdir } from "node:fs/promises";
import path from "node:path";
import { type Problem, type TestGroup, type TestNode, testsOf } from "../../protocol/model/problem.ts";
import type { OpenProblem } from "../node/practice/index.ts";
import type { DataFolder } from "./data-folder.ts";
import type { DataName, SiteTests, Slice } from "./format.ts";

/** Far below the limit that any static host sets for a file, and little for a phone to unpack. */
export const PART_BYTES_MAX = 8 * 1024 * 1024;

/** Returns the name of the {@link SiteTests}. */
export async function writeTests(data: DataFolder, opened: OpenProblem, hasTests: boolean): Promise<DataName> {
  const forSamples = { ...opened.problem, root: samplesOf(opened.problem.root) };
  const problem = hasTests ? opened.problem : forSamples;
  const entries = await readdir(opened.directory, { recursive: true, withFileTypes: true });
  const present = new Set(
    entries
      .filter((entry) => entry.isFile())
      .map((entry) =>
        path
          .relative(opened.directory, path.join(entry.parentPath, entry.name))
          .split(path.sep)
          .join("/")
          .normalize("NFC"),
      ),
  );
  const parts: DataName[] = [];
  const files = new Map<string, Slice[]>();
  let pieces: Uint8Array[] = [];
  let length = 0;
  const endPart = async (): Promise<void> => {
    if (length > 0) parts.push(await data.addCompressed(Buffer.concat(pieces)));
    [pieces, length] = [[], 0];
  };
  // Running the samples must not load the other tests.
  for (const stage of [forSamples, problem]) {
    for (const name of textsIn(stage).filter((text) => present.has(text))) {
      if (files.has(name)) continue;
      const slices: Slice[] = [];
      files.set(name, slices);
      for await (const read of createReadStream(path.join(opened.directory, name), { highWaterMark: PART_BYTES_MAX })) {
        const piece = read as Buffer;
        if (length + piece.length > PART_BYTES_MAX) await endPart();
        slices.push([parts.length, length, length + piece.length]);
        pieces.push(piece);
        length += piece.length;
      }
    }
    await endPart();
  }
  return await data.addJson({ problem, parts, files: Object.fromEntries(files) } satisfies SiteTests);
}

function samplesOf(group: TestGroup): TestGroup {
  const children = group.children.flatMap((child): TestNode[] => {
    if (child.type === "test") return child.test.id.startsWith("sample/") ? [child] : [];
    const inner = samplesOf(child.group);
    return testsOf(inner).length === 0 ? [] : [{ ...child, group: inner }];
  });
  return { ...group, children };
}

/** Judging reads only files that the problem names, wherever it names them. Other files stay private. */
function textsIn(problem: Problem): readonly string[] {
  const texts: string[] = [];
  JSON.stringify(problem, (_, value: unknown) => {
    if (typeof value === "string") texts.push(value);
    return value;
  });
  return texts;
}

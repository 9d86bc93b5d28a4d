/** Runs a Polygon checker in Python as an output validator. Its exit codes are those in `testlib-adapter.ts`. */
import { readGenerator } from "../generate/programs.ts";
import { PYTHON_CHECKER_FILE, pythonAdapter } from "../import/python-adapter.ts";
import { POINTS_ARGUMENT } from "./testlib-adapter.ts";
import type { PackageWriter } from "./writer.ts";

/** Turns the test group's arguments into the one that the common adapter expects. */
const START = String.raw`import sys

options = sys.argv[4:] + ["${POINTS_ARGUMENT}", "all", "1"]
mode, needed = options[options.index("${POINTS_ARGUMENT}") + 1:][:2]
sys.argv[4:] = [needed] if mode == "share" else []

def scored(points, full):
    if points is None:
        return None
    return partial(max(0, min(points, full)), full) if gives_parts else points > 0 and points >= full

def polygon_share(code):
    if code == 7:
        return scored(number(errors if text_of(errors) else printed, r"\A(?:points)?"), float(needed))
    if 50 <= code <= 250:
        return scored(code - 50, 100)
    return 0 if code in (4, 8) else verdict(code)

`;

/** @throws PackageError if the sandbox cannot run the checker. */
export async function writePythonChecker(files: PackageWriter, path: string): Promise<void> {
  files.require(path);
  const { sources } = await readGenerator(files.tree, path);
  files.used.add(path);
  for (const [index, { name, bytes }] of sources.entries())
    await files.write(`output_validator/${index === 0 ? PYTHON_CHECKER_FILE : name}`, bytes);
  const adapter = pythonAdapter(
    { convention: "testlib", arguments: ["input", "output", "answer"] },
    "polygon_share(code)",
  );
  await files.write("output_validator/__main__.py", START + adapter);
}

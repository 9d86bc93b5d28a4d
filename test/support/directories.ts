/** Temporary directories that go away with their test. */
import { rmSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";
import type { TestContext } from "node:test";

export async function temporaryDirectory(context: TestContext): Promise<string> {
  const directory = await mkdtemp(path.join(tmpdir(), "dikast-test-"));
  const options = { recursive: true, force: true };
  // A later hook of the test may still have to close its files, and Windows cannot remove them before that.
  const removeAtExit = () => process.once("exit", () => rmSync(directory, { ...options, maxRetries: 3 }));
  context.after(() => rm(directory, options).catch(removeAtExit));
  return directory;
}

/**
 * What released versions stored, unpacked for a test: `test/fixtures/released/COMMIT.tar.gz`, made by that version's
 * own commands.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";

export const RELEASES = path.resolve(import.meta.dirname, "..", "fixtures", "released");

export interface ReleasedSample extends Disposable {
  /**
   * `sage`, `ada`, `bob`, `cleo` (data directories), `contest`, `contest.packed`, `contest.dikast-archive`,
   * `contest.invite`, `board.json`, `standings.json`.
   */
  readonly directory: string;
}

export function releasedSample(commit: string): ReleasedSample {
  const directory = mkdtempSync(path.join(tmpdir(), "dikast-released-"));
  execFileSync("tar", ["-xzf", path.join(RELEASES, `${commit}.tar.gz`), "-C", directory]);
  return { directory, [Symbol.dispose]: () => rmSync(directory, { recursive: true, force: true }) };
}

/**
 * `node scripts/package-branch.ts [BRANCH [REPOSITORY]]`, after `npm run build`: puts `dist/` as one commit on a branch
 * (`package`) of this clone, whose working tree stays as it is, or of another repository on this machine. Pushed, `npm
 * install --global git+URL#package` installs it at once. npm cannot install a Git URL globally that it has to build
 * first: https://github.com/npm/cli/issues/6984.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";

const ROOT = path.resolve(import.meta.dirname, "..");
const DIST = path.join(ROOT, "dist");
const [branch = "package", repository = ROOT] = process.argv.slice(2);

const { version } = JSON.parse(readFileSync(path.join(DIST, "package.json"), "utf8")) as { readonly version: string };
const directory = mkdtempSync(path.join(tmpdir(), "dikast-branch-"));
try {
  // Uses a separate index, to leave the clone's staged changes alone.
  const env = { ...process.env, GIT_INDEX_FILE: path.join(directory, "index") };
  const git = (...args: readonly string[]): string =>
    execFileSync("git", ["-c", "core.autocrlf=false", `--git-dir=${gitDirectory()}`, `--work-tree=${DIST}`, ...args], {
      cwd: DIST,
      env,
      encoding: "utf8",
    }).trim();
  git("add", "--all", "--force", ".");
  const commit = git("commit-tree", git("write-tree"), "-m", `dikast ${version}, built`);
  git("update-ref", `refs/heads/${branch}`, commit);
  console.log(
    `the branch ${branch} holds dikast ${version}, built; hand it out with: git push --force origin ${branch}`,
  );
} finally {
  rmSync(directory, { recursive: true, force: true });
}

function gitDirectory(): string {
  return execFileSync("git", ["rev-parse", "--absolute-git-dir"], { cwd: repository, encoding: "utf8" }).trim();
}

/** The Git operations that the hook needs. */
import { execFile } from "node:child_process";
import path from "node:path";
import { exists } from "../../system/files/index.ts";
import { CommandError } from "../support/output.ts";

const GIT_TIMEOUT_MS = 30_000;
const OUTPUT_BYTES_MAX = 16 * 1024 * 1024;

export class GitRepository {
  /** The top of the working tree. */
  readonly top: string;

  private constructor(directory: string) {
    this.top = directory;
  }

  /** @throws CommandError if there is no Git or no repository. */
  static async open(directory: string): Promise<GitRepository> {
    const repository = new GitRepository(directory);
    const inside = await repository.#text("rev-parse", "--is-inside-work-tree").catch((error: Error) => error);
    if (inside instanceof Error) {
      const missing = (inside as NodeJS.ErrnoException).code === "ENOENT" && (await exists(directory));
      throw new CommandError(
        missing ? "DIKAST_GIT_MISSING" : "DIKAST_GIT_NO_REPOSITORY",
        missing
          ? `git cannot be run in "${directory}": is it installed?`
          : `"${directory}" is not a Git repository; create one with \`git init\``,
      );
    }
    if (inside.trim() !== "true") throw new CommandError("DIKAST_GIT_BARE", `"${directory}" has no working tree`);
    return new GitRepository(path.resolve((await repository.#text("rev-parse", "--show-toplevel")).trimEnd()));
  }

  /** The hooks folder, respecting `core.hooksPath` and worktrees. */
  async hooksDirectory(): Promise<string> {
    return path.resolve(this.top, (await this.#text("rev-parse", "--git-path", "hooks")).trim());
  }

  /** The .git folder, where the hook keeps its log and state. */
  async gitDirectory(): Promise<string> {
    return path.resolve(this.top, (await this.#text("rev-parse", "--git-dir")).trim());
  }

  /** True if `core.hooksPath` names a folder that other repositories may use too. */
  async sharesHooks(): Promise<boolean> {
    const isSet = (await this.#text("config", "--default", "", "--get", "core.hooksPath")).trim() !== "";
    return isSet && !(await this.hooksDirectory()).startsWith(this.top + path.sep);
  }

  /** Git runs the hook for every commit that a rebase replays. */
  async isRebasing(): Promise<boolean> {
    return await exists(path.join(await this.gitDirectory(), "rebase-merge"));
  }

  async isSameContent(commit: string, file: string, other: string): Promise<boolean> {
    const [first, second] = (await this.#text("rev-parse", `${commit}:${file}`, `${commit}:${other}`)).split("\n");
    return first === second;
  }

  async head(): Promise<string> {
    return (await this.#text("rev-parse", "HEAD")).trim();
  }

  /** False once Git has collected a commit that was amended or rebased away. */
  async has(commit: string): Promise<boolean> {
    return (await this.#text("rev-list", "--ignore-missing", "--no-walk", commit, "--")) !== "";
  }

  /** The files in this file's folder, as they were committed, without links and folders. */
  async filesBeside(commit: string, file: string): Promise<readonly string[]> {
    const entries = await this.#text("ls-tree", "-z", commit, "--", `${path.posix.dirname(file)}/`);
    return entries.split("\0").flatMap((entry) => /^100\d+ blob \w+\t(.+)/s.exec(entry)?.[1] ?? []);
  }

  async folders(commit: string): Promise<readonly string[]> {
    return (await this.#text("ls-tree", "-r", "-d", "--name-only", "-z", commit)).split("\0").slice(0, -1);
  }

  async message(commit: string): Promise<string> {
    return await this.#text("log", "-1", "--format=%B", commit);
  }

  /** Files that the commit adds (A) or modifies (M), relative to the working tree's top. */
  async changedFiles(commit: string, kinds: "AM" | "M" = "AM"): Promise<readonly string[]> {
    const options = ["--root", "--no-commit-id", "--name-only", "-r", "-z", "--no-renames", `--diff-filter=${kinds}`];
    const names = await this.#text("diff-tree", ...options, commit);
    return names.split("\0").filter((name) => name !== "");
  }

  /** The files of a merge that differ from all of its parents, as after a conflict. */
  async resolvedFiles(commit: string): Promise<readonly string[]> {
    if ((await this.#text("rev-list", "--no-walk", "--merges", commit)) === "") return [];
    const names = await this.#text("diff-tree", "-c", "--no-commit-id", "--name-only", "-r", "-z", commit);
    return names.split("\0").filter((name) => name !== "");
  }

  /** The file as it was committed. @throws if it is larger than `bytesMax`. */
  async content(commit: string, file: string, bytesMax: number): Promise<Buffer> {
    const size = Number(await this.#text("cat-file", "-s", `${commit}:${file}`));
    if (!(size <= bytesMax))
      throw new CommandError("DIKAST_SOURCE_TOO_LARGE", `${file} is larger than ${bytesMax} bytes`);
    return await this.#run("cat-file", "blob", `${commit}:${file}`);
  }

  async #text(...args: readonly string[]): Promise<string> {
    return (await this.#run(...args)).toString("utf8");
  }

  async #run(...args: readonly string[]): Promise<Buffer> {
    const { promise, resolve, reject } = Promise.withResolvers<Buffer>();
    const options = {
      cwd: this.top,
      encoding: "buffer",
      windowsHide: true,
      timeout: GIT_TIMEOUT_MS,
      maxBuffer: OUTPUT_BYTES_MAX,
    } as const;
    execFile("git", ["--no-pager", "--literal-pathspecs", ...args], options, (error, stdout) => {
      if (error === null) resolve(stdout);
      else reject(error);
    });
    return await promise;
  }
}

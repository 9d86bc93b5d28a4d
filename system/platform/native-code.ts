/** Explains why a native add-on or program does not load. Each loads on first use, so the rest works without it. */

const REASON_LENGTH_MAX = 400;

export class NativeCodeError extends Error {
  override readonly name = "NativeCodeError";
  readonly code = "DIKAST_NATIVE_CODE";
  /** What the system reported, in one line. */
  readonly reason: string;
  readonly advice: string;

  constructor(part: string, cause: unknown, platform: NodeJS.Platform = process.platform) {
    const reason = reasonOf(cause);
    const advice = adviceFor(reason, platform);
    super(`${part} cannot be loaded (${reason}); ${advice}`, { cause });
    this.reason = reason;
    this.advice = advice;
  }
}

function reasonOf(cause: unknown): string {
  const message = cause instanceof Error ? cause.message : String(cause);
  // node-datachannel wraps every failure in advice about optional dependencies.
  const inner = /\(Error: (.*)\)$/s.exec(message)?.[1] ?? message;
  // macOS starts with the file's path, which could leave no room for the reason.
  const [line = ""] = inner
    .replace(/^dlopen\(.*?, \w+\): /, "")
    .trim()
    .split(/\r?\n/);
  return line.slice(0, REASON_LENGTH_MAX);
}

function adviceFor(reason: string, platform: NodeJS.Platform): string {
  if (/Cannot find (module|package)|could not be found, and is needed|for another platform/.test(reason))
    return "install dikast again on this machine, without --omit=optional (in a clone, delete node_modules)";
  if (/No native build was found|Unsupported platform/.test(reason))
    return "its file is missing or was not built for this system, so check your virus scanner and install dikast again";
  if (/addons is disabled/.test(reason)) return "remove --no-addons from NODE_OPTIONS";
  // Windows translates its messages, so they cannot be told apart.
  if (platform === "win32")
    return 'Smart App Control, a virus scanner or an administrator\'s policy may be blocking it, see "What your system will ask" in docs/guides/installation.md';
  if (platform === "darwin")
    return /Symbol not found|newer than running OS/.test(reason)
      ? "it needs a newer version of macOS"
      : "if macOS has blocked it, run `xattr -dr com.apple.quarantine` on dikast's folder, and otherwise install dikast again";
  if (/version .(GLIBC|CXXABI)/.test(reason)) return "it needs a newer version of your Linux distribution";
  if (/failed to map segment|EACCES/.test(reason)) return "move dikast to a disk that is not mounted with noexec";
  return "install dikast again";
}

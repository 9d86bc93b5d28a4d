/** Some commands run on the system's older Node, which can talk to a node but cannot open a store or a sandbox. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import process from "node:process";

/**
 * On such a Node, runs the whole command again on dikast's own, and exits as that does.
 * @param input is what the command has already read from standard input.
 */
export async function ensureOwnNode(input?: Uint8Array): Promise<void> {
  // The launcher points `execPath` at the newer Node, while `argv` still names the one that is running.
  if (process.execPath === process.argv[0]) return;
  const child = spawn(process.execPath, process.argv.slice(1), {
    stdio: [input === undefined ? "inherit" : "pipe", "inherit", "inherit"],
  });
  // The command may exit without reading it.
  child.stdin?.on("error", () => undefined).end(input);
  // A terminal sends Ctrl-C to both processes.
  process.on("SIGINT", () => undefined).on("SIGTERM", () => child.kill());
  await once(child, "exit");
  process.exit(child.exitCode ?? 1);
}

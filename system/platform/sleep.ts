/** Prevents the operating system from suspending an idle machine. The display may still turn off. */
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import path from "node:path";
import process from "node:process";

type Environment = Readonly<Record<string, string | undefined>>;

/** ES_CONTINUOUS | ES_SYSTEM_REQUIRED, in decimal because PowerShell reads 0x80000001 as a negative number. */
const WINDOWS_EXECUTION_STATE = 2_147_483_649;
const STDERR_CHARACTERS_MAX = 300;

/**
 * The command that holds the lock. Each one exits when the process `pid` does, so a killed node leaves no lock behind.
 * Returns undefined if the system has no power manager, as in a container.
 */
export function sleepInhibitor(
  platform: NodeJS.Platform,
  pid: number,
  environment: Environment,
  exists: (file: string) => boolean = existsSync,
): readonly [program: string, ...args: string[]] | undefined {
  if (platform === "darwin") return ["/usr/bin/caffeinate", "-i", "-w", String(pid)];
  if (platform === "win32") {
    const root = environment["SystemRoot"] ?? "C:\\Windows";
    const script = [
      "$ErrorActionPreference = 'Stop'",
      `$power = Add-Type -PassThru -Name Power -Namespace Dikast -MemberDefinition '[DllImport("kernel32.dll")] public static extern uint SetThreadExecutionState(uint flags);'`,
      `if ($power::SetThreadExecutionState(${WINDOWS_EXECUTION_STATE}) -eq 0) { exit 1 }`,
      `Wait-Process -Id ${pid}`,
    ].join("; ");
    const program = path.win32.join(root, "System32", "WindowsPowerShell", "v1.0", "powershell.exe");
    return [program, "-NoProfile", "-NonInteractive", "-Command", script];
  }
  const hasLogind =
    (exists("/run/systemd/seats") && exists("/run/dbus/system_bus_socket")) ||
    environment["DBUS_SYSTEM_BUS_ADDRESS"] !== undefined;
  if (platform !== "linux" || !hasLogind) return undefined;
  // `cat` reads a pipe from this process, so it exits when this process does.
  return ["systemd-inhibit", "--what=idle:sleep", "--mode=block", "--who=dikast", "--why=A contest is running", "cat"];
}

/** Returns a function that releases the lock. `onError` is called once if the lock is refused or lost. */
export function preventSleep(onError: (reason: string) => void, environment: Environment = process.env): () => void {
  const command = sleepInhibitor(process.platform, process.pid, environment);
  if (command === undefined) return () => {};
  const [program, ...args] = command;
  const child = spawn(program, args, { env: environment, stdio: ["pipe", "ignore", "pipe"], windowsHide: true });
  let isReleased = false;
  let stderr = "";
  const fail = (reason: string): void => {
    if (!isReleased) onError(`${path.basename(program)}: ${reason}`);
    isReleased = true;
  };
  child.stdin.on("error", () => {});
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    stderr = (stderr + text).slice(0, STDERR_CHARACTERS_MAX);
  });
  child.on("error", (error) => fail(error.message));
  child.on("close", (code) => {
    // Ctrl+C reaches the whole process group, and the node is stopping then.
    if (code !== null) fail(stderr.trim() === "" ? `exit code ${code}` : stderr.trim());
  });
  return () => {
    isReleased = true;
    child.stdin.destroy();
    child.kill();
  };
}

/** Fills the sandbox's cache for a fresh clone. If this fails or comes too late, the first submission does it. */
import { spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import { withProgress } from "../progress.cjs";
import { say } from "../runtime.cjs";

/** These may have to compile at once, whatever their arguments are. */
const JUDGING_COMMANDS = ["doctor", "join", "verify"];
const CPP_ARGUMENT = /(^|[.=])(cc|cpp|cxx|c\+\+)$/i;

/** Whether a command would only wait for the compiler later, and without saying why. */
export function needsCompilerAtOnce(args) {
  return JUDGING_COMMANDS.includes(args[0]) || args.some((arg) => CPP_ARGUMENT.test(arg) || arg.endsWith(".C"));
}

/** Builds the compiler's snapshot, which only the published package ships. */
export async function prepareCompiler(binary, { inBackground, environment }) {
  say(`preparing the C++ compiler${inBackground ? " in the background" : ""} (once, ten seconds) …`);
  const script = fileURLToPath(new URL("prebuild-compiler.ts", import.meta.url));
  const child = spawn(binary, [script], {
    // In the background it may outlive a short command, so it must not hold on to its pipes.
    stdio: inBackground ? "ignore" : ["ignore", 2, 2],
    detached: inBackground,
    env: { ...environment, ...process.env },
    windowsHide: true,
  });
  const ended = endOf(child);
  if (inBackground) child.unref();
  else await withProgress("preparing the C++ compiler", ended);
}

/** Needs no dependency but Pyodide. */
export async function preparePython(binary, environment) {
  const script = fileURLToPath(new URL("prebuild-python.ts", import.meta.url));
  // The interpreter only starts once, so little of it is worth optimizing.
  const flags = ["--wasm-tiering-budget=300000000", "--no-wasm-inlining"];
  await endOf(spawn(binary, [...flags, script], { stdio: "ignore", env: { ...process.env, ...environment } }));
}

function endOf(child) {
  return new Promise((resolve) => child.on("error", resolve).on("exit", resolve));
}

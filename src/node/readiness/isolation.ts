/** Describes the layers between a stranger's program and this machine. */
import path from "node:path";
import { type Check, check } from "./checks.ts";

const NAMESPACES = "Linux namespaces that hide the network and your files";
const ADVICE = 'judging still works; "Confinement" in the installation guide has the usual causes';

/** It is a warning if bubblewrap is installed and turned on, but a layer is missing. */
export async function isolationCheck(): Promise<Check> {
  const { defaultCacheDirectory, sandboxConfinement } = await import("../../../sandbox/wasm/index.ts");
  const system = sandboxConfinement(path.resolve(defaultCacheDirectory()));
  if (system.type === "none") {
    const text = `programs are isolated by WebAssembly and a separate process, but not by the operating system: ${system.reason}`;
    return system.hasFailed ? check("sandbox", "warn", text, ADVICE) : check("sandbox", "ok", text);
  }
  const start = "programs are isolated by WebAssembly, a separate process,";
  if (system.whyUnfiltered === undefined)
    return check("sandbox", "ok", `${start} a system-call filter, and ${NAMESPACES}`);
  const text = `${start} and ${NAMESPACES}, but not by a system-call filter (${system.whyUnfiltered})`;
  return check("sandbox", "warn", text, ADVICE);
}

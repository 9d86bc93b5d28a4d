/** Helpers for comparing the sandbox with a real JVM. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { descendantsOf } from "./processes.ts";

const TICK_MS = 10;

/** What `java` needs in order to start Kotlin's compiler. */
export function kotlincArguments(home: string): readonly string[] {
  const jar = join(home, "lib", "kotlin-compiler.jar");
  return ["-cp", jar, "org.jetbrains.kotlin.cli.jvm.K2JVMCompiler", "-kotlin-home", home];
}

/** The processor time so far of this process's running children, which are the sandbox. */
export function childrenMs(): number {
  let ticks = 0;
  for (const pid of descendantsOf(process.pid)) {
    const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]!.split(" ");
    ticks += Number(fields[11]) + Number(fields[12]);
  }
  return ticks * TICK_MS;
}

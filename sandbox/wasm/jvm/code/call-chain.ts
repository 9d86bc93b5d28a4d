/**
 * What a program reads must be the same on every judge, and the engine's stack traces need not be. So a submission that
 * asks for its frames keeps them itself. Each frame of the shadow stack ends with a link: the address of the link
 * before it, and the origin of the call in progress. `runtime/dikast/vm/CallStack.java` follows the links.
 */
import { JVM, nextInstruction } from "../classes/bytecode.ts";
import { constantAt } from "../classes/constant-pool.ts";
import type { Method } from "../link/model.ts";
import type { Origin } from "./origins.ts";

/** Older packs lack this class, and their collector would take a link for a reference. */
export const CALL_STACK = "dikast/vm/CallStack";
export const LINK_BYTES = 8;

/** `printStackTrace()` is not among them, because the host prints that. */
const READERS: ReadonlySet<string> = new Set([
  "getStackTrace()[Ljava/lang/StackTraceElement;",
  "printStackTrace(Ljava/io/PrintStream;)V",
  "printStackTrace(Ljava/io/PrintWriter;)V",
  "stackTraceToString(Ljava/lang/Throwable;)Ljava/lang/String;",
]);

/** Kotlin's library does not count, because it tidies the trace of every failed null check. */
export function readsFrames({ code, inImage, owner }: Method): boolean {
  if (code === undefined || inImage || owner.name.startsWith("kotlin/")) return false;
  const { bytes, pool } = code;
  for (let at = 0; at < bytes.length; at = nextInstruction(bytes, at)) {
    const isCall = bytes[at]! >= JVM.invokevirtual && bytes[at]! <= JVM.invokestatic;
    if (isCall && READERS.has(constantAt(pool, bytes.readUInt16BE(at + 1), "member").key)) return true;
  }
  return false;
}

/** The table that `CallStack` reads. */
export function originsText(origins: readonly Origin[]): string {
  const lines = origins.map(({ function: name, file, line, caller }) => {
    const dot = name.lastIndexOf(".");
    const names = [name.slice(0, dot), name.slice(dot + 1), file].map((each) => each.replaceAll(/[\t\n]/g, " "));
    return [...names, line, caller].join("\t");
  });
  return lines.join("\n");
}

/** A rehearsal is `dikast demo --once` on the contest's folder, in a process of its own. */
import { type ChildProcessByStdio, spawn } from "node:child_process";
import process from "node:process";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { finished } from "node:stream/promises";
import { setTimeout } from "../../../system/clock/index.ts";
import type { RehearsalHooks, RehearsalEvent } from "../../../src/setup/index.ts";
import { entry } from "../../demo/child.ts";

const COMPLAINT_CHARACTERS_MAX = 2_000;
/** Enough time for the demo to shut down its network. */
const STOP_MS_MAX = 8_000;
const CONCURRENCY = 2;

type Line = Readonly<Record<string, unknown>>;

/** True if every verdict is as expected and all scoreboards match. @throws if the rehearsal cannot run */
export async function rehearse(
  folder: string,
  sandbox: string,
  { participants, signal, onProgress }: RehearsalHooks,
): Promise<boolean> {
  signal.throwIfAborted();
  const args = ["demo", "--once", "--json", "--no-open", "--nodes", `${participants}`, "--contest", folder];
  const more = ["--no-kill", "--concurrency", `${CONCURRENCY}`, ...(sandbox === "fake" ? ["--sandbox", "fake"] : [])];
  const child = spawn(process.execPath, [entry("main"), ...args, ...more], {
    stdio: ["ignore", "pipe", "pipe", "ipc"],
    windowsHide: true,
  }) as ChildProcessByStdio<null, Readable, Readable>;
  const kill = (): void => void child.kill("SIGKILL");
  let timer: NodeJS.Timeout | undefined;
  const stop = (): void => {
    // The command stops cleanly when its channel closes. On Windows, a signal would kill it at once.
    if (child.connected) child.disconnect();
    timer = setTimeout(kill, STOP_MS_MAX);
  };
  signal.addEventListener("abort", stop, { once: true });
  process.once("exit", kill);
  let complaint = "";
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    complaint = (complaint + text).slice(-COMPLAINT_CHARACTERS_MAX);
  });
  const { promise: ended, resolve, reject } = Promise.withResolvers<number | null>();
  child.once("error", reject);
  // Node emits no `close` for a child whose channel the parent has closed.
  child.once(
    "exit",
    (code) => void Promise.allSettled([finished(child.stdout), finished(child.stderr)]).then(() => resolve(code)),
  );
  let summary: Line | undefined;
  createInterface({ input: child.stdout }).on("line", (text) => {
    const line = text.startsWith("{") ? (JSON.parse(text) as Line) : {};
    if (line["type"] === "summary") summary = line;
    const update = eventOf(line);
    if (update !== undefined) onProgress(update);
  });
  try {
    const code = await ended;
    signal.throwIfAborted();
    if (summary === undefined) throw new Error(reasonIn(complaint) ?? `the rehearsal ended with exit code ${code}`);
    return code === 0;
  } finally {
    clearTimeout(timer);
    signal.removeEventListener("abort", stop);
    process.removeListener("exit", kill);
  }
}

function said(text: string): RehearsalEvent {
  return { type: "said", text };
}

function eventOf(line: Line): RehearsalEvent | undefined {
  switch (line["type"]) {
    case "contest":
      return said("starting the participants' nodes");
    case "ready":
      return said("all participants are registered, and leaders are elected");
    case "left-out":
      return said(`${stringField(line, "submission")} was skipped: ${stringField(line, "reason")}`);
    case "boards":
      return said(line["equal"] === true ? "all scoreboards match" : "the scoreboards differ");
    case "audit":
      return line["passed"] === true ? undefined : said("the audit of the rehearsal's archive failed");
    case "result": {
      const asExpected = line["asExpected"] === true;
      const what = `${stringField(line, "problem")}/${stringField(line, "submission")}: ${stringField(line, "verdict") || "no verdict"}`;
      const expected = Array.isArray(line["expected"]) ? line["expected"].join(" or ") : "";
      return { type: "judged", text: asExpected ? what : `${what}, expected ${expected}`, asExpected };
    }
    default:
      return undefined;
  }
}

function stringField(line: Line, key: string): string {
  const value = line[key];
  return typeof value === "string" ? value : "";
}

/** Extracts the error message that follows `dikast: `. */
function reasonIn(complaint: string): string | undefined {
  const lines = complaint.trim().split("\n");
  const text = lines.find((line) => line.startsWith("dikast: ")) ?? lines.at(-1);
  return text === undefined || text === "" ? undefined : text.replace(/^dikast: /, "");
}

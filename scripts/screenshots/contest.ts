/** Runs the demo contest for the screenshots. Its participants submit the reference solutions. */
import { type ChildProcess, spawn } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import process from "node:process";
import { createInterface } from "node:readline";
import { type ApiClient, connectApi } from "../../src/api/client/index.ts";
import { type Language, languageOfFile } from "../../protocol/model/index.ts";
import { orderOf } from "../../protocol/model/order-request.ts";

export const ROOT = path.resolve(import.meta.dirname, "../..");
const EXAMPLES = path.join(ROOT, "examples", "demo");
/** In the order of the scoreboard. */
const PROBLEMS = ["majority", "lanterns", "tides", "rope", "notes"];

/**
 * Each participant's attempts at A, B, …: `+` is a correct solution and `-` a wrong one. The screenshots show the first
 * participant's page.
 */
const ATTEMPTS: readonly (readonly string[])[] = [
  ["+", "-+", "+", "", "--"],
  ["+", "+", "-+", "+", ""],
  ["-+", "+", "", "+", "+"],
  ["+", "--", "+", "", ""],
  ["+", "+", "", "-+", "-"],
  ["--+", "", "+", "", ""],
  ["+", "-", "-", "", ""],
  ["-", "+", "", "", ""],
  ["+", "+", "+", "+", "-+"],
];

export interface Demo {
  readonly process: ChildProcess;
  /** Includes the access token. */
  readonly page: string;
  readonly sage: string;
  /** Directories of the participants; the first one's page is photographed. */
  readonly directories: readonly string[];
}

/** The demo runs until its process receives a signal. */
export async function startDemo(): Promise<Demo> {
  const flags = ["--json", "--no-open", "--nodes", String(ATTEMPTS.length), "--session-length", "600"];
  const child = spawn(process.execPath, ["bin/main.ts", "demo", ...flags], {
    cwd: ROOT,
    stdio: ["ignore", "pipe", "inherit"],
  });
  let page = "";
  for await (const line of createInterface({ input: child.stdout })) {
    const event = JSON.parse(line) as { readonly type: string; readonly address?: string; readonly command?: string };
    if (event.type === "page") page = event.address ?? "";
    const [, first] = /--data-dir '?([^' ]+)/.exec(event.command ?? "") ?? [];
    if (first === undefined) continue;
    // Drains the demo's further output.
    child.stdout.resume();
    const parent = path.dirname(first);
    const others = readdirSync(parent, { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && !["sage", path.basename(first)].includes(entry.name))
      .map(({ name }) => path.join(parent, name));
    return { process: child, page, sage: path.join(parent, "sage"), directories: [first, ...others] };
  }
  throw new Error("the demo ended before its contest began");
}

/** Submits one solution at a time, so that a loaded machine keeps up. */
export async function fillContest({ directories, sage }: Pick<Demo, "directories" | "sage">): Promise<void> {
  const nodes = await Promise.all(directories.map(async (directory) => await connectApi(directory)));
  const organizer = await connectApi(sage);
  for (const [place, problem] of PROBLEMS.entries()) {
    for (const [index, node] of nodes.entries()) {
      const attempts = ATTEMPTS[index]?.[place] ?? "";
      for (const [count, sign] of attempts.split("").entries()) await submit(node, problem, sign === "+", count);
    }
  }
  await talk(nodes[0] as ApiClient, organizer);
  for (const api of [...nodes, organizer]) api.close();
}

async function submit(api: ApiClient, problem: string, isRight: boolean, count: number): Promise<void> {
  const file = solutionOf(problem, isRight, count);
  const source = readFileSync(file).toString("base64");
  const language = languageOfFile(file) as Language;
  const { submission } = await api.call("submit", { problem, language, filename: path.basename(file), source });
  await api.request({ type: "watch", submission });
}

/** Uses Python solutions, because they need no compilation. */
export function solutionOf(problem: string, isRight: boolean, count = 0): string {
  const folder = path.join(EXAMPLES, problem, "submissions");
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".py") && file.startsWith("accepted") === isRight)
    .toSorted();
  return path.join(folder, files[count % files.length] ?? "");
}

async function talk(reader: ApiClient, organizer: ApiClient): Promise<void> {
  const { id } = await reader.call("ask", { problem: "tides", text: "May the ferry wait until the next day?" });
  const answer = { question: id, toAll: true, quote: true, text: "No. Print −1 then." } as const;
  await organizer.request(orderOf({ type: "answer", ...answer }));
  const text = "You can run the examples before you submit: Ctrl+Enter.";
  await organizer.request(orderOf({ type: "notice", problem: null, text }));
  await reader.call("ask", { problem: null, text: "Until when can we submit?" });
}

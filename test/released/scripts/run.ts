/** Runs a recorded script against some version of dikast, and describes the files that it leaves in `out/`. */
import { spawn, spawnSync } from "node:child_process";
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { atDeadline } from "../../support/deadline.ts";

export const SCRIPTS = globSync("*/*.sh", { cwd: import.meta.dirname }).sort();
export const recordOf = (script: string) => path.join(import.meta.dirname, script.replace(/\.sh$/, ".json"));

/** The terminal comes from util-linux's `script`. */
export const missingProgram = () =>
  process.platform !== "linux"
    ? "the scripts need Linux"
    : ["bash", "jq", "script"].flatMap((name) => (spawnSync(name, ["--version"]).error ? `needs ${name}` : []))[0];

const TIMEOUT_MS = Number(process.env.SCRIPT_SECONDS ?? 150) * 1000;
const QUESTION = /\[y\/N\]|Type a number|Passphrase|Recovery key:/;
const quoted = (text: string) => `'${text.replaceAll("'", "'\\''")}'`;

/** No one types at the terminal, so a question fails the script. */
export async function runScript(script: string, main: string, hasTerminal: boolean) {
  const folder = mkdtempSync(path.join(tmpdir(), "dikast-script-"));
  const [programs, work] = ["bin", "work"].map((name) => path.join(folder, name));
  for (const each of [programs, work]) mkdirSync(each);
  writeFileSync(path.join(programs, "dikast"), `#!/bin/sh\nexec ${quoted(process.execPath)} ${quoted(main)} "$@"\n`, {
    mode: 0o755,
  });
  const [common, own] = ["common.sh", script].map((name) => quoted(path.join(import.meta.dirname, name)));
  const text = `. ${common}; . ${own}`;
  const [program, ...args] = hasTerminal ? ["script", "-qec", text, "/dev/null"] : ["bash", "-c", text];
  const child = spawn(program, args, {
    cwd: work,
    detached: true,
    stdio: [hasTerminal ? "pipe" : "ignore", "pipe", "pipe"],
    env: environment(programs, work),
  });
  let output = "";
  let failure: string | undefined;
  const abort = (reason: string) => {
    if (failure === undefined) process.kill(-Number(child.pid), "SIGTERM");
    failure ??= reason;
  };
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding("utf8").on("data", (piece) => {
      output += piece;
      if (QUESTION.test(output)) abort("waits for an answer");
    });
  const cancel = atDeadline(TIMEOUT_MS, () => abort("did not end"));
  const code = await new Promise<number | null>((resolve) => child.on("close", resolve));
  cancel();
  try {
    if (failure === undefined && code === 0) return describeFiles(path.join(work, "out"));
    const logs = globSync("*.log", { cwd: work }).map(
      (name) => `${name}:\n${readFileSync(path.join(work, name), "utf8").slice(-1500)}`,
    );
    throw new Error([`${script} ${failure ?? `exited with ${code}`}`, output.slice(-3000), ...logs].join("\n"));
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

function environment(programs: string, work: string) {
  return {
    ...process.env,
    PATH: `${programs}:${process.env.PATH}`,
    SHELL: "/bin/bash",
    NO_COLOR: "1",
    NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE ?? path.join(tmpdir(), "dikast-script-cache"),
    DIKAST_DATA_DIR: path.join(work, "data"),
    DIKAST_LISTEN: "/ip4/127.0.0.1/tcp/0",
    DIKAST_SANDBOX: "fake",
    DIKAST_NEARBY: "off",
    DIKAST_WEB: "off",
    DIKAST_KEEP_AWAKE: "off",
    DIKAST_KEEP_WARM: "off",
    DIKAST_PRIORITY: "normal",
  };
}

/** For each file, the facts that a later version must keep. It may add others. */
function describeFiles(folder: string): Record<string, string[]> {
  const names = globSync("**/*", { cwd: folder }).filter((name) => statSync(path.join(folder, name)).isFile());
  return Object.fromEntries(
    names.sort().map((name) => [name, factsOf(name, readFileSync(path.join(folder, name), "utf8"))]),
  );
}

function factsOf(name: string, text: string): string[] {
  if (text === "") return [];
  if (name.endsWith(".json")) {
    const values = text.startsWith("{\n") ? [text] : text.trim().split("\n");
    return [...new Set(values.flatMap((value) => fieldsOf(JSON.parse(value), "")))].sort();
  }
  // A script may pick a column by its position.
  if (name.endsWith(".csv"))
    return text
      .split(/\r?\n/)[0]
      .split(",")
      .map((heading, index) => `column ${index + 1}: ${heading.replace("\uFEFF", "")}`);
  return /\.(?:txt|in|ans)$/.test(name) ? [`is ${JSON.stringify(text)}`] : ["is not empty"];
}

/** Every field with its type, such as `rows[].rank: number`. Only the `type` of a reply is recorded with its value. */
function fieldsOf(value: unknown, at: string): string[] {
  if (value === null) return [at];
  if (Array.isArray(value)) return [at, ...value.flatMap((each) => fieldsOf(each, `${at}[]`))];
  if (typeof value !== "object") return [`${at}: ${at === ".type" ? JSON.stringify(value) : typeof value}`, at];
  const inner = Object.entries(value).flatMap(([key, each]) =>
    fieldsOf(each, `${at}.${/^(?:[\da-f]{32,}|16Uiu\w+)$/.test(key) ? "ID" : key}`),
  );
  return at === "" ? inner : [at, ...inner];
}

/** Whole-process times of the commands that people wait for. */
import { writeFileSync } from "node:fs";
import path from "node:path";
import { startContest } from "./contest.ts";
import { dikast, emptyNodeMs, environmentOf, medians, row, type Setup, type Subject, timed } from "./setup.ts";

/** For measurements that take seconds. */
const SLOW_ROUNDS = 3;

let edits = 0;

/** Writes a program that differs from every earlier one, so that no compiled result is reused. Returns its name. */
function edited({ directory }: Setup, extension: "cpp" | "py"): string {
  edits += 1;
  const source =
    extension === "py"
      ? `print(sum(map(int, input().split())) + ${edits})\n`
      : `#include <bits/stdc++.h>\nusing namespace std;\nint main() {\n  vector<long long> v;\n  for (long long x; cin >> x;) v.push_back(x);\n  cout << accumulate(v.begin(), v.end(), ${edits}LL) << endl;\n}\n`;
  writeFileSync(path.join(directory, `sum.${extension}`), source);
  writeFileSync(path.join(directory, "in.txt"), "1 2\n");
  return `sum.${extension}`;
}

async function runMs(setup: Setup, subject: Subject, extension: "cpp" | "py"): Promise<number> {
  const { ms, stdout } = await dikast(setup, subject, ["run", edited(setup, extension), "--stdin", "in.txt"]);
  if (stdout !== `${3 + edits}\n`) throw new Error(`wrong output: ${stdout}`);
  return ms;
}

async function nativeMs(setup: Setup): Promise<number> {
  const command = ["sh", "-c", `g++ -O2 ${edited(setup, "cpp")} -o sum && ./sum < in.txt`];
  return (await timed(command, { cwd: setup.directory, env: environmentOf(setup, setup.here) })).ms;
}

export async function startRows(setup: Setup): Promise<void> {
  for (const subject of setup.subjects) {
    console.log(subject.label);
    await using contest = await startContest(setup, subject);
    const commands = [
      ["--version", 2, () => dikast(setup, subject, ["--version"])],
      ["--help", 3, () => dikast(setup, subject, ["--help"])],
      ["status", 3, () => contest.command("status")],
      ["board", 3, () => contest.command("board")],
      ["submit", 3, () => contest.command("submit", edited(setup, "py"), "--problem", "A")],
    ] as const;
    for (const [name, goal, run] of commands) {
      // The first call fills the caches.
      await run();
      const measures = [async () => (await run()).ms, () => emptyNodeMs(setup, subject)];
      const [ms = 0, emptyMs = 0] = await medians(setup.rounds, measures);
      row(`dikast ${name}`, ms, "ms", ["node -e 0", emptyMs], goal);
    }
  }
}

export async function runRows(setup: Setup): Promise<void> {
  const [gccMs = 0] = await medians(SLOW_ROUNDS, [() => nativeMs(setup)]);
  for (const subject of setup.subjects) {
    console.log(subject.label);
    const stop = () => dikast(setup, subject, ["evaluator", "stop"]);
    try {
      for (const extension of ["py", "py", "cpp", "cpp"] as const) await runMs(setup, subject, extension);
      const python = [() => runMs(setup, subject, "py"), () => emptyNodeMs(setup, subject)];
      const [pythonMs = 0, emptyMs = 0] = await medians(setup.rounds, python);
      const [warmMs = 0] = await medians(setup.rounds, [() => runMs(setup, subject, "cpp")]);
      const [coldMs = 0] = await medians(SLOW_ROUNDS, [() => stop().then(() => runMs(setup, subject, "cpp"))]);
      row("run sum.cpp, after an edit", warmMs, "ms", ["g++ -O2 and run", gccMs], 0.25);
      row("run sum.cpp, no evaluator yet", coldMs, "ms", ["g++ -O2 and run", gccMs], 1);
      row("run sum.py, after an edit", pythonMs, "ms", ["node -e 0", emptyMs], 4);
    } finally {
      await stop();
    }
  }
}

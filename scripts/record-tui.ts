/** `node scripts/record-tui.ts` plays a short contest in `dikast tui`, and saves it for the manual. It needs tmux. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { Round } from "../test/bin/tui/round.ts";
import { Tmux } from "../test/support/tmux.ts";
import { animatedTerminal } from "./screenshots/terminal-animation.ts";

const READ = "numbers = list(map(int, input().split()))\n";
const work = mkdtempSync(path.join(tmpdir(), "dikast-recording-"));
const round = new Round(work);
const tmux = await Tmux.open(work);
const screens: string[] = [];

async function record(pattern: RegExp): Promise<void> {
  await tmux.sees(pattern);
  await delay(1_000);
  screens.push(await tmux.run("capture-pane", "-p", "-e"));
}

const save = (text: string): void => writeFileSync(path.join(work, "spring-cup", "A", "main.py"), READ + text);

try {
  await round.host("duration: 2h\nlanguages: [python3]\n");
  await Promise.all(["Ada", "Team 2"].map((name) => round.join(name)));
  await tmux.enter(round.tuiCommand("Ada"));
  await record(/A Sum +locked/);
  await round.begin("Ada");
  await record(/Ada keeps a list/);
  save("print(numbers[0] + numbers[1])\n");
  await record(/1 of 2 tests passed/);
  save("print(numbers[0] + numbers[1] + numbers[2])\n");
  await record(/IndexError/);
  save("print(sum(numbers))\n");
  await record(/2 of 2 tests passed/);
  await tmux.press("s");
  await record(/y yes/);
  await tmux.press("y");
  await record(/rank 1 of 2[^]*solved[^]*memory/);
  await round.run("sage", "notice", "--problem", "B", "The number can be negative.");
  await tmux.press("4");
  await record(/1 new/);
  const file = path.join(import.meta.dirname, "..", "docs", "images", "tui.svg");
  writeFileSync(file, animatedTerminal(screens, { columns: 80, rows: 24 }));
  console.log(`saved ${screens.length} screens as ${file}`);
} finally {
  await tmux.close();
  await round.stop();
  rmSync(work, { recursive: true, force: true, maxRetries: 5 });
}

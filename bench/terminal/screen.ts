/** How soon the full-screen view shows a save's result, and what it costs while nothing happens. */
import { spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { Round } from "../../test/bin/tui/round.ts";
import { Tmux } from "../../test/support/tmux.ts";
import { descendantsOf, processorMs } from "../support/processes.ts";
import { median } from "../support/statistics.ts";

const ROUNDS = 10;
const IDLE_MS = 30_000;

/** Right and wrong programs alternate, so that each result differs from the one on the screen. */
const programOf = (n: number): string => `print(sum(map(int, input().split())) + ${n % 2}) # ${n}\n`;

export async function measureScreen(round: Round, work: string): Promise<void> {
  // In its last ten minutes the clock ticks every second, which is the worst case.
  await round.host("duration: 9m\nlanguages: [python3]\n", "--slots", "0");
  await round.join("Ada", [], { DIKAST_WARM_UP: "auto" });
  await round.begin("Ada");
  await round.run("Ada", "problems", "--download", path.join(work, "unwatched"));
  const tmux = await Tmux.open(work);
  // A control client is told of each change at once, whereas polling the screen would add its own delay.
  const client = spawn("tmux", ["-S", path.join(work, "tmux.sock"), "-C", "attach"], {
    stdio: ["pipe", "pipe", "ignore"],
  });
  let onOutput: ((text: string) => void) | undefined;
  client.stdout.on("data", (chunk: Buffer) => onOutput?.(chunk.toString()));
  try {
    await tmux.enter(round.tuiCommand("Ada"));
    await tmux.sees(/Ada keeps a list/);
    const [saves, commands]: [number[], number[]] = [[], []];
    for (let n = 1; n <= 2 * ROUNDS; n++) {
      const isTimed = n % 2 === 0;
      const shown = new Promise<void>(
        (resolve) => (onOutput = (text) => void (text.includes("tests passed") && resolve())),
      );
      let fromMs = performance.now();
      writeFileSync(path.join(work, "spring-cup", "A", "main.py"), programOf(n));
      await shown;
      if (isTimed) saves.push(performance.now() - fromMs);
      await delay(300);
      if (!isTimed) continue;
      const file = path.join(work, "unwatched", "A", "main.py");
      writeFileSync(file, programOf(-n));
      fromMs = performance.now();
      await round.run("Ada", "test", file);
      commands.push(performance.now() - fromMs);
    }
    const [save, command] = [median(saves), median(commands)];
    console.log(
      `a save: ${save.toFixed(0)} ms; dikast test: ${command.toFixed(0)} ms; ${(save / command).toFixed(2)}×`,
    );
    await tmux.press("1");
    await delay(10_000);
    const [pid = 0] = descendantsOf(Number(await tmux.run("display-message", "-p", "#{pane_pid}")));
    const usedMs = processorMs(pid);
    await delay(IDLE_MS);
    console.log(
      `idle, with a ticking clock: ${((100 * (processorMs(pid) - usedMs)) / IDLE_MS).toFixed(2)} % of a core`,
    );
  } finally {
    client.kill();
    await tmux.close();
  }
}

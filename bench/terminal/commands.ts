/** The short commands of two checkouts, each against its own node, in turns. */
import { writeFileSync } from "node:fs";
import path from "node:path";
import type { Round } from "../../test/bin/tui/round.ts";
import { median } from "../support/statistics.ts";

const ROUNDS = 15;
/** The first calls build the command's bundle and its code cache. */
const UNTIMED_ROUNDS = 3;

export async function measureCommands(rounds: readonly [here: Round, other: Round], work: string): Promise<void> {
  for (const round of rounds) {
    await round.host("duration: 2h\n", "--sandbox", "fake");
    await round.join("Ada", ["--sandbox", "fake"]);
    await round.begin("Ada");
  }
  const file = path.join(work, "a.py");
  for (const args of [["--help"], ["status"], ["submit", file, "--problem", "A"]]) {
    const times: [number[], number[]] = [[], []];
    for (let n = -UNTIMED_ROUNDS; n < ROUNDS; n++) {
      writeFileSync(file, `# @FAKE@ sum\n# ${n}\n`);
      for (const index of n % 2 === 0 ? ([0, 1] as const) : ([1, 0] as const)) {
        const fromMs = performance.now();
        await rounds[index].run("Ada", ...args);
        if (n >= 0) times[index].push(performance.now() - fromMs);
      }
    }
    const compared = (pick: (all: readonly number[]) => number): string => {
      const [here = 0, other = 0] = times.map(pick);
      return `${here.toFixed(0)} ms against ${other.toFixed(0)} ms, ${(here / other).toFixed(2)}×`;
    };
    console.log(`${args[0]}: median ${compared(median)}; least ${compared((all) => Math.min(...all))}`);
  }
}

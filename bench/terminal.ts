/**
 * What a contestant in a terminal waits for, and what the node costs their laptop. It needs Linux and tmux.
 *
 *     node bench/terminal.ts first-verdict           each language's first verdict against its second (target: 1.5×)
 *     node bench/terminal.ts memory                  a day before the start and ten minutes after the end (250 MiB)
 *     node bench/terminal.ts contestant-memory .     a Python contestant who cannot judge yet, in that checkout
 *     node bench/terminal.ts screen                  a save against `dikast test` (1×), and the idle screen (1 %)
 *     node bench/terminal.ts commands CHECKOUT       `--help`, `status` and `submit` against another checkout (1.05×)
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import process from "node:process";
import { Round } from "../test/bin/tui/round.ts";
import { measureCommands } from "./terminal/commands.ts";
import { measureContestantMemory, measureFirstVerdicts, measureMemory } from "./terminal/node.ts";
import { measureScreen } from "./terminal/screen.ts";

const [part = "", checkout = ""] = process.argv.slice(2);
const work = mkdtempSync(path.join(tmpdir(), "dikast-terminal-"));
const rounds: Round[] = [];

function newRound(main?: string): Round {
  const round = new Round(path.join(work, `${rounds.length}`), main);
  rounds.push(round);
  return round;
}

try {
  if (part === "first-verdict") await measureFirstVerdicts(newRound, work);
  else if (part === "memory") await measureMemory(newRound(), newRound());
  else if (part === "contestant-memory")
    console.log(await measureContestantMemory(newRound(path.resolve(checkout, "bin", "dikast.cjs"))));
  else if (part === "screen") await measureScreen(newRound(), work);
  else if (part === "commands" && checkout !== "")
    await measureCommands([newRound(), newRound(path.resolve(checkout, "bin", "dikast.cjs"))], work);
  else throw new Error("name a part: first-verdict, memory, contestant-memory CHECKOUT, screen, or commands CHECKOUT");
} finally {
  for (const round of rounds) await round.stop();
  rmSync(work, { recursive: true, force: true, maxRetries: 5 });
}

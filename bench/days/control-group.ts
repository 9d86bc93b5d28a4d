/**
 * A second contest with the same traffic and trouble, which reaches its tenth minute when the measured one ends. Other
 * programs of the machine change what a message costs by half and more; they do so for both contests alike.
 */
import { spawn } from "node:child_process";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";

const BENCH = fileURLToPath(new URL("../days.ts", import.meta.url));

/** Microseconds of processor time for a message, in each of its minutes. */
export async function costsOfControl(minutes: number, speed: number, hasTrouble: boolean): Promise<readonly number[]> {
  const args = [BENCH, "--control", "--json", "--minutes", String(minutes), "--speed", String(speed)];
  if (hasTrouble) args.push("--trouble");
  const { stdout } = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"] });
  const { samples } = JSON.parse(await text(stdout)) as { readonly samples: readonly { microsPerMessage: number }[] };
  return samples.map(({ microsPerMessage }) => microsPerMessage);
}

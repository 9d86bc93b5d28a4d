/**
 * Writes one file again and again until it is killed: `node writer.ts FILE`. Each content is one character many times.
 */
import { writeAtomic } from "../../../system/files/index.ts";

const [, , file = ""] = process.argv;
for (let round = 0; ; round += 1) {
  await writeAtomic(file, String.fromCharCode(97 + (round % 26)).repeat(300_000));
  if (round === 0) process.stdout.write("ready\n");
}

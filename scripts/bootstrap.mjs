/** `node scripts/bootstrap.mjs ENTRY [ARG …]` installs whatever a fresh clone lacks, and then runs a script. */
import { bootstrap } from "../bin/launch/checkout/bootstrap.mjs";
import { say } from "../bin/launch/runtime.cjs";

const [entry, ...args] = process.argv.slice(2);
if (entry === undefined) {
  say("usage: node scripts/bootstrap.mjs ENTRY [ARG …]");
  process.exit(2);
}
await bootstrap(entry, args);

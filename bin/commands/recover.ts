/** `dikast recovery-key` and `dikast recover`: take a contest over when all of the organizer's machines are lost. */
import { createReadStream } from "node:fs";
import path from "node:path";
import process from "node:process";
import { buffer } from "node:stream/consumers";
import type { Command } from "commander";
import { setTimeout, timeoutSignal } from "../../system/clock/index.ts";
import { isFile, isFolder } from "../../system/files/index.ts";
import { RECOVERY_TEXT_MAX } from "../../protocol/model/recovery-key.ts";
import { decodeText } from "../../protocol/model/text.ts";
import { secondText } from "../../protocol/model/time.ts";
import { backupKeyOf } from "../../src/host/backup/secrets.ts";
import type { Recoverable } from "../../src/host/takeover/from-escrow.ts";
import type { Settings } from "../../src/node/config/index.ts";
import { withApi, withReading } from "../support/api.ts";
import { shortAddress } from "../../protocol/model/short-address.ts";
import {
  type DaemonOptions,
  rootDirectory,
  settingsOf,
  type SharedOptions,
  withDaemonOptions,
  withSharedOptions,
} from "../support/options.ts";
import { CommandError, EXIT_USAGE, print, printable, printJson, printNote, styled } from "../support/output.ts";
import { readSecret } from "../support/secret.ts";
import { confirm } from "../support/confirm.ts";
import { offerReset } from "./roster/reset-all.ts";
import { hinted } from "../support/command-scope.ts";

/** Long enough to reach a contestant by phone. */
const WAIT_MS = 15 * 60_000;
const ADVICE_AFTER_MS = 5_000;

interface KeyOptions extends SharedOptions {
  readonly replace?: true;
  readonly yes?: true;
}

interface RecoverOptions extends DaemonOptions {
  readonly from?: string;
  readonly dryRun?: true;
}

export function registerRecoveryKey(program: Command): void {
  withSharedOptions(program.command("recovery-key"))
    .description("print the key with which an empty machine can take the contest over (organizers)")
    .option("--replace", "make a new key, which locks out the old one and all of your other machines")
    .option("-y, --yes", "replace it without asking")
    .addHelpText("after", "\nExample:\n  dikast recovery-key | lpr\n")
    .action(async (options: KeyOptions) => {
      const reply =
        options.replace === true
          ? await replaceKey(options)
          : await withReading(options, async (api) => await api.call("recovery-key", {}));
      const backupKey = await backupKeyOf(rootDirectory(options));
      if (options.json === true) printJson({ ...reply, backupKey });
      else printKey(reply, backupKey);
      // The new key is shown first, so that a question cannot keep it from the organizer.
      const mayAsk = options.yes !== true && options.json !== true;
      if (options.replace === true) await withApi(options, async (api) => await offerReset(api, mayAsk));
    });
}

function printKey(
  reply: { readonly key: string; readonly name: string; readonly isEarlier?: true },
  backupKey: string,
): void {
  const [source, meaning] =
    reply.isEarlier === true
      ? ["FOLDER", "is a copy of a contestant's data directory, because this contest is read-only."]
      : ["ADDRESS", `is that of any node in the contest; ${hinted("`dikast status --verbose`")} shows it there.`];
  print(`Recovery key for ${printable(reply.name)}

  ${styled("bold", reply.key)}

Keep this page away from the laptop, and keep it secret: it opens every test,
login and hidden result. If the laptop is lost, run this on another machine:

  dikast recover --from ${source}

${source} ${meaning}
Browsers are not nodes, so a class with one laptop needs a backup instead.
On another machine, all of this laptop's backups open with its backup key:

  ${styled("bold", backupKey)}`);
}

async function replaceKey(options: KeyOptions): Promise<{ type: string; key: string; name: string }> {
  const question =
    "The old key, your standbys, your trusted judges and your earlier backups will stop working for this contest. Replace the key?";
  if (options.yes !== true && options.json !== true && (await confirm(question)) === false)
    throw new CommandError("DIKAST_RECOVERY_KEY", "nothing was changed");
  const [reply, { records }] = await withApi(
    options,
    async (api) => [await api.call("replace-recovery-key", {}), await api.call("time-records", {})] as const,
  );
  printNote("the old key and earlier backups can no longer take this contest over; make a new backup\n");
  printNote("your judges are no longer trusted; give them a new invite or secret file, or use: dikast judges add\n");
  if (reply.removed.length === 0) return reply;
  printNote(
    `removed: ${printable(reply.removed.join(", "))}; add those that you still have with: dikast standby invite\n`,
  );
  printNote("their receipts count until you reject them; `dikast decide` lists those that change a score\n");
  const resting = records?.outages.flatMap(({ lockedOut, submissions }) => (lockedOut ? submissions.items : [])) ?? [];
  for (const { displayName, problem, at } of resting)
    printNote(`  ${printable(displayName)}, ${printable(problem)}, at ${secondText(at)}\n`);
  return reply;
}

export function registerRecover(program: Command): void {
  withDaemonOptions(program.command("recover"))
    .description("take a contest over with its recovery key, and run it until stopped")
    .argument("[key]", "the recovery key, or a file that contains it (default: ask for it)")
    .option("--from <address>", "a node of the contest, such as 192.0.2.7:9000; separate several with commas")
    .option("--dry-run", "only check that the key works; nothing changes")
    .addHelpText(
      "after",
      `
This machine gets the tests, logins and results from any node that is still running, and replaces the lost machine. If that
machine returns, it contributes what it has and steps down.

Without --from, this machine waits for a node to connect. Nodes do so automatically if it has the lost machine's address
and port, and otherwise with \`dikast peers --connect\`.

A contest that dikast 0.6.0 or earlier created has no running nodes. Give --from a copy of a contestant's data directory.

Examples:
  dikast recover --from 192.0.2.7:40123
  dikast recover key.txt --port 9000
`,
    )
    .action(recover);
}

async function recover(given: string | undefined, options: RecoverOptions): Promise<void> {
  const settings = await settingsOf(options);
  const found = await ((await isFolder(options.from ?? "")) ? findInCopy : findAtNodes)(given, options, settings);
  await takeOver(found, options, settings);
}

async function findInCopy(
  given: string | undefined,
  options: RecoverOptions,
  settings: Settings,
): Promise<Recoverable> {
  const { findRecoverableIn } = await import("../../src/host/takeover/from-copy.ts");
  const request = {
    key: await keyText(given),
    folder: path.resolve(options.from ?? ""),
    isDryRun: options.dryRun === true,
  };
  return await findRecoverableIn(request, settings);
}

async function findAtNodes(
  given: string | undefined,
  options: RecoverOptions,
  settings: Settings,
): Promise<Recoverable> {
  const { nodeAddresses } = await import("../../src/api/service/index.ts");
  const from = options.from === undefined ? [] : nodeAddresses(options.from);
  const key = await keyText(given);
  const { findRecoverable } = await import("../../src/host/takeover/from-escrow.ts");
  const { isPublic } = await import("../../src/node/network/index.ts");
  let advice: NodeJS.Timeout | undefined;
  const onListening = ([address = ""]: readonly string[]): void => {
    const text = `waiting for a node of the contest; ask a contestant to run:\n  dikast peers --connect ${shortAddress(address)}\n`;
    const router = settings.internet === "on" ? "the router opened no port, so" : "add --internet, or";
    const hint = isPublic(address)
      ? ""
      : `That address works only on this network. For contestants elsewhere, ${router}\nforward port 9000 to this machine and use --port 9000 --announce PUBLIC_IP:9000.\n`;
    advice = setTimeout(() => printNote(text + hint), from.length === 0 ? 0 : ADVICE_AFTER_MS);
  };
  const request = { key, from, onListening, isDryRun: options.dryRun === true, signal: timeoutSignal(WAIT_MS) };
  return await findRecoverable(request, settings).finally(() => clearTimeout(advice));
}

async function takeOver(found: Recoverable, options: RecoverOptions, settings: Settings): Promise<void> {
  const { contest, name, isSageAlive } = found;
  if (options.dryRun === true) {
    if (options.json === true) return printJson({ type: "recoverable", contest, name, isSageAlive });
    const sage = isSageAlive ? "is running" : "does not answer";
    return print(`this key can recover ${printable(name)}; the organizer's machine ${sage}, and nothing was changed`);
  }
  // This can be undone, so it needs no question.
  if (isSageAlive)
    printNote(
      "the organizer's machine is still running; to give the contest back, run there: dikast sage transfer --reclaim\n",
    );
  await found.takeOver();
  const isEarlier = await isFolder(options.from ?? "");
  printNote(`this machine has taken the contest over${isEarlier ? "" : ", and is catching up"}\n`);
  const { hostContest } = await import("./hosting/index.ts");
  await hostContest({ name: "sage", options: { ...options, contest }, settings });
}

async function keyText(given: string | undefined): Promise<string> {
  if (given === undefined && process.stdin.isTTY) return await readSecret("Recovery key");
  if (given !== undefined && !(await isFile(given))) return given;
  const limit = { end: 4 * RECOVERY_TEXT_MAX };
  const source =
    given === undefined ? createReadStream("", { ...limit, fd: 0, autoClose: false }) : createReadStream(given, limit);
  const read = decodeText(await buffer(source));
  if (read.type === "refused")
    throw new CommandError("DIKAST_RECOVERY_KEY", `${given ?? "the input"} ${read.reason}`, EXIT_USAGE);
  return read.text;
}

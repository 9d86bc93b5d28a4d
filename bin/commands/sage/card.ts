/** `dikast sage card`: prints what another organizer needs to list this sage. */
import { mkdir } from "node:fs/promises";
import type { Command } from "commander";
import { keyOf } from "../../../src/host/key.ts";
import { fastSigner, loadKey } from "../../../src/node/identity/index.ts";
import { cardYaml, sageCard } from "../../../src/node/organizer/index.ts";
import { lockDirectory } from "../../../src/node/store/index.ts";
import { type DaemonOptions, settingsOf, withDirectoryOptions } from "../../support/options.ts";
import { print, printJson } from "../../support/output.ts";

export function registerCard(sage: Command): void {
  withDirectoryOptions(sage.command("card"))
    .description("print the contest.yaml entry that lists this machine as an additional sage")
    .option(
      "--listen <multiaddrs>",
      "comma-separated addresses that this sage will listen on (default: /ip4/0.0.0.0/tcp/0)",
    )
    .option(
      "--announce <multiaddrs>",
      "public addresses to advertise, if this machine is behind a NAT with a forwarded port",
    )
    .addHelpText(
      "after",
      `
The card contains the sage's id, its address, and its commitment for the random draws. The contest's organizer adds it
under "sages:" in contest.yaml. Once the contest is being hosted, this sage joins with the invite.

Example:
  dikast sage card --data-dir sage2 --listen /ip4/0.0.0.0/tcp/9001
  dikast sage --join dikast://… --data-dir sage2
`,
    )
    .action(async (options: DaemonOptions) => {
      const settings = await settingsOf(options);
      const directory = settings.dataDirectory;
      await mkdir(directory, { recursive: true, mode: 0o700 });
      const existing = await loadKey(directory);
      const key = existing ?? (await newKey(directory));
      const { id } = fastSigner(key);
      const card = await sageCard({
        dataDirectory: directory,
        id,
        listen: settings.listen,
        announce: settings.announce,
      });
      if (options.json === true)
        printJson({ type: "sage-card", id, addresses: card.addresses, beacon: card.beacon, yaml: cardYaml(card) });
      else print(`sages:\n${cardYaml(card)}`);
    });
}

async function newKey(directory: string): Promise<Uint8Array> {
  const lock = await lockDirectory(directory);
  try {
    return await keyOf(directory);
  } finally {
    await lock.release();
  }
}

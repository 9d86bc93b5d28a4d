/** `dikast invite`: shows how others can join. */
import { writeFile } from "node:fs/promises";
import process from "node:process";
import type { Command } from "commander";
import { ask } from "../support/api.ts";
import { positiveDuration } from "../support/durations.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { CommandError, print, printJson } from "../support/output.ts";
import { qrCode } from "../support/qr-code.ts";

interface InviteOptions extends SharedOptions {
  readonly qr?: true;
  readonly out?: string;
  /** Milliseconds. */
  readonly valid?: number;
}

export function registerInvite(program: Command): void {
  withSharedOptions(program.command("invite"))
    .description("show this contest's invite as text or as a QR code, or write it to a file")
    .option("--qr", "show it as a QR code")
    .option("-o, --out <file>", "write it to a file for `dikast join FILE`")
    .option(
      "--valid <duration>",
      "an invite that expires, such as 2h or 30m (with `registration: token`)",
      positiveDuration,
    )
    .addHelpText(
      "after",
      "\nExamples:\n  dikast invite --qr\n  dikast invite --out spring.invite\n  dikast invite --valid 2h\n",
    )
    .action(async (options: InviteOptions) => {
      const untilMs = options.valid === undefined ? null : Date.now() + options.valid;
      const { invite, expires } = await ask(options, { type: "invite", untilMs });
      if (invite === null) {
        throw new CommandError("DIKAST_NO_SAGE", "this node is not a sage; ask the organizer for the invite");
      }
      if (untilMs !== null && !expires) {
        throw new CommandError(
          "DIKAST_NO_TOKEN",
          "the invite of a contest without a token cannot expire: set `registration: token` or `registration_closes` in contest.yaml",
        );
      }
      if (options.out !== undefined) {
        // It may hold a secret token.
        await writeFile(options.out, `${invite}\n`, { mode: 0o600, flag: "wx" }).catch(
          (error: NodeJS.ErrnoException) => {
            if (error.code !== "EEXIST") throw error;
            throw new CommandError(
              "DIKAST_FILE_EXISTS",
              `"${options.out}" already exists; choose another file, or remove it`,
            );
          },
        );
      }
      if (options.json === true) printJson({ type: "invite", invite });
      else if (options.qr === true) showCode(invite);
      else if (options.out === undefined) print(invite);
    });
}

function showCode(invite: string): void {
  const { lines, width } = qrCode(invite, process.stdout.isTTY && process.env["NO_COLOR"] === undefined);
  const columns = process.stdout.isTTY ? process.stdout.columns : width;
  if (columns < width) {
    throw new CommandError(
      "DIKAST_TERMINAL_NARROW",
      `the code needs ${width} columns, the terminal has ${columns}: make it wider, or the font smaller`,
    );
  }
  for (const line of lines) print(line);
  print(invite);
}

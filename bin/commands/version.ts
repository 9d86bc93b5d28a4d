/** `dikast version`: the same as `--version`, and with `--json` the protocol's version too. */
import type { Command } from "commander";
import { version } from "../../src/host/version.ts";
import { PROTOCOL } from "../../protocol/model/protocol-versions.ts";
import { print, printJson } from "../support/output.ts";

export function registerVersion(program: Command): void {
  program
    .command("version")
    .description("print the version")
    .option("--json", "print JSON Lines")
    .action((options: { readonly json?: true }) => {
      if (options.json === true) printJson({ type: "version", version: version(), protocol: PROTOCOL });
      else print(version());
    });
}

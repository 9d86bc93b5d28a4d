/** `dikast limit`: changes what a running node may use. */
import type { Command } from "commander";
import { SETTINGS, SettingsError, dashed } from "../../src/node/config/index.ts";
import { withApi } from "../support/api.ts";
import { type SharedOptions, withSharedOptions } from "../support/options.ts";
import { print, printJson, printNote, table } from "../support/output.ts";
import { resourceRows } from "../support/resources.ts";

type Limit = "slots" | "cacheMib" | "relayLimit";
type Options = SharedOptions & { readonly [Name in Limit]?: string };

export function registerLimit(program: Command): void {
  withSharedOptions(program.command("limit"))
    .description("show what your node uses, and change its limits until it stops")
    .option("--slots <n>", "processor and memory: how many submissions to judge at a time; 0 turns judging off")
    .option("--cache-mib <mib>", "disk: the space for unpacked problems")
    .option("--relay-limit <mbit>", "network: the most to relay for others in Mbit/s, or none; 0 turns relaying off")
    .addHelpText("after", "\nExample:\n  dikast limit --slots 1 --relay-limit 2\n")
    .action(async (options: Options) => {
      const slots = numberIn(options, "slots");
      const cacheMib = numberIn(options, "cacheMib");
      const relayLimit = numberIn(options, "relayLimit");
      const wanted = {
        ...(slots !== undefined && { slots }),
        ...(cacheMib !== undefined && { cacheMib }),
        ...(relayLimit !== undefined && { relayLimit: Number.isFinite(relayLimit) ? relayLimit : null }),
      };
      const reply = await withApi(options, async (api) => {
        if (Object.keys(wanted).length > 0) await api.call("limit-resources", wanted);
        return await api.call("resources", {});
      });
      if (options.json === true) return printJson(reply);
      print(table(resourceRows(reply.use, reply.limits)));
      if (slots === 0) printNote("This node no longer judges. If no other machine does, submissions wait.\n");
    });
}

/** @throws SettingsError */
function numberIn(options: Options, name: Limit): number | undefined {
  const text = options[name];
  if (text === undefined) return undefined;
  const value = SETTINGS[name].read(text);
  if (typeof value === "number" && text !== "auto") return value;
  const expected = value === undefined ? SETTINGS[name].expected : "a number while the node runs";
  throw new SettingsError(`--${dashed(name)} is ${JSON.stringify(text)}; expected ${expected}`);
}

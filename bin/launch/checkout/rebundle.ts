/**
 * Runs a command in a checkout whose bundle is missing or out of date. Only this one command is bundled, and only when
 * it is used, which costs about as much as running it from the sources.
 */
import path from "node:path";
import { logRoutine } from "../../../system/errors/index.ts";
import { bundleFor, runBundle } from "../bundles.cjs";
import { cachedBundle } from "./make-bundle.ts";

const root = path.resolve(import.meta.dirname, "..", "..", "..");
const name = bundleFor(process.argv.slice(2)) ?? "help";

// If bundling fails, the sources either work or report the error better.
const directory = await cachedBundle(root, name).catch(logRoutine("bundle the command"));
if (!runBundle(root, directory, name)) await import("../../main.ts");

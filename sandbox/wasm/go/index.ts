/** Go in the embedded sandbox. The compiler and the standard library come in the Go pack (languages.md). */
import type { PackLanguage } from "../runner/pack-language.ts";
import { CHECK_COST, DEFAULT_COST_TABLE } from "./costs.ts";
import { GoEngine } from "./engine.ts";
import { SAMPLE } from "./sample.ts";
import { GoToolchain } from "./toolchain.ts";
import { createSha256 } from "../host/index.ts";

/** Goes up whenever the same pack would compile, link or run a program differently. */
const HOST_VERSION = 1;

export const GO: PackLanguage = {
  parts: {
    "go.version": String(HOST_VERSION),
    "go.costs": createSha256()
      .update(JSON.stringify([DEFAULT_COST_TABLE, CHECK_COST]))
      .digest("hex"),
  },
  sample: SAMPLE,
  createToolchain: (pack, options) => new GoToolchain(pack, options),
  createEngine: (pack) => new GoEngine(pack),
};

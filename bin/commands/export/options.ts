/** The options of `dikast export`, and the formats in which it writes the standings. */
import path from "node:path";
import {
  icpcResultsCsv,
  icpcResultsTsv,
  standingsCsv,
  standingsHtml,
  standingsJson,
  standingsTsv,
} from "../../../protocol/contest/export/index.ts";
import type { ApiVersion } from "../../../src/clics/index.ts";
import type { SharedOptions } from "../../support/options.ts";
import { usageError } from "../../support/output.ts";

export const FORMATS = {
  tsv: standingsTsv,
  csv: standingsCsv,
  json: standingsJson,
  html: standingsHtml,
  icpc: icpcResultsTsv,
  "icpc-csv": icpcResultsCsv,
} as const;
type Format = keyof typeof FORMATS;
export const FORMAT_NAMES = Object.keys(FORMATS) as Format[];

export interface ExportOptions extends SharedOptions {
  readonly format?: Format;
  readonly out?: string;
  /** Includes the results that the freeze hides. */
  readonly full?: true;
  readonly division?: string;
  /** Asks for the unfrozen standings after the end, if the organizer's machine is lost. */
  readonly unofficial?: true;
  /** This and the next three are paths to write to. */
  readonly archive?: string;
  readonly submissions?: string;
  readonly feed?: string;
  readonly contestPackage?: string;
  /** The version of the ICPC's Contest API, for the feed and the contest package. */
  readonly apiVersion: ApiVersion;
  /** Whether the archive includes the submissions' sources. */
  readonly sources: boolean;
  /** Whether it includes the problems' statements and tests. */
  readonly bundles: boolean;
  /** Whether it includes the language packs, which hold compilers. */
  readonly packs: boolean;
  /** The contest folder whose reference solutions and editorials are added to the archive. */
  readonly solutions?: string;
}

/** `--format` decides, and otherwise the extension of `--out`. */
export function formatOf({ format, out }: ExportOptions): Format {
  if (format !== undefined) return format;
  if (out === undefined) return "tsv";
  const extension = path.extname(out).slice(1).toLowerCase();
  const matchingFormat = FORMAT_NAMES.find((name) => name === extension || (name === "html" && extension === "htm"));
  if (matchingFormat !== undefined) return matchingFormat;
  throw usageError(
    `the extension of "${out}" is not a known format; choose one with --format: ${FORMAT_NAMES.join(", ")}`,
  );
}

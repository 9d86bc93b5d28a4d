/** Reads a scenario and the files that it names, and stores copies with its results. */
import { createHash } from "node:crypto";
import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { decodeText } from "../../../src/model/text.ts";
import type { Extension, OwnMeasure, OwnRole, Surroundings } from "../run/index.ts";
import { NO_EXTENSION } from "../run/index.ts";
import { KEY_OF, KEYS, MEASURE_OF, type OwnNames, type Problem, readStudy, type Study } from "../scenario/index.ts";
import { medianRoundTripMs, readAvailability, readMatrix } from "../worlds/index.ts";

/** A file beside the scenario is missing or wrong. */
export class InputError extends Error {
  override readonly name = "InputError";
}

export interface Inputs {
  readonly study: Study;
  /** The scenario as written. */
  readonly text: string;
  readonly extension: Extension;
  /** By the name that the scenario gives it: the text of each data file. */
  readonly files: ReadonlyMap<string, string>;
  readonly folder: string;
}

const NAME = "scenario.yaml";

/** @throws InputError */
export async function loadInputs(file: string): Promise<Inputs | { readonly problems: readonly Problem[] }> {
  const text = readText(file);
  const first = readStudy(text);
  if ("problems" in first) return first;
  const folder = path.dirname(file);
  const named = first.study.extension;
  const extension = named === null ? NO_EXTENSION : await loadExtension(placeOf(folder, named));
  // Parses again, now that the custom roles and measures are known.
  const reading = readStudy(text, ownNames(extension));
  if ("problems" in reading) return reading;
  const files = new Map<string, string>();
  for (const name of filesNamed(reading.study)) {
    const content = readText(placeOf(folder, name));
    files.set(name, content);
    checked(name, content, reading.study);
  }
  return { study: reading.study, text, extension, files, folder };
}

function isBeside(name: string): boolean {
  return !path.isAbsolute(name) && !path.normalize(name).startsWith("..");
}

/** The path of a scenario's file. With stored results, the file is in their folder, wherever it came from. */
function placeOf(folder: string, name: string): string {
  const place = path.resolve(folder, name);
  const kept = path.join(folder, path.basename(name));
  return !existsSync(place) && existsSync(kept) ? kept : place;
}

function ownNames({ roles, measures }: Extension): OwnNames {
  return { roles: Object.keys(roles), measures: Object.keys(measures) };
}

function readText(file: string): string {
  const decoded = decodeText(readBytes(file));
  if (decoded.type === "text") return decoded.text;
  throw new InputError(`${file}${decoded.line === undefined ? "" : `:${decoded.line}`} ${decoded.reason}`);
}

function readBytes(file: string): Uint8Array {
  try {
    return readFileSync(file);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const reason = code === "ENOENT" ? "the file does not exist" : code === "EISDIR" ? "it is a folder" : String(error);
    throw new InputError(`${file} cannot be read: ${reason}`);
  }
}

/** Whatever the study gives as a file, at any of its points. */
function filesNamed({ fixed, axes }: Study): readonly string[] {
  const settings = [fixed, ...axes.flatMap((axis) => axis.settings)];
  const names = settings.flatMap((each) => KEYS.filter((key) => key.kind === "file").map((key) => each[key.name]));
  return [...new Set(names.filter((name) => typeof name === "string" && name !== "none"))] as string[];
}

function checked(name: string, content: string, { fixed, axes }: Study): void {
  const isMatrix = [fixed, ...axes.flatMap((axis) => axis.settings)].some((each) => each["matrix"] === name);
  try {
    if (isMatrix) readMatrix(content);
    else readAvailability(content);
  } catch (error) {
    if (error instanceof RangeError) throw new InputError(`${name}: ${error.message}`);
    throw error;
  }
}

async function loadExtension(file: string): Promise<Extension> {
  readText(file);
  let loaded: { readonly roles?: unknown; readonly measures?: unknown };
  try {
    loaded = (await import(pathToFileURL(file).href)) as typeof loaded;
  } catch (error) {
    throw new InputError(`${file} cannot be loaded: ${error instanceof Error ? error.message : String(error)}`);
  }
  const { roles = {}, measures = {} } = loaded as {
    roles?: Record<string, OwnRole>;
    measures?: Record<string, OwnMeasure>;
  };
  for (const [name, role] of Object.entries(roles)) {
    if (KEY_OF.has(name)) throw new InputError(`${file}: a role or key "${name}" is there already`);
    if (typeof role !== "function") throw new InputError(`${file}: the role "${name}" is no function`);
  }
  for (const [name, measure] of Object.entries(measures)) {
    if (MEASURE_OF.has(name)) throw new InputError(`${file}: a measure "${name}" is there already`);
    if (typeof measure?.watch !== "function") throw new InputError(`${file}: the measure "${name}" has no watch()`);
  }
  return { roles, measures };
}

/** Copies all inputs next to the results, so that they can be reproduced anywhere. */
export function keepInputs({ study, text, files, folder }: Inputs, into: string): void {
  mkdirSync(into, { recursive: true });
  writeFileSync(path.join(into, NAME), text);
  const named = [...files.keys(), ...(study.extension === null ? [] : [study.extension])];
  for (const name of named) {
    const from = placeOf(folder, name);
    const copy = isBeside(name) ? path.join(into, name) : path.join(into, path.basename(name));
    if (path.resolve(from) === path.resolve(copy)) continue;
    mkdirSync(path.dirname(copy), { recursive: true });
    copyFileSync(from, copy);
  }
}

export function keptScenario(folder: string): string {
  return path.join(folder, NAME);
}

/** Two studies with the same identity may share results, even if their seeds, measures and plots differ. */
export function identityOf({ study, extension, files, folder }: Inputs): string {
  const hash = createHash("sha256").update(JSON.stringify([study.fixed, study.axes]));
  for (const [name, content] of files) hash.update(`\n${name}\n`).update(content);
  if (study.extension !== null && extension !== NO_EXTENSION) hash.update(readText(placeOf(folder, study.extension)));
  return hash.digest("hex").slice(0, 16);
}

/** The data that a point needs from the files. Parsed matrices are cached. */
export function surroundingsOf({ extension, files }: Inputs): (point: Study["fixed"]) => Surroundings {
  const read = new Map<string, unknown>();
  const get = <T>(name: unknown, parse: (text: string) => T, unit = ""): T | undefined => {
    if (typeof name !== "string" || name === "none") return undefined;
    const key = `${unit}/${name}`;
    if (!read.has(key)) read.set(key, parse(files.get(name) ?? ""));
    return read.get(key) as T;
  };
  return (point) => ({
    extension,
    matrix: get(point["matrix"], (text) => readMatrix(text, String(point["unit"])), String(point["unit"])),
    availability: get(point["availability"], readAvailability),
  });
}

/** Between real places a round trip takes from a millisecond to a few seconds. Anything else suggests a wrong unit. */
const PLAUSIBLE_MS = [1, 3000] as const;

/** The median round trip of each latency matrix, in each unit that the scenario gives. */
export function roundTripsOf({ study, files }: Inputs): readonly {
  readonly file: string;
  readonly unit: string;
  readonly medianMs: number;
  readonly isPlausible: boolean;
}[] {
  const settings = [study.fixed, ...study.axes.flatMap((axis) => axis.settings)];
  const valuesOf = (key: string): string[] => [...new Set(settings.flatMap((each) => each[key] ?? []).map(String))];
  const units = valuesOf("unit").length === 0 ? ["us"] : valuesOf("unit");
  return valuesOf("matrix").flatMap((file) => {
    const text = files.get(file);
    return (text === undefined ? [] : units).map((unit) => {
      const medianMs = medianRoundTripMs(readMatrix(text ?? "", unit));
      return { file, unit, medianMs, isPlausible: medianMs >= PLAUSIBLE_MS[0] && medianMs <= PLAUSIBLE_MS[1] };
    });
  });
}

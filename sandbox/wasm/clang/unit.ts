/** Compiles a program's translation units, trying wordings and dialects until one of them compiles. */
import { isLibraryFile } from "../../judging/libraries.ts";
import type { SourceFile } from "../../sandbox.ts";
import {
  clashingMacros,
  clashingNames,
  errorCount,
  maybeClash,
  maybeOlder,
  neededMoreSteps,
  withOwnPlaces,
} from "./compile-log.ts";
import { difference } from "./differences.ts";
import { FITTED_FORMATS, FITTED_FORMATS_C } from "./fitted-formats.ts";
import { fileAt } from "./trees.ts";
import {
  compileC,
  compileCpp,
  CPP_STANDARD,
  CPP_STANDARDS_OLDER,
  type CppMode,
  EVALUATION_STEPS_MANY,
  EVALUATION_STEPS_MORE,
} from "./flags.ts";
import { hasUnsignedAbs, POINTER_READER, readsPointers, UNSIGNED_ABS, withoutGnuDialect } from "./gnu-dialect.ts";
import { compileFromSnapshot } from "./snapshot.ts";
import { hasFormatMismatch, saysLong, widerC, withOwnPairs, wordings } from "./lp64.ts";
import { NEWER_NAMES } from "./newer-names.ts";
import { BUILD, inputPath, KIT, objectPath, type Session } from "./session.ts";
import { latin1, type Needs } from "./sources.ts";
import { FILL, withAssignedArrays } from "./variable-arrays.ts";

const OLDEST = CPP_STANDARDS_OLDER[1];

export interface UnitOutcome {
  readonly ok: boolean;
  readonly bytes: Uint8Array;
}

export interface ProgramSources {
  /** Headers and library files included. */
  readonly sources: readonly SourceFile[];
  readonly units: readonly SourceFile[];
  readonly needs: Needs;
}

/** Warnings that mean that a call with a wider `size_t` may not match its function. */
const WRONG_SIGNATURE =
  /incompatible (?:redeclaration of library function|function pointer types)|undeclared function '(?!gets')|passing arguments to .* without a prototype/;

/** Compiles a C program's units, with the integer sizes of other judges if possible. */
export function compileUnitsC(session: Session, program: ProgramSources): UnitOutcome {
  const attempt = (texts: readonly string[]): UnitOutcome =>
    compileEach(session, program, texts, (unit) => compileFittedC(session, unit, program.needs));
  const originals = program.sources.map(sourceAsLatin1);
  const ways = [true, false].map((sizes) => originals.map((text) => widerC(text, sizes) ?? text));
  const distinct = [...new Map([...ways, originals].map((texts) => [texts.join("\0"), texts])).values()];
  let outcome: UnitOutcome = { ok: false, bytes: new Uint8Array(0) };
  for (const [index, texts] of distinct.entries()) {
    outcome = attempt(texts);
    const hasWideSizes = index === 0 && texts.some((text, at) => text !== ways[1]?.[at]);
    if (outcome.ok && !(hasWideSizes && WRONG_SIGNATURE.test(latin1(outcome.bytes))))
      return compiled(outcome, program, texts, index > 0);
  }
  return outcome;
}

function compileFittedC(session: Session, { name }: SourceFile, needs: Needs): UnitOutcome {
  const attempt = (...more: readonly string[]): UnitOutcome => {
    const { ok, log } = session.run([...compileC(inputPath(name), objectPath(name), needs), ...more]);
    return { ok, bytes: log };
  };
  const outcome = attempt();
  const source = latin1(fileAt(session.files.root, name) ?? new Uint8Array(0));
  if (!outcome.ok || !(hasFormatMismatch(outcome.bytes) || saysLong(source))) return outcome;
  // The prologue includes <stdio.h> before the source can ask for its extensions.
  const isGnu = source.includes("_GNU_SOURCE");
  session.files.addFile(`/${BUILD}/prologue.h`, Buffer.from((isGnu ? "#define _GNU_SOURCE\n" : "") + FITTED_FORMATS_C));
  const fitted = attempt("-include", `/${BUILD}/prologue.h`);
  return fitted.ok ? fitted : attempt();
}

/** @param isNarrow whether the program compiled only with some of its types left as they are. */
function compiled(
  { bytes }: UnitOutcome,
  program: ProgramSources,
  texts: readonly string[],
  isNarrow: boolean,
): UnitOutcome {
  const message =
    "some uses of long or size_t have 32 bits in this program, and 64 with g++; use long long for large values";
  const warning = isNarrow ? difference(pathOf(program.units[0]), message) : "";
  return { ok: true, bytes: Buffer.concat([Buffer.from(warning), withOriginalPlaces(bytes, program, texts)]) };
}

const sourceAsLatin1 = ({ bytes }: SourceFile): string => latin1(bytes);

/** Compiles a C++ program's units, with the integer sizes of other judges if possible. */
export function compileUnits(session: Session, program: ProgramSources): UnitOutcome {
  const { sources, needs } = program;
  const originals = sources.map(sourceAsLatin1);
  const fits = originals.some(saysLong);
  let outcome: UnitOutcome = { ok: false, bytes: new Uint8Array(0) };
  for (const [index, way] of wordings(originals).entries()) {
    const attempt = (texts: readonly string[]): UnitOutcome =>
      compileEach(session, program, texts, (unit) => compileFitted(session, unit, needs, way.prologue, fits));
    let texts = way.sources;
    outcome = attempt(texts);
    if (!outcome.ok) {
      const { bytes } = outcome;
      texts = texts.map((text, at) => withOwnPairs(text, originals[at] ?? "", pathOf(sources[at]), bytes) ?? text);
      if (texts.some((text, at) => text !== way.sources[at])) outcome = attempt(texts);
    }
    if (outcome.ok) return compiled(outcome, program, texts, index > 0 || way.isNarrow === true);
  }
  return outcome;
}

/** The name of a file in the compiler's messages. */
function pathOf(source: SourceFile | undefined): string {
  if (source === undefined) return "";
  return isLibraryFile(source) ? `/${source.name}` : source.name;
}

/** Gives the files these texts and compiles the units until one fails. */
function compileEach(
  session: Session,
  { sources, units }: ProgramSources,
  texts: readonly string[],
  compile: (unit: SourceFile) => UnitOutcome,
): UnitOutcome {
  sources.forEach(({ name }, index) => session.setSource({ name, bytes: Buffer.from(texts[index] ?? "", "latin1") }));
  const logs: Uint8Array[] = [];
  const ok = units.every((unit) => {
    const outcome = compile(unit);
    logs.push(Buffer.from(latin1(outcome.bytes).replace(OWN_HEADER, ""), "latin1"));
    return outcome.ok;
  });
  return { ok, bytes: Buffer.concat(logs) };
}

/** clang writes `./` before a header that it finds next to the source. */
const OWN_HEADER = /^\.\/(?=[^-])/gm;

function withOriginalPlaces(log: Uint8Array, { sources }: ProgramSources, texts: readonly string[]): Uint8Array {
  return sources.reduce(
    (each, source, at) => withOwnPlaces(each, source.name, sourceAsLatin1(source), texts[at] ?? ""),
    log,
  );
}

/**
 * @param fits whether formats must follow the sizes of their arguments. They also do if the compiler sees a mismatch.
 */
function compileFitted(session: Session, unit: SourceFile, needs: Needs, prologue: string, fits: boolean): UnitOutcome {
  const outcome = compileWording(session, unit, needs, prologue + (fits ? FITTED_FORMATS : ""));
  if (!outcome.ok || fits || !hasFormatMismatch(outcome.bytes)) return outcome;
  const fitted = compileWording(session, unit, needs, prologue + FITTED_FORMATS);
  // The object file is that of the last attempt.
  return fitted.ok ? fitted : compileWording(session, unit, needs, prologue);
}

/**
 * Compiles from the snapshot, or else normally. If that fails, it tries the fixes for other dialects and keeps the best
 * attempt's messages.
 */
function compileWording(session: Session, unit: SourceFile, needs: Needs, prologue: string): UnitOutcome {
  const withPrologue = (mode: CppMode, more: string): CppMode => {
    if (prologue + more === "") return mode;
    session.files.addFile("/build/prologue.h", new TextEncoder().encode(prologue + more));
    return { ...mode, prologue: `/${BUILD}/prologue.h` };
  };
  const plain: CppMode = { standard: CPP_STANDARD, catches: needs.catches, jumps: needs.jumps, vectors: needs.vectors };
  const exact = withPrologue(plain, "");
  const usual: CppMode = needs.exactIncludes ? exact : { ...exact, precompiled: KIT.header };
  const attempt = (mode: CppMode) => session.run(compileCpp(inputPath(unit.name), objectPath(unit.name), mode));
  const warnings = fitsSnapshot(session, needs)
    ? compileFromSnapshot(session, current(session, unit), prologue)
    : undefined;
  if (warnings !== undefined) return { ok: true, bytes: warnings };
  let outcome = attempt(usual);
  for (const fallback of fallbacks(session, unit, needs, usual, exact, withPrologue)) {
    if (outcome.ok) break;
    const mode = fallback(outcome.log);
    if (mode === undefined) continue;
    const next = attempt(mode);
    if (next.ok || errorCount(next.log) < errorCount(outcome.log)) outcome = next;
  }
  return { ok: outcome.ok, bytes: outcome.log };
}

/** Whether the snapshot's flags are the ones that the sources need. */
function fitsSnapshot({ onlyChecks, explains }: Session, needs: Needs): boolean {
  const { isAlone, catches, jumps, vectors, exactIncludes } = needs;
  return isAlone && explains === undefined && !(onlyChecks || catches || jumps || vectors || exactIncludes);
}

/** The source in the variant that is being tried. */
function current({ files }: Session, { name, bytes }: SourceFile): SourceFile {
  return { name, bytes: fileAt(files.root, name) ?? bytes };
}

/** Ways to compile a source that failed; each may decline, given the messages so far. */
function fallbacks(
  session: Session,
  unit: SourceFile,
  needs: Needs,
  usual: CppMode,
  exact: CppMode,
  withText: (mode: CppMode, prologue: string) => CppMode,
): ((log: Uint8Array) => CppMode | undefined)[] {
  const names = new Set<string>();
  let fill = "";
  const withPrologue = (mode: CppMode, renamed: Iterable<string>): CppMode =>
    withText(mode, fill + Array.from(renamed, (name) => `#define ${name} ${name}__\n`).join(""));
  // With all headers visible, a contestant's `count` or `y1` can clash although the source's own includes would not
  // declare it. Such names are renamed, and so are those that only a newer standard introduced.
  const rename = (log: Uint8Array): CppMode | undefined => {
    if (usual.precompiled === undefined || !maybeClash(log)) return undefined;
    const before = names.size;
    for (const name of clashingNames(log)) if (!needs.includesEverything || NEWER_NAMES.has(name)) names.add(name);
    return names.size === before ? undefined : withPrologue(usual, names);
  };
  const rewrite = (change: (source: string, log: string) => string | undefined) => (log: Uint8Array) => {
    const source = sourceAsLatin1(current(session, unit));
    const changed = change(source, Buffer.from(log).toString("latin1"));
    if (changed === undefined) return undefined;
    session.setSource({ name: unit.name, bytes: Buffer.from(changed, "latin1") });
    return withPrologue(usual, names);
  };
  const assignArrays = rewrite((source, log) => {
    const changed = withAssignedArrays(source, unit.name, log);
    if (changed !== undefined && !fill.includes(FILL)) fill += FILL;
    return changed;
  });
  // Exactly the headers that the source asks for; or, if these are all of them, older standards with fewer names.
  const older = (standard: string) => (log: Uint8Array) =>
    (maybeClash(log) && needs.includesEverything === (standard !== CPP_STANDARD)) ||
    (standard === OLDEST && maybeOlder(log))
      ? withPrologue({ ...exact, standard }, [])
      : undefined;
  const evaluating = (evaluationSteps: number) => (log: Uint8Array) =>
    neededMoreSteps(log) ? { ...usual, evaluationSteps } : undefined;
  return [
    evaluating(EVALUATION_STEPS_MORE),
    evaluating(EVALUATION_STEPS_MANY),
    rewrite(withoutGnuDialect),
    (log) => {
      if (!readsPointers(log)) return undefined;
      fill += POINTER_READER;
      return withPrologue(usual, names);
    },
    (log) => {
      if (!hasUnsignedAbs(log)) return undefined;
      fill += UNSIGNED_ABS;
      return withPrologue(usual, names);
    },
    (log) => {
      const macros = needs.includesEverything ? [] : clashingMacros(log, sourceAsLatin1(unit));
      fill += macros.map((name) => `#undef ${name}\n`).join("");
      return macros.length === 0 ? undefined : withPrologue(usual, names);
    },
    assignArrays,
    rename,
    // Again, for clashes that the first errors hid.
    rename,
    assignArrays,
    // The precompiled header serves C++17 as well where no template of it needs more, and takes a quarter of the time.
    (log) => (usual.precompiled !== undefined && maybeOlder(log) ? { ...usual, standard: OLDEST } : undefined),
    older(CPP_STANDARD),
    ...CPP_STANDARDS_OLDER.map(older),
  ];
}

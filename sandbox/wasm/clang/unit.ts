/** One source file, in the wordings and dialects in which it may compile: the first that does, counts. */
import type { SourceFile } from "../../sandbox.ts";
import { clashingNames, errorCount, maybeClash, maybeOlder, neededMoreSteps, withOwnPlaces } from "./compile-log.ts";
import { fileAt } from "./filesystem.ts";
import { compileC, compileCpp, CPP_STANDARD, CPP_STANDARDS_OLDER, type CppMode } from "./flags.ts";
import { hasUnsignedAbs, POINTER_READER, readsPointers, UNSIGNED_ABS, withoutGnuDialect } from "./gnu-dialect.ts";
import { compileWithHeadStart } from "./head-start.ts";
import { FITTED_FORMATS, hasMisfits, saysLong, widerC, withOwnPairs, type Wording, wordings } from "./lp64.ts";
import { NEWER_NAMES } from "./newer-names.ts";
import { BUILD, inputPath, KIT, objectPath, type Session } from "./session.ts";
import { latin1, type Needs } from "./sources.ts";
import { FILL, withAssignedArrays } from "./variable-arrays.ts";

const OLDEST = CPP_STANDARDS_OLDER[1];

export interface UnitOutcome {
  readonly ok: boolean;
  readonly bytes: Uint8Array;
}

/** With a wider `long`, where all formats fit it; files that share declarations stay as they are. */
export function compileUnitC(session: Session, unit: SourceFile, needs: Needs): UnitOutcome {
  const attempt = (): UnitOutcome => {
    const { ok, log } = session.run(compileC(inputPath(unit.name), objectPath(unit.name), needs));
    return { ok, bytes: log };
  };
  const text = textOf(unit);
  const wider = needs.isAlone ? widerC(text) : undefined;
  if (wider === undefined) return attempt();
  session.files.addFile(session.files.root, unit.name, Buffer.from(wider, "latin1"));
  const { ok, bytes } = attempt();
  if (ok && !hasMisfits(bytes)) return { ok, bytes: withOwnPlaces(bytes, unit.name, text, wider) };
  session.files.addFile(session.files.root, unit.name, unit.bytes);
  return attempt();
}

const textOf = ({ bytes }: SourceFile): string => latin1(bytes);

/** With the integers of other judges where the source says `long`; files that share declarations stay as they are. */
export function compileUnit(session: Session, unit: SourceFile, needs: Needs): UnitOutcome {
  const text = textOf(unit);
  if (!needs.isAlone) return compileFitted(session, unit, needs, { source: text, prologue: "" });
  let outcome: UnitOutcome = { ok: false, bytes: new Uint8Array(0) };
  for (const way of wordings(text)) {
    outcome = compileText(session, unit, needs, way);
    const source = outcome.ok ? undefined : withOwnPairs(way.source, text, unit.name, outcome.bytes);
    if (source !== undefined) outcome = compileText(session, unit, needs, { ...way, source });
    if (outcome.ok) return { ok: true, bytes: withOwnPlaces(outcome.bytes, unit.name, text, source ?? way.source) };
  }
  return outcome;
}

function compileText(session: Session, unit: SourceFile, needs: Needs, way: Wording): UnitOutcome {
  session.files.addFile(session.files.root, unit.name, Buffer.from(way.source, "latin1"));
  return compileFitted(session, unit, needs, way);
}

/** With formats that go by their arguments, where it matters. */
function compileFitted(session: Session, unit: SourceFile, needs: Needs, { source, prologue }: Wording): UnitOutcome {
  const fits = saysLong(source);
  const first = prologue + (fits ? FITTED_FORMATS : "");
  const outcome = compileWording(session, unit, needs, first);
  if (!outcome.ok || fits || !hasMisfits(outcome.bytes)) return outcome;
  const fitted = compileWording(session, unit, needs, prologue + FITTED_FORMATS);
  // The object is that of the last attempt.
  return fitted.ok ? fitted : compileWording(session, unit, needs, prologue);
}

/** Compiles from the paused run, else as usual; if that fails, in the ways that make other dialects' sources compile. The best attempt's messages count. */
function compileWording(session: Session, unit: SourceFile, needs: Needs, prologue: string): UnitOutcome {
  const withPrologue = (mode: CppMode, more: string): CppMode => {
    if (prologue + more === "") return mode;
    session.files.addFile(session.build, "prologue.h", new TextEncoder().encode(prologue + more));
    return { ...mode, prologue: `/${BUILD}/prologue.h` };
  };
  const plain: CppMode = { standard: CPP_STANDARD, catches: needs.catches, jumps: needs.jumps, vectors: needs.vectors };
  const exact = withPrologue(plain, "");
  const usual: CppMode = needs.exactIncludes ? exact : { ...exact, precompiled: KIT.header };
  const attempt = (mode: CppMode) => session.run(compileCpp(inputPath(unit.name), objectPath(unit.name), mode));
  const warnings = hasHeadStart(session, needs)
    ? compileWithHeadStart(session, current(session, unit), prologue)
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

/** Whether the flags of the paused run are those that the sources need. */
function hasHeadStart({ onlyChecks }: Session, { isAlone, catches, jumps, vectors, exactIncludes }: Needs): boolean {
  return isAlone && !(onlyChecks || catches || jumps || vectors || exactIncludes);
}

/** In the wording that is being tried. */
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
  // With all headers visible, a contestant's own `count` or `y1` can clash where the headers that the source asks for
  // would leave it alone: the source's names get out of the way. So do those that only a newer standard took.
  const rename = (log: Uint8Array): CppMode | undefined => {
    if (usual.precompiled === undefined || !maybeClash(log)) return undefined;
    const before = names.size;
    for (const name of clashingNames(log)) if (!needs.includesEverything || NEWER_NAMES.has(name)) names.add(name);
    return names.size === before ? undefined : withPrologue(usual, names);
  };
  const rewrite = (change: (source: string, log: string) => string | undefined) => (log: Uint8Array) => {
    const source = textOf(current(session, unit));
    const changed = change(source, Buffer.from(log).toString("latin1"));
    if (changed === undefined) return undefined;
    session.files.addFile(session.files.root, unit.name, Buffer.from(changed, "latin1"));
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
  return [
    (log) => (neededMoreSteps(log) ? { ...usual, evaluates: true } : undefined),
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
    assignArrays,
    rename,
    // What the first errors hid.
    rename,
    assignArrays,
    // The precompiled header serves C++17 as well where no template of it needs more, and takes a quarter of the time.
    (log) => (usual.precompiled !== undefined && maybeOlder(log) ? { ...usual, standard: OLDEST } : undefined),
    older(CPP_STANDARD),
    ...CPP_STANDARDS_OLDER.map(older),
  ];
}

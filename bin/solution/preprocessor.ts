/** Finds the files of a C or C++ program that the judges' preprocessor reads. */
import path from "node:path";
import { and, evaluate, literalValue, not, or, type Scope, type Value } from "./conditions.ts";
import type { Need, Part } from "./imports.ts";
import type { MacroOptions } from "./macros.ts";
import { withoutCComments } from "./source-text.ts";

interface Macro {
  readonly isDefined: Value;
  readonly value: Value;
}

interface Directive {
  readonly name: string;
  readonly argument: string;
  /** The contestant's file that it includes. */
  readonly file: string | undefined;
}

interface Conditional {
  readonly isOuterRead: Value;
  /** Whether one of its branches so far was taken. */
  wasTaken: Value;
}

const UNDEFINED: Macro = { isDefined: 0, value: 0 };
const UNKNOWN: Macro = { isDefined: undefined, value: undefined };
const DIRECTIVE = /^[ \t]*#[ \t]*(\w+)(.*)/gm;
/** These look reserved, but only a contestant's own computer defines them. */
const LOCAL_ONLY_MACRO = /^_+(?:(?:MY_?|GLIBCXX_)?(?:LOCAL|DEBUG|DBG)|WIN32|WIN64|MSC_VER|APPLE|MINGW32)_*$/i;
/** The compiler, a standard header or a contest's library may define these. */
const SYSTEM_MACRO =
  /^(?:_|M_|PRI[a-z]|SCN[a-z]|L?DBL_|FLT_|EXIT_|CLOCK|SIG)|_(?:MAX|MIN|BIT|H|HPP|INCLUDED)$|^(?:NULL|EOF|NAN|INFINITY|BUFSIZ|assert|errno|bool|std(?:in|out|err)|linux|unix)$/;
/** Headers without guards can include each other without end. */
const DEPTH_MAX = 200;
const DIRECTIVES_MAX = 1_000_000;
/** A debugging header's `#else` follows within this many directives. */
const FALLBACK_DISTANCE = 20;

/** A file that is absent from the result is never read. The first `namedCount` parts were named by the user. */
export function neededHeaders(parts: readonly Part[], namedCount: number, macros: MacroOptions): Map<string, Need> {
  const directives = new Map(parts.map((part) => [part.file, directivesOf(part)]));
  const named = parts.slice(0, namedCount).map(({ file }) => file);
  const needs = new Map<string, Need>();
  for (const file of named) {
    const unit = new TranslationUnit(directives, named, needs, macros);
    unit.read(file, 1, 0);
    if (unit.isCutShort) for (const part of parts) needs.set(part.file, needs.get(part.file) ?? "possible");
  }
  return needs;
}

function directivesOf({ content, imports }: Part): readonly Directive[] {
  const code = withoutCComments(Buffer.from(content).toString("latin1"));
  const files = new Map(imports.map(({ file, place }) => [place?.start, file]));
  return Array.from(code.matchAll(DIRECTIVE), ({ 0: line, 1: name = "", 2: argument = "", index }) => ({
    name,
    argument: argument.trim(),
    file: files.get(index + line.search(/["<]/) + 1),
  }));
}

class TranslationUnit {
  isCutShort = false;
  readonly #directives: ReadonlyMap<string, readonly Directive[]>;
  readonly #named: readonly string[];
  readonly #needs: Map<string, Need>;
  readonly #macros = new Map<string, Macro>([["ONLINE_JUDGE", { isDefined: 1, value: 1 }]]);
  readonly #once = new Set<string>();
  /** A header that only the judges have, such as a grader's, can define anything. */
  #hasUnseenHeader = false;
  #steps = 0;

  constructor(
    directives: ReadonlyMap<string, readonly Directive[]>,
    named: readonly string[],
    needs: Map<string, Need>,
    { define = [], undefine = [] }: MacroOptions,
  ) {
    this.#directives = directives;
    this.#named = named;
    this.#needs = needs;
    for (const macro of undefine) this.#macros.set(macro, UNDEFINED);
    for (const macro of define) this.#define(macro.includes("=") ? macro.replace("=", " ") : `${macro} 1`, 1);
  }

  read(file: string, isFileRead: Value, depth: number): void {
    if (this.#needs.get(file) !== "certain") this.#needs.set(file, isFileRead === 1 ? "certain" : "possible");
    if (this.#once.has(file)) return;
    const directives = this.#directives.get(file) ?? [];
    this.#steps += directives.length;
    this.isCutShort ||= depth > DEPTH_MAX || this.#steps > DIRECTIVES_MAX;
    if (this.isCutShort) return;
    const open: Conditional[] = [];
    let isRead = isFileRead;
    for (const [index, directive] of directives.entries()) {
      if (directive.name.startsWith("if")) open.push({ isOuterRead: isRead, wasTaken: 0 });
      const conditional = open.at(-1);
      if (conditional !== undefined && /^(?:if|el)/.test(directive.name)) {
        const holds = this.#holds(directive, directives.slice(index + 1, index + FALLBACK_DISTANCE));
        isRead = and(conditional.isOuterRead, and(not(conditional.wasTaken), holds));
        conditional.wasTaken = or(conditional.wasTaken, holds);
      } else if (directive.name === "endif") isRead = open.pop()?.isOuterRead;
      else if (isRead !== 0) this.#applyDirective(directive, file, isRead, depth);
    }
  }

  #applyDirective({ name, argument, file }: Directive, within: string, isRead: Value, depth: number): void {
    if (file !== undefined) this.read(file, isRead, depth + 1);
    else if (name === "include") this.#hasUnseenHeader ||= /^"(?!bits\/|std).*\.h/.test(argument);
    else if (name === "define") this.#define(argument, isRead);
    else if (name === "undef") this.#macros.set(argument, isRead === 1 ? UNDEFINED : UNKNOWN);
    else if (name === "pragma" && argument === "once" && isRead === 1) this.#once.add(within);
  }

  #define(definition: string, isRead: Value): void {
    const [, name = "", body = ""] = /^(\w+)\s*(.*)/.exec(definition) ?? [];
    this.#macros.set(name, isRead === 1 ? { isDefined: 1, value: literalValue(body) } : UNKNOWN);
  }

  #holds({ name, argument }: Directive, following: readonly Directive[]): Value {
    if (name === "else") return 1;
    const [macro = ""] = argument.split(/\W/, 1);
    const [next] = following;
    const isGuard = name === "ifndef" && next?.name === "define" && next.argument.replace(/\s+1$/, "") === macro;
    if (isGuard && !this.#macros.has(macro)) return 1;
    if (name.endsWith("ndef")) return not(this.#macro(macro).isDefined);
    if (name.endsWith("def")) return this.#macro(macro).isDefined;
    const scope: Scope = {
      isDefined: (each) => this.#macro(each).isDefined,
      valueOf: (each) => this.#macro(each).value,
      hasInclude: (header) => this.#hasInclude(header, following),
    };
    return evaluate(argument, scope);
  }

  /** A template that defines its own stand-ins for a missing header expects the judges not to have that header. */
  #hasInclude(header: string, following: readonly Directive[]): Value {
    if (this.#named.some((file) => path.basename(file) === header)) return 1;
    const names = following.map(({ name }) => `${name} `).join("");
    return /^(?:include |define )+(?:else|endif ifndef) define /.test(names) ? 0 : undefined;
  }

  #macro(name: string): Macro {
    const known = this.#macros.get(name);
    if (known !== undefined) return known;
    if (LOCAL_ONLY_MACRO.test(name) || LOCAL_ONLY_MACRO.test(`_${name}`)) return UNDEFINED;
    return this.#hasUnseenHeader || SYSTEM_MACRO.test(name) ? UNKNOWN : UNDEFINED;
  }
}

/**
 * GCC on x86-64 evaluates a call's arguments from right to left, and Clang from left to right. So a generator that says
 * `printf("%d %d", rnd.next(n), rnd.next(m))` would make other tests here. This rewrites the calls in which several
 * arguments draw random numbers: the first of them computes the later ones beforehand, and keeps them on a stack.
 */
import type { GeneratorProgram, NamedFile } from "./programs.ts";

/** Comments, preprocessor lines, literals, words and single characters. */
const TOKEN =
  /\/\/.*|\/\*[^]*?\*\/|^[ \t]*#(?:\\\r?\n|.)*|R"(\w*)\([^]*?\)\1"|"(?:\\[^]|[^"\\\n])*"|\d[\w.']*|'(?:\\.|[^'\\\n])*'|\w+|\s|[^]/gm;
const SOURCES_OF_CHANCE = ["rnd", "rand", "random", "rand_r", "drand48", "lrand48", "random_shuffle"];
const ENGINE = /\b(?:mt19937(?:_64)?|minstd_rand0?|default_random_engine|ranlux\w+|knuth_b|random_t)\b[\s&]+(\w+)/g;
const MACRO = /^[ \t]*#[ \t]*define[ \t]+(\w+)(\()?((?:\\\r?\n|.)*)/gm;
const NOT_CALLS = new Set(["if", "for", "while", "switch", "return", "sizeof", "decltype", "catch", "else", "assert"]);
const CLOSERS: Readonly<Record<string, string>> = { "(": ")", "[": "]", "{": "}" };
const NESTING_MAX = 200;

/** It has one line, so that messages keep their line numbers. It includes no header, which could change the program. */
const HELPERS = [
  "namespace dikast_order {",
  "struct Kept { void* value; Kept* below; }; static Kept* top;",
  "static inline void push(void* value) { top = new Kept{value, top}; }",
  "static inline void* pop() { Kept kept = *top; delete top; top = kept.below; return kept.value; }",
  "template <class T> struct Slot {",
  "static void keep(T value) { push((void*)new T(static_cast<T&&>(value))); }",
  "static T take() { T* kept = (T*)pop(); T value(static_cast<T&&>(*kept)); delete kept; return value; } };",
  "template <class T> struct Slot<T&> {",
  "static void keep(T& value) { push((void*)&value); } static T& take() { return *(T*)pop(); } };",
  "template <class T> struct Slot<T&&> : Slot<T> {}; }",
].join(" ");

/** A token, or what is between two brackets. */
type Part = string | { readonly open: string; readonly parts: readonly Part[] };

/** Returns `program.sources` itself if there is nothing to change. */
export function withGccArgumentOrder(program: GeneratorProgram): readonly NamedFile[] {
  const [main, ...others] = program.sources;
  if (program.language !== "cpp" || main === undefined) return program.sources;
  const own = program.sources.filter(({ name }) => name !== "testlib.h" && name !== "jngen.h");
  const texts = new Map(own.map((file) => [file, Buffer.from(file.bytes).toString("latin1")]));
  const all = [...texts.values()].join("\n");
  const macros = [...all.matchAll(MACRO)];
  const notCalls = new Set([...NOT_CALLS, ...macros.flatMap(([, name = "", open]) => (open ? [name] : []))]);
  const random = randomNames(all, macros);
  const sources = [main, ...others].map((file) => {
    const text = texts.get(file);
    const changed = text === undefined ? undefined : rewritten(parse(text), random, notCalls);
    if (changed === undefined || !changed.includes("dikast_order")) return file;
    const helpers = `#ifndef DIKAST_ORDER\n#define DIKAST_ORDER\n${HELPERS}\n#endif\n#line 1\n`;
    return { name: file.name, bytes: Buffer.from(helpers + changed, "latin1") };
  });
  return sources.every((file, index) => file === program.sources[index]) ? program.sources : sources;
}

function parse(text: string): readonly Part[] {
  const stack: { readonly open: string; readonly parts: Part[] }[] = [{ open: "", parts: [] }];
  for (const [token] of text.matchAll(TOKEN)) {
    const top = stack.at(-1)!;
    if (Object.hasOwn(CLOSERS, token)) {
      const group = { open: token, parts: [] };
      top.parts.push(group);
      if (stack.push(group) > NESTING_MAX) return [text];
    } else if (token === CLOSERS[top.open]) stack.pop();
    else top.parts.push(token);
  }
  // Conditional compilation can leave brackets unbalanced.
  return stack.length === 1 ? stack[0]!.parts : [text];
}

/** The engines, and every function, lambda and macro that uses one, however indirectly. */
function randomNames(text: string, macros: readonly RegExpExecArray[]): ReadonlySet<string> {
  const bodies: (readonly [name: string, body: readonly Part[]])[] = macros.map(([, name = "", , body = ""]) => [
    name,
    parse(body),
  ]);
  const collect = (spaced: readonly Part[]): void => {
    const parts = spaced.filter((part) => !isBlank(part));
    for (const [index, part] of parts.entries()) {
      if (typeof part === "string") continue;
      collect(part.parts);
      if (part.open !== "(") continue;
      // `name(…) const -> type {…}` or `name = […](…) {…}`.
      const body = parts.slice(index + 1, index + 12).find((each) => typeof each !== "string" || /[;,]/.test(each));
      const name =
        parts[index - 2] === "=" && typeof parts[index - 1] !== "string" ? parts[index - 3] : parts[index - 1];
      if (typeof body === "object" && body.open === "{" && isWord(name) && !NOT_CALLS.has(name))
        bodies.push([name, body.parts]);
    }
  };
  collect(parse(text));
  const names = new Set([...SOURCES_OF_CHANCE, ...[...text.matchAll(ENGINE)].map(([, name = ""]) => name)]);
  for (let known = 0; known < names.size; ) {
    known = names.size;
    for (const [name, body] of bodies) if (!names.has(name) && mentions(body, names)) names.add(name);
  }
  return names;
}

function rewritten(parts: readonly Part[], random: ReadonlySet<string>, notCalls: ReadonlySet<string>): string {
  let previous: Part | undefined;
  const texts = parts.map((part) => {
    const callee = previous;
    if (!isBlank(part)) previous = part;
    if (typeof part === "string") return part;
    const isCall = part.open === "(" && (callee === ">" || (isWord(callee) && !notCalls.has(callee)));
    const args = isCall ? argumentsIn(part.parts) : [part.parts];
    const written = args.map((each) => rewritten(each, random, notCalls));
    const [first, ...later] = args.flatMap((each, index) => (isDrawn(each, random) ? [index] : []));
    if (first !== undefined && later.length > 0) {
      const slot = (index: number): string => `::dikast_order::Slot<decltype((${plainText(args[index]!)}))>`;
      const kept = later.toReversed().map((index) => `${slot(index)}::keep((${written[index]})), `);
      written[first] = `(${kept.join("")}(${written[first]}))`;
      for (const index of later) written[index] = `${slot(index)}::take()`;
    }
    return part.open + written.join(",") + CLOSERS[part.open];
  });
  return texts.join("");
}

/** Splits at commas, except for those between a template's brackets. */
function argumentsIn(parts: readonly Part[]): Part[][] {
  const args: Part[][] = [[]];
  let templateEnd = -1;
  for (const [index, part] of parts.entries()) {
    if (part === "<" && index > templateEnd && isWord(parts[index - 1])) {
      const rest = parts.slice(index);
      const end = rest.findIndex((each) => typeof each !== "string" || !/^[\w\s<>,:*]+$/.test(each));
      templateEnd = index + rest.slice(0, end < 0 ? undefined : end).lastIndexOf(">");
    }
    if (part === "," && index > templateEnd) args.push([]);
    else args.at(-1)!.push(part);
  }
  return args;
}

/** Whether an argument draws a number: it is an expression with a call, not an engine, a lambda or a list in braces. */
function isDrawn(argument: readonly Part[], random: ReadonlySet<string>): boolean {
  const parts = argument.filter((part) => !isBlank(part));
  return typeof parts[0] === "string" || parts[0]?.open === "("
    ? parts.some((part) => typeof part !== "string") && mentions(parts, random)
    : false;
}

function mentions(parts: readonly Part[], names: ReadonlySet<string>): boolean {
  return parts.some((part) => (typeof part === "string" ? names.has(part) : mentions(part.parts, names)));
}

/** Without comments and line ends. */
function plainText(parts: readonly Part[]): string {
  return parts
    .map((part) =>
      typeof part !== "string" ? part.open + plainText(part.parts) + CLOSERS[part.open] : isBlank(part) ? " " : part,
    )
    .join("");
}

function isBlank(part: Part): boolean {
  return typeof part === "string" && /^(?:\s|\/[/*]|#)/.test(part);
}

function isWord(part: Part | undefined): part is string {
  return typeof part === "string" && /^[A-Za-z_]\w*$/.test(part);
}

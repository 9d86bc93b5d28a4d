/** Says which lines of a C or C++ program an offset in its module belongs to. */
import type { SourceLine, StackFrame } from "../../../protocol/model/explanation.ts";
import { SECTION, sectionsOf } from "../binary/module.ts";
import { Reader } from "../binary/reader.ts";
import type { EngineFrame } from "./engine-stack.ts";
import { callsAt, type InlinedCall, inlinedCalls } from "./inlined-calls.ts";
import { LineTable } from "./line-table.ts";

const FUNCTION_NAMES = 1;

export class DebugInfo {
  readonly #ownFiles: ReadonlySet<string>;
  /** Addresses count from here. */
  readonly #codeStart: number;
  readonly #lines: LineTable;
  readonly #calls: readonly InlinedCall[];
  readonly #names: ReadonlyMap<number, string>;
  /** Neighbouring instructions nearly always share their row. */
  readonly #byRow = new Map<SourceLine | undefined, SourceLine | undefined>();

  constructor(module: Uint8Array, ownFiles: readonly string[]) {
    const sections = sectionsOf(module);
    const custom = new Map(
      sections
        .filter(({ id }) => id === SECTION.custom)
        .map(({ reader, end }) => [reader.name(), module.subarray(reader.offset, end)]),
    );
    const section = (name: string): Uint8Array => custom.get(name) ?? new Uint8Array(0);
    this.#ownFiles = new Set(ownFiles);
    this.#codeStart = sections.find(({ id }) => id === SECTION.code)?.reader.offset ?? 0;
    this.#lines = new LineTable(section(".debug_line"));
    this.#calls = inlinedCalls(section, this.#lines);
    this.#names = functionNames(section("name"));
  }

  /** The innermost line of the program's own sources. */
  ownLineAt(offset: number): SourceLine | undefined {
    const row = this.#lines.at(offset - this.#codeStart);
    if (!this.#byRow.has(row))
      this.#byRow.set(row, row && this.#framesAt({ function: -1, offset }).find((frame) => this.#isOwn(frame)));
    return this.#byRow.get(row);
  }

  /** @param frames by offsets in the original module, the innermost first. */
  stackOf(frames: readonly EngineFrame[]): StackFrame[] {
    const all = frames.flatMap((frame) => this.#framesAt(frame));
    return all.flatMap((frame, i) => {
      if (!this.#isOwn(frame)) return [];
      const called = all[i - 1];
      const library = called === undefined || this.#ownFiles.has(called.file) ? "" : called.function;
      return [/^(?:_|$)/.test(library) ? frame : { ...frame, library }];
    });
  }

  #isOwn({ file, line }: SourceLine): boolean {
    return line > 0 && this.#ownFiles.has(file);
  }

  /** The function and those that were inlined into it, the innermost first. */
  #framesAt({ function: index, offset }: EngineFrame): StackFrame[] {
    const address = offset - this.#codeStart;
    const calls = callsAt(this.#calls, address);
    const { file, line } = this.#lines.at(address) ?? { file: "", line: 0 };
    const names = [this.#names.get(index) ?? "", ...calls.map((call) => call.name())];
    const places = [...calls.map((call) => call.from), { file, line }];
    return places.map((place, i) => ({ function: plainName(names[i]!), ...place })).reverse();
  }
}

function functionNames(section: Uint8Array): ReadonlyMap<number, string> {
  for (const reader = new Reader(section); !reader.done; ) {
    const id = reader.byte();
    const names = new Reader(reader.take(reader.u32()));
    if (id === FUNCTION_NAMES) return new Map(Array.from({ length: names.count() }, () => [names.u32(), names.name()]));
  }
  return new Map();
}

const OPERATOR = /\boperator(?:\(\)|\[\]|<=>|<<=?|>>=?|->|[-+*/%^&|~!=<>]=?|\+\+|--|&&|\|\|)(?=[(<[]|$)/g;
const NAME_CHARACTERS_MAX = 2_000;

/** `void std::sort[abi:1]<int*>(int*, int*)` becomes `sort`. */
function plainName(demangled: string): string {
  if (/^__(?:original_main|main_argc_argv|main_void)$/.test(demangled)) return "main";
  // Static initializers run before `main`.
  if (/^_GLOBAL__|^__cxx_global/.test(demangled)) return "global initializer";
  const operators: string[] = [];
  let name = demangled.slice(0, NAME_CHARACTERS_MAX).replace(OPERATOR, (found) => `@${operators.push(found) - 1}`);
  for (let before = ""; before !== name; )
    [before, name] = [name, name.replace(/<[^<>]*>|\([^()]*\)|\[[^[\]]*\]/g, "")];
  const last =
    name
      .replace(/(?: const| &&?)+$/, "")
      .split(/::| /)
      .at(-1) ?? "";
  const plain = last.replace(/@(\d+)/, (_, index: string) => operators[Number(index)] ?? "");
  return plain === "operator()" ? "lambda" : plain;
}

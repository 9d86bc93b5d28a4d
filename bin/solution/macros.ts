/** `-D` and `-U` for local runs of C and C++. They never reach a submission. */
import { type Command, InvalidArgumentError } from "commander";
import { type Language, languageOfFile } from "../../protocol/model/index.ts";
import type { SourceFile } from "../../sandbox/index.ts";
import { printNote } from "../support/output.ts";

export interface MacroOptions {
  readonly define?: readonly string[];
  readonly undefine?: readonly string[];
}

interface Program {
  readonly language: Language;
  readonly sources: readonly SourceFile[];
}

const collecting =
  (pattern: RegExp) =>
  (macro: string, earlier: readonly string[] = []): readonly string[] => {
    if (!pattern.test(macro)) throw new InvalidArgumentError("Expected a macro's name, such as LOCAL.");
    return [...earlier, macro];
  };

export function withMacroOptions(command: Command): Command {
  return command
    .option(
      "-D, --define <macro>",
      "C and C++: define a macro in local runs, as in -DLOCAL or -DN=5",
      collecting(/^[a-z_]\w*(?:=.*(?<!\\))?$/i),
    )
    .option(
      "-U, --undefine <macro>",
      "C and C++: undefine a macro in local runs, as in -UONLINE_JUDGE",
      collecting(/^[a-z_]\w*$/i),
    );
}

const isC = (language: Language | undefined): boolean => language === "c" || language === "cpp";

/** The options that apply to a language, as the user typed them. */
export function macrosText(language: Language, { define = [], undefine = [] }: MacroOptions): string {
  const options = [...define.map((macro) => `-D${macro}`), ...undefine.map((macro) => `-U${macro}`)];
  return isC(language) ? options.join(" ") : "";
}

export function noteUnusedMacros(language: Language, { define, undefine }: MacroOptions): void {
  if ((define ?? undefine) !== undefined && !isC(language)) printNote("note: -D and -U apply only to C and C++\n");
}

/** The macros go into the source, so the judges' compiler needs no options, and its cache cannot confuse the two. */
export function withMacros(program: Program, options: MacroOptions): Program {
  if (macrosText(program.language, options) === "") return program;
  const { define = [], undefine = [] } = options;
  const lines = [
    ...undefine.map((macro) => `#undef ${macro}`),
    ...define.map((macro) => `#define ${macro.includes("=") ? macro.replace("=", " ") : `${macro} 1`}`),
  ];
  const prefix = Buffer.from(`${lines.join("\n")}\n#line 1\n`);
  const sources = program.sources.map(({ name, bytes }, index) => ({
    name,
    bytes: index === 0 || isC(languageOfFile(name)) ? new Uint8Array(Buffer.concat([prefix, bytes])) : bytes,
  }));
  return { ...program, sources };
}

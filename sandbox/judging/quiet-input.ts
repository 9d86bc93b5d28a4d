/**
 * `ignore_prompts`: Python's `input` does not print its prompt. A launcher replaces the function and then runs the
 * program unchanged, so line numbers stay the same, and it works in every sandbox. Running the launcher is part of a
 * result's cost: any change to its text changes the results of stored contests.
 *
 * Beginners end with `input("Press Enter")` to keep a window open, or with "Again?". If that raises an EOFError which
 * nothing catches, the launcher says so in its exit code, and the judge looks at the output.
 */
import type { Language } from "../../protocol/model/language.ts";
import type { RunOutcome } from "../engine.ts";
import type { SourceFile } from "../sandbox.ts";
import { LIBRARY_FOLDER } from "./libraries.ts";

export const LAUNCHER_FILE = "_dikast_start.py";
const MODULE = "_dikast_input";

/** It is a library module, because the Python compiler is slower for a program whose own files use `exec`. */
const MODULE_START = `import builtins, os, sys
def run(launcher, name):
    read, show = builtins.input, sys.excepthook
    def input(prompt="", /):
        return read()
    def report(kind, error, trace):
        kept = []
        while trace:
            if trace.tb_frame.f_code.co_filename not in (launcher, __file__):
                kept.append(trace)
            trace = trace.tb_next
        for each in reversed(kept):
            each.tb_next, trace = trace, each
        show(kind, error.with_traceback(trace), trace)
    input.__qualname__ = "input"
    builtins.input, sys.excepthook, sys.argv[0] = input, report, name
    main = sys.modules["__main__"]
    main.__file__ = os.path.join(os.path.dirname(launcher), name)
    with open(main.__file__, "rb") as file:
        source = file.read()
    try:
        exec(compile(source, main.__file__, "exec"), vars(main))
    except EOFError as error:
        trace = error.__traceback__
        while trace.tb_next and trace.tb_next.tb_frame.f_code is not input.__code__:
            trace = trace.tb_next
        is_own_call = trace.tb_next and trace.tb_frame.f_code.co_filename == main.__file__
`;

/** The exit codes for an `input` whose result was to be used, and for one that only waits. */
const ASKED = 86;
const WAITED = 87;

const ENDING = `        if not is_own_call:
            raise
        import dis
        later = [each.opname for each in dis.get_instructions(trace.tb_frame.f_code) if each.offset > trace.tb_lasti]
        is_unused = later[0] == "POP_TOP" or later[0].startswith("STORE_") and later[1:3] in (["LOAD_CONST", "RETURN_VALUE"], ["RETURN_CONST"])
        report(EOFError, error, error.__traceback__)
        sys.exit(${WAITED} if is_unused else ${ASKED})
`;

/** For problems that 0.5.0 packed. */
const FIRST_ENDING = `        if not (is_own_call and is_closing(*source.splitlines()[trace.tb_lineno - 1:])):
            raise
def is_closing(line, *later):
    rest = b"".join(each.partition(b"#")[0].strip() for each in later)
    target, _, called = line.partition(b"(")[0].rpartition(b"=")
    return called.strip() == b"input" and not (rest if target else b"print" in rest)
`;

/** The first source is the one that runs. */
export function withQuietInput(
  language: Language,
  sources: readonly SourceFile[],
  endsWithInput = true,
): readonly SourceFile[] {
  const [main] = sources;
  if (language !== "python3" || main === undefined || sources.some(({ name }) => name === LAUNCHER_FILE))
    return sources;
  const encoder = new TextEncoder();
  const launcher = `__import__("${MODULE}").run(__file__, ${JSON.stringify(main.name)})\n`;
  return [
    { name: LAUNCHER_FILE, bytes: encoder.encode(launcher) },
    ...sources,
    {
      name: `${LIBRARY_FOLDER}/${MODULE}.py`,
      bytes: encoder.encode(MODULE_START + (endsWithInput ? ENDING : FIRST_ENDING)),
    },
  ];
}

export interface Ending {
  readonly outcome: RunOutcome;
  /** Replaces `outcome` if the output turns out to be right. */
  readonly ifRight?: RunOutcome;
}

/** Translates the launcher's exit codes. A program that has printed and then only waits has ended normally. */
export function endingOf(outcome: RunOutcome): Ending {
  const { status, stdout, stderr } = outcome;
  if (status.type !== "exited" || (status.code !== ASKED && status.code !== WAITED)) return { outcome };
  const traceback = Buffer.from(stderr).toString("latin1").lastIndexOf("Traceback (most recent call last)");
  if (traceback < 0) return { outcome };
  const ended = { ...outcome, status: { ...status, code: 0 }, stderr: stderr.slice(0, traceback) };
  if (status.code === WAITED && stdout.length > 0) return { outcome: ended };
  return { outcome: { ...outcome, status: { ...status, code: 1 } }, ifRight: ended };
}

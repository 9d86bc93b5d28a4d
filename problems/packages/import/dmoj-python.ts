/**
 * DMOJ loads checkers and interactive graders in Python as modules of its judge. The adapter offers them the part of
 * that interface which concerns only the test and the submission's output.
 */
import { PYTHON_CHECKER_FILE, PYTHON_PRELUDE } from "./python-adapter.ts";

/** What DMOJ passes to `check` about the submission or its run. A validator is not told any of it. */
const UNKNOWN_ARGUMENTS =
  "submission_source submission_language execution_time result case case_position batch problem_id".split(" ");
/** The names that the adapter's modules have. */
const OFFERED: Readonly<Record<string, readonly string[]>> = {
  "dmoj.result": ["CheckerResult"],
  "dmoj.error": ["InternalError"],
  "dmoj.utils.unicode": ["utf8text", "utf8bytes"],
  "dmoj.checkers": ["standard"],
  "dmoj.checkers.standard": ["check"],
  "dmoj.graders.interactive": ["InteractiveGrader", "Interactor", "WrongAnswer"],
};
const GRADER_INTERNALS =
  /\bdef[ \t]+(?:grade|check_result|populate_result|_launch_process|_interact_with_process|_generate_binary)\b|\bself\.(?:source|language|problem|judge|binary|_current_proc)\b|\binteractor\.process\b|\bcase\.(?!input_data\(|output_data\(|points\b)\w+/;

/** What the module needs that only DMOJ has, or undefined if the adapter can run it. */
export function neededFromDmoj(source: string, isGrader: boolean): string | undefined {
  const code = source.replaceAll(/^[ \t]*#.*/gm, "");
  const imports = code.matchAll(
    /^[ \t]*(?:from[ \t]+(dmoj[\w.]*)[ \t]+import[ \t]+(\([^()]*\)|.*)|import[ \t]+(dmoj[\w.]*))/gm,
  );
  const names = [...imports].flatMap(([, from, list = "", whole = ""]) => {
    if (from === undefined) return OFFERED[whole] === undefined ? [whole] : [];
    const listed = list.split(",").flatMap((each) => /\w+/.exec(each)?.[0] ?? []);
    return listed.filter((name) => OFFERED[from]?.includes(name) !== true).map((name) => `${from}.${name}`);
  });
  return (isGrader ? GRADER_INTERNALS.exec(code)?.[0].replace(/^def\s+/, "") : usedArgument(code)) ?? names[0];
}

/** Many checkers list arguments that they never use. */
function usedArgument(code: string): string | undefined {
  const parameters = /^def[ \t]+check[ \t]*\(([^()]*)/m.exec(code)?.[1] ?? "";
  return UNKNOWN_ARGUMENTS.find((name) => {
    const word = new RegExp(String.raw`(?<![\w.])${name}\b`, "g");
    if (parameters.match(word) !== null) return (code.match(word)?.length ?? 0) > 1;
    return new RegExp(String.raw`kw\w{0,4}(?:\[|\.get\()["']${name}["']`).test(code);
  });
}

/** `keywords` are the checker's `args` in init.yml. */
export function dmojModuleAdapter(keywords: object, isGrader: boolean): string {
  const modules = Object.entries(OFFERED).map(([name, members]) => `offer("${name}", "${members.join(" ")}")`);
  return `${PYTHON_PRELUDE}${INTERFACE}${isGrader ? INTERACTION : COMPARISON}
standard = types.SimpleNamespace(check=check)
${modules.join("\n")}
try:
    import json
    keywords = dict.fromkeys(${JSON.stringify(UNKNOWN_ARGUMENTS)}) | json.loads(${JSON.stringify(JSON.stringify(keywords))})
    outcome = judge(__import__("${PYTHON_CHECKER_FILE.replace(".py", "")}"), keywords)
except Exception:
    finish(None, traceback.format_exc())
if not isinstance(outcome, CheckerResult):
    finish(1 if outcome else 0, "")
passes = outcome.passed
finish(outcome.points / full_points if full_points > 0 else int(outcome.passed), outcome.message)
`;
}

const INTERFACE = String.raw`
class CheckerResult:
    def __init__(self, passed, points, feedback=None, extended_feedback=None):
        self.passed, self.points, self.feedback, self.extended_feedback = passed, points, feedback, extended_feedback

    @property
    def message(self):
        return "\n".join(str(text) for text in (self.feedback, self.extended_feedback) if text)

class InternalError(Exception):
    pass

class WrongAnswer(BaseException):
    pass

class InteractiveGrader:
    def __init__(self, *arguments, **keywords):
        pass

def utf8text(value, errors="strict"):
    return value.decode("utf-8", errors) if isinstance(value, bytes) else value

def utf8bytes(value):
    return value.encode() if isinstance(value, str) else value

def check(process_output, judge_output, **keywords):
    lines = lambda text: [line.split() for line in utf8bytes(text).splitlines() if line.strip()]
    return lines(process_output) == lines(judge_output)

def bytes_of(name):
    with open(name, "rb") as file:
        return file.read()

def offer(name, members):
    parent, _, last = name.rpartition(".")
    module = sys.modules.setdefault(name, types.ModuleType(name))
    vars(module).update({member: globals()[member] for member in members.split()}, __path__=[])
    if parent:
        setattr(offer(parent, ""), last, module)
    return module
`;

const COMPARISON = `
Interactor = None

def judge(module, keywords):
    known = dict(judge_input=bytes_of(input), point_value=full_points, binary_data=False)
    try:
        return module.check(sys.stdin.buffer.read(), bytes_of(answer), **(keywords | known))
    except UnicodeDecodeError:
        return CheckerResult(False, 0, "the output is not valid UTF-8")
`;

const INTERACTION = String.raw`
class Interactor:
    """The submission's output is standard input here, and its input is standard output."""
    rest = None
    reader, writer = sys.stdin.buffer, sys.stdout.buffer

    def filled(self, data):
        if not data:
            raise IOError("the submission has closed its output")
        return data

    def read(self):
        return self.filled(self.reader.read())

    def readln(self, strip_newline=True):
        line = self.filled(self.reader.readline())
        return line.rstrip() if strip_newline else line

    def readtoken(self, delim=None):
        line = self.rest or self.readln()
        parts = line.split(delim, 1)
        token, self.rest = parts if len(parts) == 2 else (line, None)
        return token

    def number(self, kind, lo, hi, delim):
        token = self.readtoken(delim)
        try:
            value = kind(token)
        except ValueError:
            raise WrongAnswer(f"expected a number, got {utf8text(token[:20], 'replace')!r}")
        if not lo <= value <= hi:
            raise WrongAnswer(f"{value} is not between {lo} and {hi}")
        return value

    def readint(self, lo=-math.inf, hi=math.inf, delim=None):
        return self.number(int, lo, hi, delim)

    def readfloat(self, lo=-math.inf, hi=math.inf, delim=None):
        return self.number(float, lo, hi, delim)

    def write(self, value):
        self.writer.write(str(value).encode())
        self.writer.flush()

    def writeln(self, value):
        self.write(f"{value}\n")

    def close(self):
        if not self.writer.closed:
            self.writer.close()
            os.close(1)

def judge(module, keywords):
    # What a grader prints goes to the judge's log, not to the submission.
    sys.stdout = sys.stderr
    case = types.SimpleNamespace(points=full_points, input_data=lambda: bytes_of(input), output_data=lambda: bytes_of(answer))
    try:
        return module.Grader(None, None, None, None).interact(case, Interactor())
    except (WrongAnswer, IOError) as error:
        return CheckerResult(False, 0, str(error))
`;

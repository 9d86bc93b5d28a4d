/** Runs another judge's checker or interactor in Python as an output validator, like `checker-adapter.ts`. */
import { argumentsOf, type CheckerCall, type CheckerConvention, readsStandardInput } from "./checker-adapter.ts";

/** The name of the checker's source beside the adapter. */
export const PYTHON_CHECKER_FILE = "dikast_checker.py";

/** Python expressions for the share of the points, or for None if the checker failed. */
const SHARES: Readonly<Record<CheckerConvention, string>> = {
  cms: "number(printed) if code == 0 else None",
  testlib: 'partial(number(errors, "^points"), full_points) if code == 7 else verdict(code)',
  percent: 'partial(number(errors, "^points"), 100) if code == 7 else verdict(code)',
  hydro: "hydro_share(errors, code)",
  dmoj: "1 - code if code <= 1 else None",
  coci: 'partial(number(errors, "^partial"), number(errors, r"^partial \\d+/")) if code == 7 else verdict(code)',
  peg: "(peg_share(printed) or 1 - code) if code <= 1 else None",
  hustoj: "code == 0",
  qduoj: "code == 0",
  lemon: "max(0, math.floor(number(score) or 0)) / whole_points if code == 0 else None",
  diff: 'text_of(printed) == "" if code == 0 else None',
  runjury: "words_in(output) == words_in(answer) if code == 0 else None",
  scorer: "stated_verdict(printed) if code == 0 else None",
  communicator: "stated_verdict(errors)",
};

const MISSING_MODULE =
  /^[ \t]*(?:import|from)[ \t]+(numpy|scipy|sympy|networkx|pandas|shapely|PIL|yaml|subprocess|multiprocessing|ctypes)\b/m;
const PYTHON_2 = /^#!.*python2|^[ \t]*print[ \t]+["'\w>]|\b(?:raw_input|xrange)\(/m;

/** Why the sandbox cannot run this program, as far as its text shows. */
export function whyPythonFails(source: string): string | undefined {
  const missing = MISSING_MODULE.exec(source)?.[1];
  if (missing !== undefined) return `imports "${missing}", which the sandbox does not have`;
  return PYTHON_2.test(source) ? "is written in Python 2; convert it to Python 3" : undefined;
}

/** The start of every adapter. `finish` treats partial points as the C++ adapter does. */
export const PYTHON_PRELUDE = String.raw`# Made by "dikast contest import": runs another judge's checker as a validator of a problem package.
import io, math, os, re, runpy, sys, traceback, types

input, answer, feedback = sys.argv[1:4]
gives_parts = len(sys.argv) > 4
full_points = float(sys.argv[4]) if gives_parts else 1
leave = os._exit
passes = False

def finish(share, message):
    with open(feedback + "judgemessage.txt", "w", errors="replace") as file:
        file.write(message)
    if share is None or not share >= 0:
        os.write(2, message.encode(errors="replace"))
        leave(3)
    if (share > 0 or passes) and share < 1 and gives_parts:
        with open(feedback + "score_multiplier.txt", "w") as file:
            file.write(f"{share:.9f}\n")
        leave(42)
    leave(42 if share >= 1 else 43)
`;

/** @param share replaces the convention's expression for the share of the points. */
export function pythonAdapter(call: CheckerCall, share = SHARES[call.convention]): string {
  const words = argumentsOf(call).map((word) => {
    if (typeof word !== "string") return JSON.stringify(word.text);
    return word === "points" ? "str(whole_points)" : word;
  });
  const copy = readsStandardInput(call)
    ? ""
    : 'with open(output, "wb") as file:\n    file.write(sys.stdin.buffer.read())\n';
  const streams =
    call.isInteractor === true
      ? 'sys.stdout = io.TextIOWrapper(io.FileIO(1, "w", closefd=False), write_through=True)'
      : `${copy}sys.stdout = open(printed, "w")`;
  return String.raw`${PYTHON_PRELUDE}
output, printed, errors, report, score = (feedback + name for name in ("output", "stdout", "stderr", "report", "points"))
whole_points = max(1, round(full_points))

def text_of(name):
    if not os.path.exists(name):
        return ""
    with open(name, errors="replace") as file:
        return file.read()

def number(name, after=r"\A"):
    found = re.search(after + r"\s*([-+]?\d*\.?\d+(?:[eE][-+]?\d+)?)", text_of(name), re.M)
    return found and float(found[1])

def partial(part, whole):
    global passes
    passes = True
    return None if part is None or whole is None or part > whole else part / whole if whole > 0 else 1

def verdict(code):
    return 1 if code == 0 else 0 if code in (1, 2) else None

def words_in(name):
    return text_of(name).lower().split()

def stated_verdict(name):
    word, points = (words_in(name) + ["", ""])[:2]
    if word != "ok" or points == "":
        return {"ac": 1, "wa": 0}.get(word)
    whole = 100 if points.endswith("%") else full_points
    return partial(min(float(points.rstrip("%")), whole), whole)

def hydro_share(name, code):
    if code != 0 and text_of(name).strip() == "":
        return None
    share = number(name, r"\A(?:points|partially correct \()") or 0
    share = 1 if text_of(name).startswith("ok ") else share / 100 if share > 1 else share
    return math.floor(share * whole_points + 1e-9) / whole_points

def peg_share(name):
    lines = text_of(name).split("\n")
    for part, whole in zip(lines, lines[1:]):
        try:
            if float(part) / float(whole) > 0:
                return float(part) / float(whole)
        except (ValueError, ZeroDivisionError):
            pass

${streams}
sys.stderr = open(errors, "w")
streams = sys.stdout, sys.stderr
sys.argv = ["checker", ${words.join(", ")}]
os._exit = sys.exit
try:
    runpy.run_path("${PYTHON_CHECKER_FILE}", run_name="__main__")
    code = 0
except SystemExit as end:
    code = end.code or 0
    if not isinstance(code, int):
        print(code, file=sys.stderr)
        code = 1
except ImportError:
    finish(None, traceback.format_exc())
except Exception:
    traceback.print_exc()
    code = 1
code &= 255
for stream in streams:
    if not stream.closed:
        stream.flush()
share = ${share}
message = text_of(report) + text_of(errors) + text_of(printed)
for name in output, printed, errors, report, score:
    if os.path.exists(name):
        os.remove(name)
finish(share, message)
`;
}

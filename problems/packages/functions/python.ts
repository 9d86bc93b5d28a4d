/** Python: the grader runs the submission one top-level statement at a time, so that its trial code does no harm. */
import {
  type FunctionCode,
  GRADER_NAME,
  REPLY,
  SUBMITTED_FILE,
} from "../../../protocol/model/functions/grader-contract.ts";
import { isNode, mayBeNull, type Signature } from "../../../protocol/model/functions/signature.ts";
import { PYTHON_TRIAL } from "./python-trial.ts";
import { NODES, PYTHON_VALUES } from "./python-values.ts";
import { forNodes, MARK, PLACEHOLDER, shapeOf, spell, type Spelling } from "./types.ts";

const TYPES: Spelling = {
  int: "int",
  long: "int",
  float: "float",
  bool: "bool",
  string: "str",
  char: "str",
  ListNode: "ListNode | None",
  TreeNode: "TreeNode | None",
  list: (element) => `list[${element}]`,
  map: (key, value) => `dict[${key}, ${value}]`,
  optional: (type) => `${type} | None`,
  tuple: (...parts) => `tuple[${parts.join(", ")}]`,
};

/** Enough to recurse along a linked list of 100,000 nodes. */
const RECURSION_LIMIT = 110_000;
const truth = (value: boolean): string => (value ? "True" : "False");

export function pythonCode(signature: Signature): FunctionCode {
  const { name, parameters, result, inPlace = false } = signature;
  const list = parameters.map((each) => `${each.name}: ${spell(each.type, TYPES)}`);
  const declaration = `def ${name}(${list.join(", ")}) -> ${inPlace ? "None" : spell(result, TYPES)}:`;
  const constants = `NAME = "${name}"
SHAPES = [${parameters.map(({ type }) => shapeOf(type)).join(", ")}]
IN_PLACE = ${truth(inPlace)}
MAY_BE_NONE = ${truth(mayBeNull(result))}
IS_JSON = ${truth(result.parts === undefined && !isNode(result.scalar))}
`;
  return {
    declaration,
    starter: `${forNodes(signature, NODES)}${declaration}\n    # ${PLACEHOLDER}\n    pass\n`,
    grader: constants + GRADER,
    // Compiling takes time in every test, so rarely needed code is apart.
    modules: { [`${GRADER_NAME}Trial.py`]: PYTHON_TRIAL, [`${GRADER_NAME}Values.py`]: PYTHON_VALUES },
  };
}

const GRADER = `
import _ast, builtins, gc, io, json, os, struct, sys

FOLDER = os.path.dirname(os.path.abspath(__file__))
PATH = os.path.join(FOLDER, ${SUBMITTED_FILE})
FUTURE_ANNOTATIONS, HAS_VARARGS = 0x1000000, 4
CODES = {"int": "i", "long": "q", "float": "d", "bool": "?"}
# Of two modules with the same name in them, the first one counts.
MODULES = "collections heapq bisect math itertools functools typing operator string copy random statistics re datetime io sys json".split()
# These take time to load, so only the listed names bring them in.
RARE_MODULES = {
    "abc": "ABC abstractmethod", "calendar": "", "cmath": "", "dataclasses": "dataclass field",
    "decimal": "Decimal getcontext ROUND_HALF_UP", "enum": "Enum IntEnum", "fractions": "Fraction",
    "queue": "Queue LifoQueue PriorityQueue", "sortedcontainers": "SortedList SortedKeyList SortedDict SortedSet",
    "textwrap": "", "unicodedata": "",
}
length_at = struct.Struct("<i").unpack_from
data = memoryview(sys.stdin.buffer.read())
sys.dont_write_bytecode = True
sys.modules["submission"] = type(sys)("submission")
names = sys.modules["submission"].__dict__
names["__file__"] = PATH

def values_module():
    return __import__("${GRADER_NAME}Values")

def read(at, shape, count):
    """Returns a list of so many values, and where they end."""
    kind, *parts = shape
    if kind in CODES:
        end = at + count * struct.calcsize(CODES[kind])
        return data[at:end].cast(CODES[kind]).tolist(), end
    values = []
    if parts == [["int"]] and kind != "tuple" and count > 16:
        words, i = data[at:len(data) - (len(data) - at) % 4].cast("i"), 0
        for _ in range(count):
            start = i + 1
            i = start + words[i]
            values.append(words[start:i].tolist())
        return values if kind == "list" else [each[0] if each else None for each in values], at + 4 * i
    for _ in range(count):
        length = length_at(data, at)[0]
        at += 4
        if kind in ("string", "char"):
            value = str(data[at:at + length], "utf-8")
            at += length
        elif kind in ("list", "optional"):
            value, at = read(at, parts[0], length)
            if kind == "optional":
                value = value[0] if value else None
        elif parts:
            members = []
            for part in parts * length if kind == "map" else parts:
                value, at = read(at, part, 1)
                members += value
            value = dict(zip(members[::2], members[1::2])) if kind == "map" else tuple(members)
        else:
            module = values_module()
            build, part = (module.link, ["int"]) if kind == "ListNode" else (module.plant, ["optional", ["int"]])
            value, at = read(at, part, max(length, ~length))
            index = None
            if length < 0:
                (index,), at = read(at, ["int"], 1)
            value = build(value, module.maker_of(names.get(kind) or getattr(module, kind)), index)
        values.append(value)
    return values, at

def read_arguments():
    at, values = 4, []
    gc.disable()
    for shape in SHAPES:
        value, at = read(at, shape, 1)
        values += value
    gc.enable()
    return values

def names_in(code):
    return set(code.co_names).union(*[names_in(each) for each in code.co_consts if type(each) is type(code)])

def defines_function(code):
    return code.co_name == NAME or any(defines_function(each) for each in code.co_consts if type(each) is type(code))

def also_as(module, member):
    """People write both bisect.bisect(a, x) and bisect(a, x)."""
    class Both(type(sys)):
        __call__ = staticmethod(member)
        def __getattr__(self, name):
            return getattr(member, name)
    both = Both(module.__name__)
    both.__dict__.update(module.__dict__)
    return both

def supply(used):
    """As built-ins, the standard names give way to the submission's own."""
    found = {}
    lacking = {name for name in used if name[0] != "_" and not hasattr(builtins, name)}
    for module in map(__import__, reversed(MODULES)):
        for name in lacking.intersection(getattr(module, "__all__", module.__dict__)):
            found[name] = getattr(module, name)
    for name in lacking.intersection(MODULES):
        found[name] = also_as(sys.modules[name], found[name]) if name in found else sys.modules[name]
    if "time" in lacking:
        found["time"] = also_as(__import__("time"), found["time"])
    for name in lacking & {"ListNode", "TreeNode"}:
        found[name] = getattr(values_module(), name)
    for module, members in RARE_MODULES.items():
        for name in lacking.intersection([module, *members.split()]):
            try:
                found[name] = __import__(module) if name == module else getattr(__import__(module), name)
            except ImportError:
                pass
    builtins.__dict__.update(found)
    return found

def is_main_guard(statement):
    test = statement.test if isinstance(statement, _ast.If) else None
    if not isinstance(test, _ast.Compare) or not isinstance(test.ops[0], _ast.Eq):
        return False
    return {getattr(each, "id", getattr(each, "value", None)) for each in [test.left, *test.comparators]} == {"__name__", "__main__"}

def one_import_each(statements):
    """A missing module must not take the others of its line with it."""
    for statement in statements:
        if isinstance(statement, (_ast.Import, _ast.ImportFrom)):
            for name in statement.names:
                yield type(statement)(**{**statement.__dict__, "names": [name]})
        else:
            yield statement

def unwrapped(function):
    for _ in range(9):
        function = getattr(function, "__wrapped__", None) or getattr(function, "func", function)
    return function

def awaited(result):
    """An async function has nothing to wait for here, so it needs no event loop."""
    try:
        while type(result).__name__ == "coroutine":
            result.send(None)
    except StopIteration as end:
        return end.value
    return result

def is_own(function):
    inner = unwrapped(function)
    return callable(function) and (getattr(inner, "__module__", "") == "submission" or
        hasattr(inner, "__code__") and os.path.dirname(inner.__code__.co_filename) == FOLDER)

def fits(function, bound):
    inner = unwrapped(function)
    if not hasattr(inner, "__code__"):
        return True
    spare = inner.__code__.co_argcount - bound - len(SHAPES)
    return spare <= len(inner.__defaults__ or ()) and (spare >= 0 or inner.__code__.co_flags & HAS_VARARGS > 0)

class NoInput(io.RawIOBase):
    """A loop that asks again after every error cannot be left with an exception, so the grader continues from in here."""
    reads = 0
    def readable(self):
        return True
    def fileno(self):
        return 0
    def readinto(self, buffer):
        NoInput.reads += 1
        if NoInput.reads > 3 and run.is_loading:
            try:
                run.finish()
            except SystemExit:
                pass
            except BaseException:
                sys.excepthook(*sys.exc_info())
                os._exit(1)
            os._exit(0)
        return 0

class Guard:
    """A statement of a class's body that fails ends there too, so that the class is still defined."""
    def __init__(self, line):
        self.statement = _ast.Pass(lineno=line)
    def __enter__(self):
        NoInput.reads = 0
    def __exit__(self, kind, error, traceback):
        return error is not None and run.survives(error, self.statement)

def guard_members(definition):
    for index, statement in enumerate(definition.body):
        is_plain = isinstance(getattr(statement, "value", None), (_ast.Constant, _ast.Lambda))
        if not is_plain and not isinstance(statement, (_ast.FunctionDef, _ast.AsyncFunctionDef, _ast.ClassDef)):
            place = {"lineno": statement.lineno, "col_offset": 0}
            guard = _ast.Call(_ast.Name("dikast_guard", _ast.Load(), **place), [_ast.Constant(statement.lineno, **place)], [], **place)
            definition.body[index] = _ast.With([_ast.withitem(guard)], [statement], **place)

class Run:
    def __init__(self):
        with open(PATH, "rb") as file:
            tree = compile(file.read(), PATH, "exec", _ast.PyCF_ONLY_AST)
        self.codes, guarded, flags = {}, set(), 0
        for outer in tree.body:
            if is_main_guard(outer):
                guarded.update(outer.body)
            for statement in one_import_each(outer.body + outer.orelse if is_main_guard(outer) else [outer]):
                if isinstance(statement, _ast.ClassDef):
                    guard_members(statement)
                code = self.codes[statement] = compile(_ast.Module([statement], []), PATH, "exec", flags)
                flags |= code.co_flags & FUTURE_ANNOTATIONS
        used = {statement: names_in(code) for statement, code in self.codes.items()}
        definitions = _ast.FunctionDef, _ast.ClassDef, _ast.Import, _ast.ImportFrom
        self.skipped = set()
        if not all(isinstance(each, definitions) or isinstance(getattr(each, "value", None), _ast.Constant) for each in used):
            self.skipped = __import__("${GRADER_NAME}Trial").trial_statements(used, guarded, NAME)
        self.supplied = supply(set().union(*used.values()))
        self.pending = iter([each for each in used if each not in self.skipped])
        # The submission may later use the function's or the class's name for something else.
        self.errors, self.function, self.classes = [], None, []
        self.is_loading = True

    def survives(self, error, statement):
        """Notes the error of a statement outside the function, and returns whether the next one should run."""
        if isinstance(error, (EOFError, SystemExit)):
            self.skipped.add(statement)
        elif isinstance(error, Exception) and not isinstance(error, MemoryError):
            self.errors.append((error, statement))
        else:
            return False
        return True

    def load(self):
        for statement in self.pending:
            NoInput.reads = 0
            defined = getattr(statement, "name", None)
            try:
                exec(self.codes[statement], names)
            except BaseException as error:
                if not self.survives(error, statement):
                    raise
                for target in getattr(statement, "targets", ()):
                    if self.supplied.pop(getattr(target, "id", ""), None):
                        delattr(builtins, target.id)
                # A definition that fails must not leave an earlier one to be judged.
                names.pop(defined, None)
                self.classes = [each for each in self.classes if each.__name__ != defined]
                if defined == NAME:
                    self.function = None
            function = names.get(NAME)
            if is_own(function) or defined == NAME and callable(function):
                self.function = function
            for owner in map(names.get, self.codes[statement].co_names):
                if isinstance(owner, type) and owner not in self.classes:
                    self.classes.append(owner)
        self.is_loading = False

    def find(self):
        """Solution's method comes first, because a function beside it is its helper. Other classes come last."""
        candidates = [(not fits(each, hasattr(each, "__self__")), 1, None, each) for each in [self.function] if each is not None]
        # As everywhere in Python, a class replaces an earlier one of its name.
        latest = {each.__name__: each for each in self.classes}
        for owner in reversed(self.classes):
            method = getattr(owner, NAME, None)
            if owner is not latest[owner.__name__] or not is_own(method):
                continue
            rank = 0 if owner.__name__ == "Solution" else 2
            if not isinstance(owner.__dict__.get(NAME), staticmethod):
                candidates.append((not fits(method, 1), rank, owner, None))
            if not hasattr(unwrapped(method), "__code__") or unwrapped(method).__code__.co_varnames[:1] not in (("self",), ("cls",)):
                candidates.append((not fits(method, 0), rank, None, method))
        if not candidates:
            return None
        _, rank, owner, function = min(candidates, key=lambda each: each[:2])
        if rank == 1 and not is_own(names.get(NAME)):
            names[NAME] = function
        return function if owner is None else getattr(owner(), NAME)

    def cause_of(self, name):
        """The error of the statement that should have defined the name."""
        return next((error for error, statement in self.errors if statement in self.codes and name in self.codes[statement].co_names), None)

    def call(self):
        function = self.find()
        if function is None:
            if cause := self.cause_of(NAME) or self.cause_of("Solution"):
                raise cause
            if any(map(defines_function, self.codes.values())):
                print(f"{NAME} must be at the top level, or in a class there that no later class of the same name replaces.", file=sys.stderr)
            return ${REPLY.missing}, ""
        if lines := sorted({each.lineno for each in self.skipped})[:20]:
            print("Skipped as trial code: line" + "s" * (len(lines) > 1), str(lines)[1:-1], file=sys.stderr)
        for error, statement in self.errors[:3]:
            print(f"Line {statement.lineno}, outside the function, failed and was skipped: {type(error).__name__}: {error}", file=sys.stderr)
        arguments = read_arguments()
        try:
            result = awaited(function(*arguments))
        except TypeError as error:
            if error.__traceback__.tb_next is not None or "argument" not in str(error):
                raise
            return ${REPLY.uncallable}, ""
        except EOFError as error:
            error.args = ("there is no input to read; use the function's parameters",)
            raise
        except NameError as error:
            raise self.cause_of(error.name) or error from None
        if IN_PLACE:
            result = arguments[0]
        if result is None and not MAY_BE_NONE:
            return ${REPLY.nothing}, ""
        try:
            if IS_JSON:
                return ${REPLY.described}, json.dumps(result, ensure_ascii=False)
        except (TypeError, ValueError):
            pass
        return values_module().reply_for(result)

    def finish(self):
        self.load()
        kind, text = self.call()
        text = text.encode("utf-8", "backslashreplace")
        with open(1, "wb", closefd=False) as out:
            out.write(bytes([${MARK}, kind]) + struct.pack("<i", len(text)) + text)

sys.stdout.reconfigure(line_buffering=True)
sys.stdin = io.TextIOWrapper(io.BufferedReader(NoInput()))
sys.setrecursionlimit(${RECURSION_LIMIT})
builtins.dikast_guard = Guard
run = Run()
run.finish()
`;

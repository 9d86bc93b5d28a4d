/** Python: the grader runs the submission one top-level statement at a time, so that its own test code does no harm. */
import { type FunctionCode, REPLY, REPLY_MARK, SUBMITTED_FILE } from "../../model/functions/grader-contract.ts";
import type { Signature, ValueType } from "../../model/functions/signature.ts";
import { PLACEHOLDER } from "./types.ts";

const SCALARS = { int: "int", long: "int", float: "float", bool: "bool", string: "str" };
/** As in the module `struct`. */
const CODES = { int: "i", long: "q", float: "d", bool: "?", string: "s" };

const typeOf = ({ scalar, depth }: ValueType): string => "list[".repeat(depth) + SCALARS[scalar] + "]".repeat(depth);

export function pythonCode({ name, parameters, result }: Signature): FunctionCode {
  const list = parameters.map((each) => `${each.name}: ${typeOf(each.type)}`);
  const declaration = `def ${name}(${list.join(", ")}) -> ${typeOf(result)}:`;
  const types = parameters.map(({ type }) => `("${CODES[type.scalar]}", ${type.depth})`);
  return {
    declaration,
    starter: `${declaration}\n    # ${PLACEHOLDER}\n    pass\n`,
    grader: `NAME = "${name}"\nTYPES = [${types.join(", ")}]\n${GRADER}`,
  };
}

const GRADER = String.raw`
import _ast, gc, json, os, struct, sys

PATH = os.path.join(os.path.dirname(os.path.abspath(__file__)), ${SUBMITTED_FILE})
FUTURE_ANNOTATIONS = 0x1000000
length_at = struct.Struct("<i").unpack_from

def read(data, at, code, depth, count):
    """Returns a list of so many values, and where they end."""
    size = struct.calcsize(code)
    if depth == 0 and code != "s":
        return data[at:at + count * size].cast(code).tolist(), at + count * size
    values = []
    if depth == 1 and code == "i" and count > 16:
        words, i = data[at:len(data) - (len(data) - at) % 4].cast("i"), 0
        for _ in range(count):
            start = i + 1
            i = start + words[i]
            values.append(words[start:i].tolist())
        return values, at + 4 * i
    for _ in range(count):
        length = length_at(data, at)[0]
        start = at + 4
        at = start + length * size
        if depth == 0:
            value = str(data[start:at], "utf-8")
        elif depth == 1 and code != "s":
            value = data[start:at].cast(code).tolist()
        else:
            value, at = read(data, start, code, depth - 1, length)
        values.append(value)
    return values, at

def read_arguments():
    data, at, values = memoryview(sys.stdin.buffer.read()), 4, []
    gc.disable()
    for code, depth in TYPES:
        value, at = read(data, at, code, depth, 1)
        values += value
    gc.enable()
    return values

def is_test_code(statement, names):
    if isinstance(statement, (_ast.Expr, _ast.Assert)):
        return NAME in names or "main" in names or "input" in names
    if isinstance(statement, _ast.Assign) and isinstance(statement.value, _ast.Call):
        return getattr(statement.value.func, "id", "") == NAME or "input" in names
    return isinstance(statement, (_ast.While, _ast.For)) and ("input" in names or {NAME, "print"} <= set(names))

def load():
    """Returns the submission's names, and the errors of its top-level statements."""
    module = sys.modules["submission"] = type(sys)("submission")
    module.__file__ = PATH
    with open(PATH, "rb") as file:
        tree = compile(file.read(), PATH, "exec", _ast.PyCF_ONLY_AST)
    errors, flags, skipped = [], 0, set()
    for statement in tree.body:
        code = compile(_ast.Module([statement], []), PATH, "exec", flags)
        flags |= code.co_flags & FUTURE_ANNOTATIONS
        if is_test_code(statement, code.co_names):
            skipped.update(code.co_names)
            continue
        try:
            exec(code, vars(module))
        except MemoryError:
            raise
        except (Exception, SystemExit) as error:
            lacks_skipped = isinstance(error, NameError) and error.name in skipped
            if lacks_skipped or isinstance(error, (EOFError, SystemExit)):
                skipped.update(code.co_names)
            else:
                errors.append((error, code.co_names))
    return vars(module), errors

def call():
    arguments = read_arguments()
    names, errors = load()
    function = names.get(NAME)
    if function is None and hasattr(names.get("Solution"), NAME):
        function = getattr(names["Solution"](), NAME)
    if not callable(function):
        if errors:
            raise errors[0][0]
        return ${REPLY.uncallable}, ""
    for error, _ in errors[:3]:
        line = error.__traceback__.tb_next.tb_lineno
        print(f"Line {line}, outside the function, failed and was skipped: {type(error).__name__}: {error}", file=sys.stderr)
    try:
        result = function(*arguments)
    except TypeError as error:
        if error.__traceback__.tb_next is not None or "argument" not in str(error):
            raise
        return ${REPLY.uncallable}, ""
    except EOFError as error:
        error.args = ("there is no input to read; use the function's parameters",)
        raise
    except NameError as error:
        # The statement that should have defined the name is the cause.
        raise next((cause for cause, used in errors if error.name in used), error) from None
    if result is None:
        return ${REPLY.nothing}, ""
    try:
        return ${REPLY.json}, json.dumps(result, ensure_ascii=False)
    except (TypeError, ValueError):
        import reprlib
        return ${REPLY.otherType}, reprlib.repr(result)

sys.stdout.reconfigure(line_buffering=True)
kind, text = call()
text = text.encode("utf-8", "backslashreplace")
with open(1, "wb", closefd=False) as out:
    out.write(bytes([${REPLY_MARK.join(", ")}, kind]) + struct.pack("<i", len(text)) + text)
`;

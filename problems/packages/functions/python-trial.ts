/**
 * The module of Python's grader that finds trial code: top-level statements that call the function, print or read, and
 * that the function does not depend on. It is loaded only for a submission that has more than definitions and imports.
 */
export const PYTHON_TRIAL = `from _ast import *
import builtins

DEFINITIONS = (FunctionDef, AsyncFunctionDef, ClassDef)
OUTSIDE_WORLD = {"print", "input", "stdin", "stdout", "exit", "quit", "unittest", "doctest", "pytest", "timeit", "sleep"}
# These change what the function computes, without a name that it reads.
SETTINGS = {"set_int_max_str_digits", "getcontext", "setcontext", "setlocale"}
MUTATORS = {"append", "extend", "insert", "pop", "add", "update", "setdefault", "heappush", "heappop"}

def root_of(node):
    while isinstance(node, (Attribute, Subscript, Call)):
        node = node.func if isinstance(node, Call) else node.value
    return getattr(node, "id", "")

def last_name(node):
    return getattr(node, "id", None) or getattr(node, "attr", "")

class Uses:
    """What code does with global names."""
    def __init__(self):
        self.reads, self.assigns, self.stores, self.attributes, self.calls, self.commands = [set() for _ in range(6)]
        # The objects whose methods it calls without using the result.
        self.receivers = set()

    def add(self, other):
        for key, names in other.__dict__.items():
            self.__dict__[key] |= names

def uses_of(statement, names, name):
    """The compiler has listed the names that are not local. A method with the function's name is noted with a dot."""
    def called(function):
        return "." + name if type(function) is Attribute and function.attr == name else last_name(function)

    uses, pending = Uses(), [(statement, True)]
    for node, is_global in pending:
        kind = type(node)
        if kind is Name:
            if type(node.ctx) is Load:
                uses.reads.add(node.id)
            elif is_global:
                uses.assigns.add(node.id)
            continue
        if kind is Attribute:
            uses.attributes.add(node.attr)
        if kind in (Attribute, Subscript) and type(node.ctx) is not Load:
            uses.stores.add(root_of(node))
        elif kind is Global:
            uses.assigns.update(node.names)
        elif kind is AugAssign:
            uses.reads.add(root_of(node.target))
        elif kind is Call:
            uses.calls.add(called(node.func))
        elif kind is Expr and type(node.value) is Call and last_name(node.value.func) not in ("print", "write"):
            uses.commands.add(called(node.value.func))
            if type(node.value.func) is Attribute:
                uses.receivers.add(root_of(node.value))
        elif kind is alias and is_global:
            uses.assigns.add(node.asname or node.name.partition(".")[0])
        elif kind in DEFINITIONS and is_global:
            uses.assigns.add(node.name)
        is_global = is_global and kind not in DEFINITIONS and kind is not comprehension
        for field in node._fields:
            value = getattr(node, field, None)
            for child in value if type(value) is list else (value,):
                if isinstance(child, AST) and child._fields and type(child) is not Constant:
                    pending.append((child, is_global))
    uses.reads &= names
    return uses

def defined_name(statement):
    if isinstance(statement, Assign) and isinstance(statement.value, Lambda):
        return root_of(statement.targets[0])
    return statement.name if isinstance(statement, DEFINITIONS) else None

def is_placeholder(value):
    if isinstance(value, BinOp):
        return is_placeholder(value.left)
    return not (isinstance(value, Constant) and value.value)

def trial_statements(names_of, guarded, name):
    """names_of has each statement in order, with its names. Those in guarded run only in the main program."""
    direct = {statement: uses_of(statement, names, name) for statement, names in names_of.items()}
    helpers, own, owners, running = {}, Uses(), {name}, []
    for statement, uses in direct.items():
        defined = defined_name(statement)
        if defined is None:
            if not isinstance(statement, (Import, ImportFrom)):
                running.append(statement)
            continue
        uses.assigns.discard(defined)
        if defined == name or isinstance(statement, ClassDef) and name in map(defined_name, statement.body):
            own.add(uses)
            owners.add(defined)
        else:
            helpers.setdefault(defined, []).append(uses)

    def with_helpers(uses):
        total, seen = Uses(), set()
        total.add(uses)
        while fresh := (total.reads & helpers.keys()) - seen:
            seen |= fresh
            for helper in fresh:
                for each in helpers[helper]:
                    total.add(each)
        return total

    own = with_helpers(own)
    effects = {statement: with_helpers(direct[statement]) for statement in running}
    # LETTERS.reverse() calls a function named reverse only if LETTERS can be an object of the submission's class.
    holders, method = owners - {name}, "." + name
    for statement, uses in effects.items():
        is_held = uses.reads & holders
        if is_held:
            holders |= uses.assigns
        for each in (uses, direct[statement]):
            if not is_held and name in each.attributes:
                each.attributes = each.attributes - {name} | {method}
            for names in (each.calls, each.commands):
                if is_held and method in names:
                    names.remove(method)
                    names.add(name)
    mutators = {method if each == name else each for each in MUTATORS}
    data = {each for uses in effects.values() for each in uses.assigns}
    trial, tainted, prepared, constants = set(), OUTSIDE_WORLD | {name}, set(), set()
    for statement, uses in effects.items():
        if statement in guarded or isinstance(statement, Assert) or uses.reads & tainted or uses.attributes & {name, "stdin", "_exit", "sleep"}:
            trial.add(statement)
            tainted |= uses.assigns
        else:
            prepared |= uses.assigns
            if isinstance(statement, Assign) and not is_placeholder(statement.value):
                constants |= uses.assigns
    state = (own.assigns | own.stores | own.receivers) & prepared
    needed = own.reads | own.assigns | owners

    def is_needed(statement, uses):
        if statement in trial and isinstance(statement, Assign):
            targets = direct[statement].assigns
            # "sum = add(1, 2)" or "result = walk(3)" would take a name away from the function.
            hides_built_in = any(hasattr(builtins, each) for each in targets & own.calls - owners)
            if hides_built_in or name in direct[statement].calls and targets & (state | owners | own.calls):
                return False
            # The main block tries the function with another setting.
            if statement in guarded and targets & constants and isinstance(statement.value, Constant):
                return False
        if uses.assigns & needed or uses.stores & needed or uses.calls & SETTINGS or "*" in uses.assigns:
            return True
        if name not in uses.calls and uses.receivers & needed or "setrecursionlimit" in direct[statement].calls:
            return True
        # As in "fill(table)".
        if name not in uses.calls and direct[statement].commands & helpers.keys() and direct[statement].reads & needed & data:
            return True
        # A loop that shows a counter after each call is only trying the function.
        memos = state - (direct[statement].reads & own.assigns - own.stores - own.receivers)
        fills_memo = isinstance(statement, (For, While)) and name in uses.commands and memos
        mutates = uses.stores or uses.calls & mutators or uses.commands - helpers.keys() - OUTSIDE_WORLD - {name}
        changed = uses.stores | uses.receivers
        if changed and changed <= prepared - needed - uses.assigns and uses.commands <= mutators & uses.attributes:
            mutates = uses.calls & helpers.keys()
        is_alias = isinstance(statement, Assign) and isinstance(statement.value, (Name, Attribute, Subscript))
        return fills_memo or (mutates or is_alias) and uses.reads & needed & data

    known = None
    while known != len(needed):
        known = len(needed)
        for statement, uses in reversed(list(effects.items())):
            if is_needed(statement, uses):
                trial.discard(statement)
                del effects[statement]
                needed |= uses.reads - direct[statement].assigns
                if isinstance(statement, Assign):
                    needed |= uses.assigns
    return trial
`;

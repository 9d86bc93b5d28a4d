/** The Python grader's module that builds linked lists and trees, and describes results that are not plain JSON. */
import { REPLY } from "../../../protocol/model/functions/grader-contract.ts";
import { DESCRIBED_DEPTH_MAX } from "./types.ts";

export const NODES = {
  ListNode: `class ListNode:
    def __init__(self, val=0, next=None):
        self.val = val
        self.next = next

`,
  TreeNode: `class TreeNode:
    def __init__(self, val=0, left=None, right=None):
        self.val = val
        self.left = left
        self.right = right

`,
};

export const PYTHON_VALUES = `import collections.abc as abc, decimal, json, numbers, reprlib

${NODES.ListNode}${NODES.TreeNode}class Cycle(Exception):
    pass

def maker_of(node_class):
    """The submission's own constructor may demand the links too."""
    init = node_class.__init__
    count = init.__code__.co_argcount - 1 if hasattr(init, "__code__") else 0
    links = [None] * (count - len(getattr(init, "__defaults__", None) or ()) - 1)
    return (lambda value: node_class(value, *links)) if links else node_class

made = []

def link(values, make, index):
    nodes = list(map(make, values))
    made.extend(nodes)
    nodes.append(None if index is None else made[index])
    for node, following in zip(nodes, nodes[1:]):
        node.next = following
    return nodes[0]

def plant(values, make, index):
    if index is not None:
        return made[index]
    nodes = []
    for i, value in enumerate(values):
        if value is not None:
            nodes.append(make(value))
            if i > 0:
                setattr(nodes[(i - 1) // 2], "left" if i % 2 else "right", nodes[-1])
    made.extend(nodes)
    return nodes[0] if nodes else None

def describe_linked(node, depth):
    values, mark = [], None
    while node is not None and node is not mark:
        if len(values) & len(values) - 1 == 0:
            mark, pos = node, len(values)
        values.append(node.val)
        node = node.next
    return "ListNode" + describe(values, depth) + ("" if node is None else f", pos = {pos}")

def tree_values(root):
    paths = [(root, None, 0)]
    while paths:
        node, mark, depth = paths.pop()
        if node is None:
            continue
        if node is mark:
            raise Cycle
        if depth & depth - 1 == 0:
            mark = node
        paths += (node.left, mark, depth + 1), (node.right, mark, depth + 1)
    nodes = [root]
    for node in nodes:
        if node is not None:
            nodes += node.left, node.right
    while nodes[-1] is None:
        nodes.pop()
    # A node without a value must not pass for a missing node.
    return [None if node is None else ... if node.val is None else node.val for node in nodes]

def describe(value, depth=0):
    if type(value) is int and value.bit_length() < 1024:
        return str(value)
    if isinstance(value, int) and value.bit_length() > 1024:
        return "<a huge integer>"
    if value is None or isinstance(value, (str, int, float)):
        return json.dumps(value, ensure_ascii=False)
    if depth > ${DESCRIBED_DEPTH_MAX}:
        return "..."
    if isinstance(value, complex) and value.imag == 0:
        return describe(value.real)
    if isinstance(value, numbers.Rational) and value.denominator == 1:
        return describe(value.numerator)
    if isinstance(value, numbers.Rational):
        digits = len(str(value.denominator)) + len(str(value.numerator)) + 20
        value = decimal.Context(digits).divide(value.numerator, value.denominator)
    if isinstance(value, decimal.Decimal):
        return format(value, "f")
    if isinstance(value, abc.Mapping):
        return "{" + ", ".join([describe(k, depth + 1) + ": " + describe(v, depth + 1) for k, v in value.items()]) + "}"
    if hasattr(value, "val") and hasattr(value, "left"):
        return "TreeNode" + describe(tree_values(value), depth)
    if hasattr(value, "val") and hasattr(value, "next"):
        return describe_linked(value, depth)
    if isinstance(value, (abc.Collection, abc.Iterator)) and not isinstance(value, (bytes, bytearray)):
        is_unordered = isinstance(value, (set, frozenset))
        return ("Set[" if is_unordered else "[") + ", ".join([describe(each, depth + 1) for each in value]) + "]"
    return "<" + type(value).__name__ + ">"

def reply_for(result):
    try:
        return ${REPLY.described}, describe(result)
    except Cycle:
        return ${REPLY.cycle}, ""
    except AttributeError as error:
        if error.name not in ("val", "next", "left", "right"):
            raise
        return ${REPLY.otherType}, "a node that links to " + reprlib.repr(error.obj)
`;

"""The parts of PyPy's own module that solutions use for speed, with the same results in CPython."""
from . import builders, intop


def newlist_hint(size):
    return []


def resizelist_hint(items, size):
    pass


def newdict(kind):
    return {}


def reversed_dict(mapping):
    return reversed(mapping)

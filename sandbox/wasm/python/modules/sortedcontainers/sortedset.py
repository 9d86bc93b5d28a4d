"""A sorted set is a set and a sorted list of the same values."""
from collections.abc import MutableSet, Sequence
from itertools import chain

from .sortedlist import SEARCHES, SortedList


def _combination(operation):
    def method(self, *others):
        return type(self)(operation(self._set, *others), self.key)
    return method


class SortedSet(MutableSet, Sequence):
    def __init__(self, iterable=None, key=None):
        self.key = key
        self._set = set(() if iterable is None else iterable)
        self._list = SortedList(self._set, key)
        for name in SEARCHES:
            setattr(self, name, getattr(self._list, name))

    def __contains__(self, value):
        return value in self._set

    def __len__(self):
        return len(self._set)

    def __iter__(self):
        return iter(self._list)

    def __reversed__(self):
        return reversed(self._list)

    def __getitem__(self, index):
        return self._list[index]

    def __delitem__(self, index):
        self._set.difference_update(self._list[index] if type(index) is slice else [self._list[index]])
        del self._list[index]

    def add(self, value):
        if value not in self._set:
            self._set.add(value)
            self._list.add(value)

    def discard(self, value):
        if value in self._set:
            self.remove(value)

    def remove(self, value):
        self._set.remove(value)
        self._list.remove(value)

    def pop(self, index=-1):
        value = self._list.pop(index)
        self._set.remove(value)
        return value

    def clear(self):
        self._set.clear()
        self._list.clear()

    def count(self, value):
        return int(value in self._set)

    def copy(self):
        return type(self)(self._set, self.key)

    def issubset(self, other):
        return self._set.issubset(other)

    def issuperset(self, other):
        return self._set.issuperset(other)

    def update(self, *others):
        new = set(chain(*others)) - self._set
        self._set |= new
        self._list.update(new)
        return self

    def difference_update(self, *others):
        for value in set(chain(*others)):
            self.discard(value)
        return self

    def intersection_update(self, *others):
        return self.difference_update(self._set - self._set.intersection(*others))

    def symmetric_difference_update(self, other):
        other = set(other)
        new = other - self._set
        return self.difference_update(other).update(new)

    def __reduce__(self):
        return type(self), (self._set, self.key)

    def __repr__(self):
        return f"{type(self).__name__}({list(self)!r}{'' if self.key is None else f', key={self.key!r}'})"

    union = __or__ = __ror__ = _combination(set.union)
    intersection = __and__ = __rand__ = _combination(set.intersection)
    difference = __sub__ = _combination(set.difference)
    symmetric_difference = __xor__ = __rxor__ = _combination(set.symmetric_difference)
    __ior__, __iand__, __isub__, __ixor__ = update, intersection_update, difference_update, symmetric_difference_update
    __copy__ = copy

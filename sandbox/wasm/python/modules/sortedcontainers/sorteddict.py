"""A sorted dictionary is a dictionary and a sorted list of its keys."""
from collections.abc import ItemsView, KeysView, Sequence, ValuesView

from .sortedlist import SEARCHES, SortedList
from .sortedset import SortedSet

_ABSENT = object()


class SortedDict(dict):
    def __init__(self, *args, **kwargs):
        has_key = bool(args) and (args[0] is None or callable(args[0]))
        self.key = args[0] if has_key else None
        dict.update(self, *args[has_key:], **kwargs)
        self._list = SortedList(dict.__iter__(self), self.key)
        for name in SEARCHES:
            setattr(self, name, getattr(self._list, name))

    def __iter__(self):
        return iter(self._list)

    def __reversed__(self):
        return reversed(self._list)

    def __setitem__(self, key, value):
        if key not in self:
            self._list.add(key)
        dict.__setitem__(self, key, value)

    def __delitem__(self, key):
        dict.__delitem__(self, key)
        self._list.remove(key)

    def clear(self):
        dict.clear(self)
        self._list.clear()

    def copy(self):
        return type(self)(self.key, dict.items(self))

    @classmethod
    def fromkeys(cls, iterable, value=None):
        return cls((key, value) for key in iterable)

    def keys(self):
        return SortedKeysView(self)

    def items(self):
        return SortedItemsView(self)

    def values(self):
        return SortedValuesView(self)

    def pop(self, key, default=_ABSENT):
        if key in self:
            self._list.remove(key)
        elif default is not _ABSENT:
            return default
        return dict.pop(self, key)

    def popitem(self, index=-1):
        if not self:
            raise KeyError("popitem(): dictionary is empty")
        key = self._list.pop(index)
        return key, dict.pop(self, key)

    def peekitem(self, index=-1):
        key = self._list[index]
        return key, self[key]

    def setdefault(self, key, default=None):
        if key not in self:
            self[key] = default
        return self[key]

    def update(self, *args, **kwargs):
        pairs = dict(*args, **kwargs)
        self._list.update(key for key in pairs if key not in self)
        dict.update(self, pairs)

    def __or__(self, other):
        return type(self)(self.key, {**self, **other})

    def __ror__(self, other):
        return type(self)(self.key, {**other, **self})

    def __ior__(self, other):
        self.update(other)
        return self

    def __reduce__(self):
        return type(self), (self.key, dict(dict.items(self)))

    def __repr__(self):
        items = ", ".join(f"{key!r}: {self[key]!r}" for key in self)
        return f"{type(self).__name__}({'' if self.key is None else f'{self.key!r}, '}{{{items}}})"

    __copy__ = copy


class _View(Sequence):
    def __getitem__(self, index):
        keys = self._mapping._list[index]
        return list(map(self._entry, keys)) if type(index) is slice else self._entry(keys)

    def __delitem__(self, index):
        keys = self._mapping._list[index]
        for key in keys if type(index) is slice else [keys]:
            del self._mapping[key]

    def __reversed__(self):
        return map(self._entry, reversed(self._mapping))

    @classmethod
    def _from_iterable(cls, values):
        return SortedSet(values)


class SortedKeysView(KeysView, _View):
    _from_iterable = _View._from_iterable

    def _entry(self, key):
        return key


class SortedItemsView(ItemsView, _View):
    _from_iterable = _View._from_iterable

    def _entry(self, key):
        return key, self._mapping[key]


class SortedValuesView(ValuesView, _View):
    def _entry(self, key):
        return self._mapping[key]

"""A sorted list is a list of short sorted buckets. A Fenwick tree over their lengths finds positions."""
import operator
from bisect import bisect_left, bisect_right
from collections.abc import MutableSequence, Sequence
from itertools import chain

# A bucket is split when it has more than twice as many values.
_BUCKET = 1000


def _comparison(compare):
    def method(self, other):
        return compare(list(self), list(other)) if isinstance(other, Sequence) else NotImplemented
    return method


def _unsupported(advice):
    def method(self, *args):
        raise NotImplementedError(f"use {advice} instead")
    return method


class SortedList(MutableSequence):
    def __new__(cls, iterable=None, key=None):
        return object.__new__(SortedKeyList if cls is SortedList and key is not None else cls)

    def __init__(self, iterable=None, key=None):
        self.key = key
        self._fill([] if iterable is None else iterable)

    def _fill(self, iterable):
        key = self.key
        values = sorted(iterable, key=key)
        self._len = len(values)
        self._buckets = [values[at:at + _BUCKET] for at in range(0, len(values), _BUCKET)]
        # Without a key function, the values are their own keys and the two lists are one.
        self._keys = self._buckets if key is None else [list(map(key, bucket)) for bucket in self._buckets]
        self._lasts = [keys[-1] for keys in self._keys]
        # The tree is built when a position is first needed, and dropped when the number of buckets changes.
        self._tree = None

    def _build_tree(self):
        tree = self._tree = list(map(len, self._buckets))
        for node in range(len(tree)):
            parent = node | node + 1
            if parent < len(tree):
                tree[parent] += tree[node]
        return tree

    def _resized(self, bucket, change):
        tree = self._tree
        size = len(tree)
        while bucket < size:
            tree[bucket] += change
            bucket |= bucket + 1

    def _position(self, bucket, offset):
        if bucket:
            tree = self._tree or self._build_tree()
            while bucket:
                offset += tree[bucket - 1]
                bucket &= bucket - 1
        return offset

    def _locate(self, index):
        """Returns the bucket and the offset of a position."""
        if index < 0:
            index += self._len
        if not 0 <= index < self._len:
            raise IndexError("list index out of range")
        buckets = self._buckets
        if index < len(buckets[0]):
            return 0, index
        offset = index - self._len + len(buckets[-1])
        if offset >= 0:
            return len(buckets) - 1, offset
        tree = self._tree or self._build_tree()
        bucket, size = 0, len(tree)
        step = 1 << size.bit_length() - 1
        while step:
            if bucket + step <= size and tree[bucket + step - 1] <= index:
                bucket += step
                index -= tree[bucket - 1]
            step >>= 1
        return bucket, index

    def _find(self, value):
        """Returns the bucket and the offset of the first equal value, or None."""
        key = value if self.key is None else self.key(value)
        for bucket in range(bisect_left(self._lasts, key), len(self._lasts)):
            keys = self._keys[bucket]
            offset = bisect_left(keys, key)
            while offset < len(keys):
                if keys[offset] != key:
                    return None
                if self.key is None or self._buckets[bucket][offset] == value:
                    return bucket, offset
                offset += 1
        return None

    def _delete(self, bucket, offset):
        values, keys = self._buckets[bucket], self._keys[bucket]
        value = values.pop(offset)
        if keys is not values:
            del keys[offset]
        self._len -= 1
        if keys:
            self._lasts[bucket] = keys[-1]
            if self._tree:
                self._resized(bucket, -1)
        else:
            del self._buckets[bucket], self._lasts[bucket]
            if keys is not values:
                del self._keys[bucket]
            self._tree = None
        return value

    def add(self, value):
        key = value if self.key is None else self.key(value)
        lasts = self._lasts
        if not lasts:
            return self._fill([value])
        bucket = bisect_right(lasts, key)
        if bucket == len(lasts):
            bucket -= 1
            lasts[bucket] = key
        values, keys = self._buckets[bucket], self._keys[bucket]
        offset = bisect_right(keys, key)
        values.insert(offset, value)
        if keys is not values:
            keys.insert(offset, key)
        self._len += 1
        if len(values) > 2 * _BUCKET:
            self._buckets[bucket:bucket + 1] = values[:_BUCKET], values[_BUCKET:]
            if keys is not values:
                self._keys[bucket:bucket + 1] = keys[:_BUCKET], keys[_BUCKET:]
            lasts.insert(bucket, keys[_BUCKET - 1])
            self._tree = None
        elif self._tree:
            self._resized(bucket, 1)

    def update(self, iterable):
        values = list(iterable)
        if 4 * len(values) >= self._len:
            return self._fill(chain(self, values))
        for value in values:
            self.add(value)

    def clear(self):
        self._fill([])

    def discard(self, value):
        found = self._find(value)
        if found:
            self._delete(*found)

    def remove(self, value):
        found = self._find(value)
        if not found:
            raise ValueError(f"{value!r} not in list")
        self._delete(*found)

    def pop(self, index=-1):
        return self._delete(*self._locate(index))

    def __contains__(self, value):
        return self._find(value) is not None

    def __len__(self):
        return self._len

    def __iter__(self):
        return chain.from_iterable(self._buckets)

    def __reversed__(self):
        return chain.from_iterable(map(reversed, reversed(self._buckets)))

    def __getitem__(self, index):
        if type(index) is not slice:
            bucket, offset = self._locate(index)
            return self._buckets[bucket][offset]
        start, stop, step = index.indices(self._len)
        return list(self.islice(start, stop)) if step == 1 else [self[at] for at in range(start, stop, step)]

    def __delitem__(self, index):
        positions = sorted(range(*index.indices(self._len)), reverse=True) if type(index) is slice else [index]
        for position in positions:
            self._delete(*self._locate(position))

    def bisect_key_left(self, key):
        bucket = bisect_left(self._lasts, key)
        return self._len if bucket == len(self._lasts) else self._position(bucket, bisect_left(self._keys[bucket], key))

    def bisect_key_right(self, key):
        bucket = bisect_right(self._lasts, key)
        return self._len if bucket == len(self._lasts) else self._position(bucket, bisect_right(self._keys[bucket], key))

    bisect_left = bisect_key_left
    bisect = bisect_right = bisect_key = bisect_key_right

    def count(self, value):
        return self.bisect_right(value) - self.bisect_left(value)

    def index(self, value, start=None, stop=None):
        start, stop, _ = slice(start, stop).indices(self._len)
        for position in range(max(start, self.bisect_left(value)), min(stop, self.bisect_right(value))):
            if self[position] == value:
                return position
        raise ValueError(f"{value!r} is not in list")

    def islice(self, start=None, stop=None, reverse=False):
        start, stop, _ = slice(start, stop).indices(self._len)
        if start >= stop:
            return iter(())
        (first, low), (last, high) = self._locate(start), self._locate(stop - 1)

        def values(bucket):
            items = self._buckets[bucket]
            offsets = range(low if bucket == first else 0, high + 1 if bucket == last else len(items))
            return map(items.__getitem__, reversed(offsets) if reverse else offsets)

        return chain.from_iterable(map(values, range(last, first - 1, -1) if reverse else range(first, last + 1)))

    def irange_key(self, min_key=None, max_key=None, inclusive=(True, True), reverse=False):
        start = stop = None
        if min_key is not None:
            start = self.bisect_key_left(min_key) if inclusive[0] else self.bisect_key_right(min_key)
        if max_key is not None:
            stop = self.bisect_key_right(max_key) if inclusive[1] else self.bisect_key_left(max_key)
        return self.islice(start, stop, reverse)

    def irange(self, minimum=None, maximum=None, inclusive=(True, True), reverse=False):
        bounds = [bound if bound is None or self.key is None else self.key(bound) for bound in (minimum, maximum)]
        return self.irange_key(*bounds, inclusive, reverse)

    def copy(self):
        return type(self)(self, self.key)

    def __add__(self, other):
        return type(self)(chain(self, other), self.key)

    def __iadd__(self, other):
        self.update(other)
        return self

    def __mul__(self, times):
        return type(self)(list(self) * times, self.key)

    def __imul__(self, times):
        self._fill(list(self) * times)
        return self

    def __reduce__(self):
        return type(self), (list(self), self.key)

    def __repr__(self):
        return f"{type(self).__name__}({list(self)!r}{'' if self.key is None else f', key={self.key!r}'})"

    __copy__, __radd__, __rmul__ = copy, __add__, __mul__
    __eq__, __ne__, __lt__, __le__, __gt__, __ge__ = map(
        _comparison, (operator.eq, operator.ne, operator.lt, operator.le, operator.gt, operator.ge))
    append = insert = __setitem__ = _unsupported("add(value)")
    extend = _unsupported("update(values)")
    reverse = _unsupported("reversed(list)")


class SortedKeyList(SortedList):
    def __init__(self, iterable=None, key=None):
        super().__init__(iterable, key or (lambda value: value))

    def bisect_left(self, value):
        return self.bisect_key_left(self.key(value))

    def bisect_right(self, value):
        return self.bisect_key_right(self.key(value))

    bisect = bisect_right

    def count(self, value):
        return sum(each == value for each in self.irange(value, value))


SortedListWithKey = SortedKeyList

# Sorted sets and dictionaries take these methods from the list that they keep.
SEARCHES = "bisect bisect_left bisect_right bisect_key bisect_key_left bisect_key_right index irange irange_key islice".split()

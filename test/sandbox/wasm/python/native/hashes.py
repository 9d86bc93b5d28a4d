"""Hashes, and the order of sets after every operation."""
import dataclasses, datetime, enum, random, sys, weakref, zlib
from collections import UserString, namedtuple
from decimal import Decimal
from fractions import Fraction


@dataclasses.dataclass(frozen=True)
class Point:
    x: int
    y: int


@dataclasses.dataclass
class Own:
    value: int
    calls = 0

    def __hash__(self):
        Own.calls += 1
        return self.value


class Subset(set):
    __slots__ = ("name",)


def digest(value):
    return zlib.crc32(repr(value).encode())


Pair, Color = namedtuple("Pair", "a b"), enum.Enum("Color", "RED GREEN BLUE")
edges = [sign * (2**power + near) for power in (0, 30, 31, 32, 60, 61, 62, 63, 64, 200) for near in (-2, -1, 0, 1) for sign in (1, -1)]
KINDS = {
    "int": lambda n: n,
    "packed": lambda n: n << 32 | n % 3,
    "float": lambda n: n / 7,
    "tiny float": lambda n: n * 5e-324,
    "complex": lambda n: complex(n, n % 5 / 4),
    "str": lambda n: str(n) * (n % 4) + "aé€😀"[: n % 5],
    "bytes": lambda n: str(n).encode(),
    "tuple": lambda n: (n, n % 7),
    "nested": lambda n: (str(n), (n / 2, None, True), (), Color(n % 3 + 1)),
    "namedtuple": lambda n: Pair(n, -1),
    "frozenset": lambda n: frozenset({n, (n, 1), "a"}),
    "range": lambda n: range(n % 3, n),
    "slice": lambda n: slice(n, None, 2),
    "Fraction": lambda n: Fraction(n, 12),
    "Decimal": lambda n: Decimal(n).scaleb(n % 9 - 4),
    "dataclass": lambda n: Point(n, 2),
    "__hash__": Own,
    "timedelta": lambda n: datetime.timedelta(seconds=n % 10**9),
    "date": lambda n: datetime.date.fromordinal(n % 10**6 + 1),
    "datetime": lambda n: datetime.datetime.fromtimestamp(n % 10**10, datetime.UTC),
}
for name, make in KINDS.items():
    random.seed(1)
    keys = [make(n) for n in edges + list(range(-20, 200))]
    orders = []
    for size in (3, 4, 4, 4, 7, 18, 70, 200):
        a, b = (set(random.choices(keys[: 4 * size], k=size)) for _ in "ab")
        orders += map(list, (a, a | b, a & b, a - b, a ^ b, a.copy(), set(dict.fromkeys(a)), Subset(b)))
        for change in (a.symmetric_difference_update, a.intersection_update, a.update, a.difference_update):
            change(b)
            a.update(random.sample(keys, 3))
            orders.append([a.pop(), *a, hash(frozenset(a)), a in {frozenset(a)}, a <= b, sum(key in a for key in b)])
    print(name, hash(keys[25]), digest([(hash(key), key.__hash__()) for key in keys]), digest(orders))

for n in 3, 2**31, 2**32, 2**40, -(2**63):
    equal = [n, float(n), complex(n), Fraction(n), Decimal(n)]
    print(len(set(equal)), len(dict.fromkeys(equal)), len({(each, 1) for each in equal}))
print(UserString("abc") in {"abc"}, memoryview(b"abc") in {b"abc"}, hash(-1e999), hash(Decimal("inf")), sys.hash_info)

Own.calls = 0
print(len({Own(n << 35) for n in range(500)}), Own.calls)
words = [str(n * n) for n in range(9000)]
print(digest(list(set(words))), digest([hash((word,)) for word in words]), weakref.ref(a)() is a)

seen, table = set(), {}
for n in range(60000):
    key = (n % 199 - 99) << 54 | n % 101
    seen.add(key)
    table[key] = table.get(key, 0) + (key + 1 in seen)
print(digest(list(seen)), digest(table))

for seed in 0.1, 2**40, "text":
    random.seed(seed)
    print(random.random())
for bad in [], (1, {}), Own("text"), Decimal("sNaN"), type("Bare", (), {"__hash__": None})():
    for use in hash, set().add:
        try:
            use(bad)
        except TypeError as error:
            print(error)

"""Everything that takes or returns a size or an index, with `n` around 2**31, 2**32 and 2**63."""
import csv, decimal, heapq, io, math, operator, random, re, struct, textwrap, zlib
from array import array
from bisect import *
from collections import *
from functools import lru_cache
from itertools import *


class Squares:
    def __init__(self, n): self.n = n
    def __len__(self): return self.n
    def __getitem__(self, i): return i * i


def after(target, method, *args):
    return getattr(target, method)(*args), target


EXPRESSIONS = """
len(range(n)), range(0, n, 7).__len__(), operator.length_hint(range(n)), bool(range(n))
[len(range(n)) for _ in range(99)][-1], len(Squares(n)), bool(Squares(n))
[i for _ in range(9) for i in range(n, n - 3, -1)]
range(n)[-1], range(n)[::n // 3], range(n).index(n - 1), next(reversed(range(n))), slice(-3).indices(n)
bisect_left(range(n), n // 3 * 2), bisect_right(range(n), n, key=lambda x: x * x)
bisect_left(range(2**70), n - 5, 0, n), bisect(range(2**70), 5, lo=n - 9, hi=n)
bisect_left(Squares(n), n * n // 2), bisect(a=Squares(n), x=49)
bisect([1, 2], 1, n)
random.sample(range(n), 3), random.choice(range(n)), random.choices(range(n), k=2), random.randrange(n)
after(deque(range(7)), "rotate", n), after(deque(), "rotate", n)
list(deque("abc", n))
[after(each, "insert", n, 1) for each in ([0], deque([0]), array("i", [0]), bytearray(1))]
[0].pop(n)
[0][n]
"abc"[n:], "abc"[:n], "abc"[::n], "abc".find("c", 0, n)
[] * n, "" * n, () * n
[(each.split(None, n), each.rsplit(None, n), each.replace(each[:1], each, n)) for each in ("a a", b"a a", bytearray(b"a a"))]
"a".center(-abs(n)), "a".ljust(-abs(n)), "a".zfill(-abs(n))
list(islice("abc", n)), list(islice("abc", n, None)), list(islice("abc", 1, None, min(n, 2**62)))
list(zip("ab", repeat(0, n))), list(islice(count(n), 3)), list(enumerate("abc", n))
re.sub("a", "b", "aa", count=n), re.split("a", "bab", maxsplit=n), re.compile("a").findall("aa", 0, n)
io.StringIO("a").read(n), io.BytesIO(b"a").readline(n), io.BytesIO(b"a").readlines(n)
lru_cache(n)(abs)(-1), heapq.nlargest(n, iter("abc")), Counter("aab").most_common(n), textwrap.wrap("a b", n)
sum([n, 0.1, 0.2, -n, 0.3] if abs(n) < 2**60 else []), sum([n // 9] * 99 + [True]), sum([-n // 9] * 99 + [n])
csv.field_size_limit(n) and None
round(1.25, n), math.comb(n, 2), math.perm(n, 2), math.isqrt(n), sum([n, n]), math.prod([n, n]), 5 >> n, 0 << n
[struct.pack(code, n) for code in "lLnNP"], array("l", [n]), memoryview(array("q", [n])).cast("B").cast("l")[0]
decimal.Context(prec=n % 10**18, Emax=n % 10**18, Emin=-(n % 10**18)).multiply(n, n)
"""
for expression in EXPRESSIONS.strip().split("\n"):
    results = []
    for n in [sign * (2**power + near) for power in (31, 32, 63) for near in (-1, 0, 1) for sign in (1, -1)]:
        random.seed(1)
        try:
            results.append(eval(expression))
        except (IndexError, OverflowError, ValueError, struct.error) as error:
            results.append(type(error))
    print(expression[:60], zlib.crc32(repr(results).encode()))

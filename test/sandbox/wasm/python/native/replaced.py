"""What the sandbox replaces or adapts, against the original."""
import doctest, random, sys, threading, zlib
from functools import cache, lru_cache
from sys import setrecursionlimit

FUNCTIONS = [
    lambda a: repr(a),
    lambda a=0, b=[]: repr((a, b)),
    lambda a, /, b=1, *, c=2: repr((a, b, c)),
    lambda *args, **keywords: repr((args, keywords)),
    lambda: None,
    cache(lambda a: repr(a)),
]
VALUES = [1, 1.0, True, "a", (1,), (1, 1), 2**40, []]
for maxsize in None, 0, 3:
    for typed in False, True:
        random.seed(1)
        results = []
        for function in FUNCTIONS:
            cached = lru_cache(maxsize, typed)(function)
            for step in range(150):
                args = random.choices(VALUES, k=random.choice([0, 1, 1, 1, 2]))
                keywords = dict.fromkeys(random.sample("abc", random.choice([0, 0, 0, 1, 2])), 1)
                try:
                    results.append(cached(*args, **keywords))
                except TypeError:
                    results.append("TypeError")
                results.append(cached.cache_info())
                if step == 120:
                    cached.cache_clear()
            results.append((cached.cache_parameters(), cached.__wrapped__ is function, cached.__name__))
        print(maxsize, typed, zlib.crc32(repr(results).encode()))


class Stairs:
    @cache
    def depth(self, n):
        """
        >>> Stairs().depth(3)
        3
        >>> Stairs().depth(4)
        4
        """
        return n and self.depth(n - 1) + 1


setrecursionlimit(3000)
print(Stairs().depth(2900), sys.getrecursionlimit(), doctest.testmod())
threading.stack_size(2**26)
thread = threading.Thread(target=lambda: print(threading.current_thread().name), name="worker")
thread.start()
thread.join()
print(thread.is_alive(), threading.current_thread().name)

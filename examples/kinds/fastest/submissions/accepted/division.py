# Correct, but slower than the sieve.
from math import isqrt

n = int(input())
print(sum(all(k % d for d in range(2, isqrt(k) + 1)) for k in range(2, n + 1)))

from math import isqrt

n = int(input())
is_prime = bytearray([0, 0]) + bytearray([1]) * (n - 1)
for p in range(2, isqrt(n) + 1):
    if is_prime[p]:
        is_prime[p * p :: p] = bytes(len(range(p * p, n + 1, p)))
print(is_prime.count(1))

import bisect

numbers = []
seed = 1
for _ in range(60_000):
    seed = seed * 48_271 % 2_147_483_647
    bisect.insort(numbers, seed)
print(numbers[0])

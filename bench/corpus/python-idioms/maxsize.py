import sys

n = 3000
best = [0] + [sys.maxsize] * n
for i in range(n):
    weight, price = i % 3 * 7 + 7, i * i % 1009
    for j in range(n, weight - 1, -1):
        best[j] = min(best[j], best[j - weight] + price)
print(sum(each for each in best if each < sys.maxsize))

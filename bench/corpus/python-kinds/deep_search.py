import sys

sys.setrecursionlimit(10**6)
n = 400_000
neighbours = [[] for _ in range(n)]
for i in range(1, n):
    neighbours[i].append(i - 1)
    neighbours[i - 1].append(i)


def size(node, parent):
    total = 1
    for child in neighbours[node]:
        if child != parent:
            total += size(child, node)
    return total


print(size(0, -1))

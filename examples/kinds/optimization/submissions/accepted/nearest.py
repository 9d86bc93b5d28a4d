# Always walks to the nearest village that is left.
n = int(input())
villages = {number: tuple(map(int, input().split())) for number in range(1, n + 1)}
order = [1]
x, y = villages.pop(1)
while villages:
    order.append(min(villages, key=lambda v: abs(villages[v][0] - x) + abs(villages[v][1] - y)))
    x, y = villages.pop(order[-1])
print(*order)

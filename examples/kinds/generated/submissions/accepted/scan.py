input()
ending_here, totals = 0, []
for profit in map(int, input().split()):
    ending_here = max(ending_here, 0) + profit
    totals.append(ending_here)
print(max(totals))

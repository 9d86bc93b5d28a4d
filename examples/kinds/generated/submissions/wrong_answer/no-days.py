# It prints 0 if every day has a loss.
input()
ending_here = best = 0
for profit in map(int, input().split()):
    ending_here = max(ending_here + profit, 0)
    best = max(best, ending_here)
print(best)

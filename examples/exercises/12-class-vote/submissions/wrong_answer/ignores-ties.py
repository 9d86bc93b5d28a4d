votes = [input() for _ in range(int(input()))]
print(max(votes, key=votes.count))

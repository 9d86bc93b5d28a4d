votes = {}
for _ in range(int(input())):
    place = input()
    votes[place] = votes.get(place, 0) + 1
print(max(sorted(votes), key=votes.get))

days = int(input())
warmest = 0
answer = 1
for day, word in enumerate(input().split(), 1):
    if int(word) > warmest:
        warmest = int(word)
        answer = day
print(answer)

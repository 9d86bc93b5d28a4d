text = "a" * 20_000
suffixes = [text[i:] + "b" for i in range(300)]
smaller = 0
for _ in range(5):
    for left in suffixes:
        for right in suffixes:
            smaller += left < right
print(smaller)

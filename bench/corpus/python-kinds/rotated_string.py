text = "abcde" * 20_000
for _ in range(100_000):
    text = text[1:] + text[0]
print(text[:5])

role, rounds = input().split()
for _ in range(int(rounds)):
    if role == "ada":
        x = int(input())
        print(3, *(100 * i + x // 100**i % 100 for i in range(3)), flush=True)
    else:
        _, *cards = map(int, input().split())
        print(sum(card % 100 * 100 ** (card // 100) for card in cards), flush=True)

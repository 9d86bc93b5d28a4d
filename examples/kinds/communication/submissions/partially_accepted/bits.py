# One postcard for each bit of x that is set.
role, rounds = input().split()
for _ in range(int(rounds)):
    if role == "ada":
        x = int(input())
        bits = [bit for bit in range(20) if x >> bit & 1]
        print(len(bits), *bits, flush=True)
    else:
        _, *bits = map(int, input().split())
        print(sum(1 << bit for bit in bits), flush=True)

# It relies on the order of the postcards.
role, rounds = input().split()
for _ in range(int(rounds)):
    if role == "ada":
        print(2, *divmod(int(input()), 1000), flush=True)
    else:
        _, high, low = map(int, input().split())
        print(1000 * high + low, flush=True)

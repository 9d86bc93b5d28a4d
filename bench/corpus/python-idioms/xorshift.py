def main():
    x, mask = 88172645463325252, 2**64 - 1
    for _ in range(1000000):
        x ^= x << 13 & mask
        x ^= x >> 7
        x ^= x << 17 & mask
    print(x)


main()

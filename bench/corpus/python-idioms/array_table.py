from array import array


def main():
    n = 3000
    ways = array("i", [1]) * n
    for _ in range(n):
        for j in range(1, n):
            ways[j] = (ways[j] + ways[j - 1]) % 1000000007
    print(ways[-1])


main()

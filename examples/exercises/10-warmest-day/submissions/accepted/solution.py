days = int(input())
temperatures = [int(word) for word in input().split()]
print(temperatures.index(max(temperatures)) + 1)

length = int(input())
width = int(input())
print(2 * (length + width) - 1)

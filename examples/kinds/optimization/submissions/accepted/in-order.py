# Valid, but long.
print(*range(1, int(input()) + 1))

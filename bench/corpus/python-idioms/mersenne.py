M, B = 2**61 - 1, 1234567890123456789
h = 0
for c in range(3000000):
    h = (h * B + c) % M
print(h)

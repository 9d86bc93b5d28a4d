M, MASK30, MASK31 = 2**61 - 1, 2**30 - 1, 2**31 - 1


def multiply(a, b):
    au, ad, bu, bd = a >> 31, a & MASK31, b >> 31, b & MASK31
    middle = ad * bu + au * bd
    return reduced(au * bu * 2 + (middle >> 30) + ((middle & MASK30) << 31) + ad * bd)


def reduced(x):
    result = (x >> 61) + (x & M)
    return result - M if result >= M else result


h = 0
for c in range(2000000):
    h = reduced(multiply(h, 1234567890123456789) + c)
print(h)

import bisect, sys, zlib

# A difference at every place of a block, at every alignment, and just beyond the end.
signs = []
for length in (15, 16, 17, 63, 64, 65, 72, 137):
    for start in range(3):
        same = bytes(i * 7 % 251 + 1 for i in range(start + length))
        for place in range(start, start + length):
            for change in (-1, 1):
                other = bytearray(same)
                other[place] += change
                left, right = same[start:], bytes(other[start:])
                signs += [left < right, left == right, left.decode("latin-1") > right.decode("latin-1")]
                signs.append(other.startswith(same[start:place], start))
print(len(signs), sum(signs), zlib.crc32(bytes(signs)))

item = object()
before = sys.getrefcount(item)
items, model = [], []
for i in range(400):
    index = i * 37 % 101 - 30
    value = item if i % 3 == 0 else i * 1000
    items.insert(index, value)
    model[index:index] = [value]
    if i % 50 == 49:
        del items[::2], model[::2]
    assert items == model
del model, value
print(len(items), sys.getrefcount(item) - before == items.count(item))

numbers = []
for i in range(300):
    bisect.insort(numbers, i * 7919 % 1009)
print(numbers == sorted(i * 7919 % 1009 for i in range(300)))

def sub(a, b):
    return a[0] - b[0], a[1] - b[1]


def cross(a, b):
    (x, y), (u, v) = a, b
    return x * v - y * u


def turn(a, b, c):
    area = cross(sub(b, a), sub(c, a))
    return 1 if area > 0 else -1 if area < 0 else 0


points = [(i * i % 1009, i * 7 % 1013) for i in range(170)]
left = 0
for a in points:
    for b in points:
        for c in points:
            left += turn(a, b, c) > 0
print(left)

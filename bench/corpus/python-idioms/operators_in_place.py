class Point:
    def __init__(self, x, y):
        self.x, self.y = x, y

    def __iadd__(self, other):
        self.x += other.x
        self.y += other.y
        return self

    def __sub__(self, other):
        return Point(self.x - other.x, self.y - other.y)

    def __lt__(self, other):
        return (self.x, self.y) < (other.x, other.y)

    def cross(self, other):
        return self.x * other.y - self.y * other.x


points = [Point(i * i % 1009, i * 7 % 1013) for i in range(1400)]
total, area = Point(0, 0), 0
for p in points:
    for q in points:
        total += q
        if p < q:
            area += (p - q).cross(q)
print(total.x, area)

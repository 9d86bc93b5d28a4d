class Mod:
    P = 998244353

    def __init__(self, value=0):
        self.value = value % Mod.P

    def __add__(self, other):
        return Mod(self.value + (other.value if isinstance(other, Mod) else other))

    def __mul__(self, other):
        return Mod(self.value * (other.value if isinstance(other, Mod) else other))


a, b = Mod(1), Mod(3)
for i in range(2000000):
    a = a * b + b + i
print(a.value)

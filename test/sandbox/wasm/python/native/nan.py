"""A NaN is equal only to its own object, also in a loop that was compiled for other numbers."""
for statement in [
    "pair[0] = pair[1] = x * 0.0",
    "pair = [y := x * 0.0, y]",
    "pair[0] = x * 0.0; pair[1] = float(pair[0])",
    "pair[0] = x * 0.0; pair[1] = max(pair[0], 1.5)",
    "pair[0] = x * 0.0; pair[1] = pair[0] if i else 1.5",
    "pair[0] = x * 0.0; pair[1] = same(pair[0])",
    "pair = list(both(x * 0.0))",
]:
    exec(f"""
same, both = lambda x: x, lambda x: (x, x)
def main():
    pair, found = [0.5, 0.5], 0
    for i in range(150000):
        x = 1.5 if i < 149000 else 1e999
        {statement}
        found += pair.count(pair[0])
    return found""")
    print(statement, main())

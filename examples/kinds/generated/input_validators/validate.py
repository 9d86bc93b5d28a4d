import re
import sys

text = sys.stdin.read()
assert re.fullmatch(r"[1-9][0-9]*\n(0|-?[1-9][0-9]*)( (0|-?[1-9][0-9]*))*\n", text)
n, *profits = map(int, text.split())
assert n == len(profits) <= 1000 and all(abs(profit) <= 1000 for profit in profits)
sys.exit(42)

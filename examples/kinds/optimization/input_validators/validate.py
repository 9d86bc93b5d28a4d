import re
import sys

first, *rest = sys.stdin.readlines()
assert re.fullmatch(r"[1-9][0-9]*\n", first)
assert 3 <= int(first) <= 60 and len(rest) == int(first)
assert all(re.fullmatch(r"(0|[1-9][0-9]{0,2}) (0|[1-9][0-9]{0,2})\n", line) for line in rest)
sys.exit(42)

import re
import sys

line = sys.stdin.read()
assert re.fullmatch(r"[1-9][0-9]*\n", line)
assert 2 <= int(line) <= 10
sys.exit(42)

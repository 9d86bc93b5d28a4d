import re
import sys

line = sys.stdin.read()
assert re.fullmatch(r"[1-9][0-9]*\n", line)
assert int(line) <= 50_000
sys.exit(42)

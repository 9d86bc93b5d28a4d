import re
import sys

text = sys.stdin.read()
assert re.fullmatch(r"((0|[1-9][0-9]{0,5})\n)+", text)
rounds, *numbers = map(int, text.split())
assert 1 <= rounds == len(numbers) <= 1000
sys.exit(42)

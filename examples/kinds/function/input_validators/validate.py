import itertools
import json
import sys

nums, target = json.loads(f"[{sys.stdin.read()}]")
assert 2 <= len(nums) <= 1000 and all(abs(number) <= 10**6 for number in nums)
assert sum(a + b == target for a, b in itertools.combinations(nums, 2)) == 1
sys.exit(42)

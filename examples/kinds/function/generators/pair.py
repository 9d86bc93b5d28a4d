"""Prints the arguments of a test. Only the two numbers that are not multiples of 3 can add up to the target."""
import random
import sys

count, seed = map(int, sys.argv[1:])
random.seed(seed)
nums = [3 * random.randint(-300_000, 300_000) for _ in range(count)]
first, second = random.sample(range(count), 2)
nums[first] += 1
nums[second] += 1
print(f"{nums}, {nums[first] + nums[second]}")

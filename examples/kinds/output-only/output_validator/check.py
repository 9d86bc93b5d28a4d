import sys
from itertools import combinations

input_file, answer_file, feedback = sys.argv[1:4]


def reject(reason):
    with open(feedback + "teammessage.txt", "w") as file:
        file.write(reason)
    sys.exit(43)


n = int(open(input_file).read())
shortest = int(open(answer_file).read().split()[-1])
try:
    marks = [int(word) for word in sys.stdin.buffer.read().split()]
except ValueError:
    reject("the marks must be integers")
if len(marks) != n or marks[0] != 0 or marks != sorted(set(marks)):
    reject(f"expected {n} increasing marks, starting at 0")
distances = [b - a for a, b in combinations(marks, 2)]
if len(set(distances)) < len(distances):
    reject("two pairs of marks are the same distance apart")
with open(feedback + "score_multiplier.txt", "w") as file:
    file.write(str(min(1, shortest / marks[-1])))
sys.exit(42)

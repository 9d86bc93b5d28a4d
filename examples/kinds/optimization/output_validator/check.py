import sys

input_file, _, feedback = sys.argv[1:4]
n, *numbers = map(int, open(input_file).read().split())
villages = list(zip(numbers[::2], numbers[1::2]))
try:
    order = [int(word) - 1 for word in sys.stdin.buffer.read().split()]
except ValueError:
    order = []
if sorted(order) != list(range(n)):
    with open(feedback + "teammessage.txt", "w") as file:
        file.write("the round must visit every village once")
    sys.exit(43)
stops = [villages[index] for index in order]
length = sum(abs(x1 - x2) + abs(y1 - y2) for (x1, y1), (x2, y2) in zip(stops, stops[1:] + stops[:1]))
with open(feedback + "score.txt", "w") as file:
    file.write(str(length))
sys.exit(42)

# "dikast contest check" writes the tests below data/ from this file. "in" has the arguments and "ans" the result.
# Where "ans" is missing, this solution supplies it.
solution: /submissions/accepted/lookup.py

data:
  sample:
    data:
      "1": { in: "[3, 2, 4], 6", ans: "[1, 2]" }
      "2": { in: "[10, -4, 8, 1], 11", ans: "[0, 3]" }
  secret:
    data:
      - equal: { in: "[5, 5], 10" }
      - negative: { in: "[-1, -20, -300, -4000], -4020" }
      - zeros: { in: "[0, 7, 9, 0], 0" }
      - random: pair.py 200 {seed}

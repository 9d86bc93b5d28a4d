# "dikast contest check" writes the tests below data/ from this file, and renews them after every change.
# generated.json records which files it wrote.
solution: /submissions/accepted/scan.py

data:
  sample:
    data:
      "1":
        in: |
          6
          2 -5 4 -1 3 -2
  secret:
    data:
      - one-day:
          in: |
            1
            -7
      - only-losses: profits.py 20 -1000 -1 {seed}
      - only-gains: profits.py 20 1 1000 {seed}
      - random:
          generate: profits.py 200 -1000 1000 {seed}
          count: 3

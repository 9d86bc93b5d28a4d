title: False verdicts at first and in the end
question: How many verdicts does a careful coalition falsify, and how many of them last, with and without the reruns?
seeds: 10

contest:
  nodes: 20
  clusterSize: 5
  sessionLength: 20 s
  reruns: [none, members, all]

time:
  warmUp: 3 s
  duration: 20 s
  patience: 2 min

work:
  submissions: 2/s

roles:
  conspiring: [25 %, 50 %]

measures: [wrongVerdicts, wrongAtEnd, wrongRanks, withheld, evaluations]

plot:
  - { x: conspiring, y: wrongVerdicts, lines: reruns }
  - { x: conspiring, y: wrongAtEnd, lines: reruns }

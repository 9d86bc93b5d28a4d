title: What copying earns with and without commitments
question: How often does an evaluator that runs nothing agree with the verdict?
seeds: 12

contest:
  reruns: none # with them, liars are excluded within seconds; see the study "coalition"
  nodes: 30
  clusterSize: 5
  sessionLength: 60 min

time:
  warmUp: 4 s
  duration: 30 s

work:
  submissions: 3/s
  accepted: [30 %, 50 %, 70 %, 90 %]

arms:
  results lie open, it copies: { copying: 20 % }
  results are committed to first, it guesses: { guessing: 20 % }

measures: [freeRides, freeRides.formula, wrongVerdicts]

plot:
  x: accepted
  y: [freeRides, freeRides.formula]
  lines: arm

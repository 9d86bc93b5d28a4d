title: Random assignment and two choices against queueing theory
question: Do ten clusters behave like ten servers with exponential service times?
seeds: 10

# All members of a cluster run every task at the same speed, so that the cluster acts as one server.
contest:
  nodes: 30
  clusterSize: 3
  redundancy: 3
  sessionLength: 60 min
  scheduling: [random, two-choices]

time:
  warmUp: 40 s
  duration: 100 s
  patience: 2 min

work:
  submissions: [3/s, 5/s, 7/s] # loads of 30, 50 and 70 %
  evaluation: 1 s
  evaluationTimes: exponential

network:
  latency: 1 ms

machines:
  speedSpread: 0 %

measures: [verdictLatency.mean, verdictLatency.formula]

plot:
  x: submissions
  y: [verdictLatency.mean, verdictLatency.formula]
  lines: scheduling

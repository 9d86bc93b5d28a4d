title: Waiting time against cheating, by scheduler
question: How long does a verdict take at 70 % load, and how many incorrect programs can a coalition get accepted?
seeds: 30

contest:
  reruns: none # with them, liars are excluded within seconds; see the study "coalition"
  nodes: 24
  clusterSize: 3
  redundancy: 3
  sessionLength: 60 min
  scheduling: [least-loaded, lot, round-robin, random, two-choices]

time:
  warmUp: 15 s
  duration: 40 s
  patience: 5 min

work:
  submissions: 5.6/s
  evaluation: 1 s
  evaluationTimes: exponential
  cheatersWait: 10 s

network:
  latency: 1 ms

roles:
  cheating: 25 %

measures: [verdictLatency.mean, cheatsAccepted, wrongVerdicts]

plot:
  x: verdictLatency.mean
  y: cheatsAccepted
  lines: scheduling

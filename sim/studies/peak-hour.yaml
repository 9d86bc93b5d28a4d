title: The peak hour
question: At how many submissions a second does a contest saturate, and which node saturates first?
seeds: 3

contest:
  nodes: 24
  clusterSize: 3
  sessionLength: 60 min

time:
  warmUp: 7 s # submissions begin at 3 s, and the load takes a few seconds to build up
  duration: 1500 ms
  patience: 10 s

work:
  submissions: [300/s, 1150/s, 2300/s]
  evaluation: 1 ms

machines:
  messageCost: measured

protocol:
  submissionBurst: 100000

measures: [throughput, verdictLatency.p50, verdictLatency.p95, leaderProcessor, processor, pending]

plot:
  - { x: submissions, y: [leaderProcessor, processor] }
  - { x: submissions, y: verdictLatency.p50, logY: yes }

title: How the trusted judges' work shrinks as a contest grows
question: "What share of the judging do trusted judges do at evaluators: solvers?"
seeds: 1

# A contest of 30 sessions, with its clock compressed to half an hour, three trusted judges, and clusters of five.
contest:
  reruns: none # first verdicts only; the trusted judges confirm the rest in idle time
  nodes: [50, 100, 250, 1000]
  clusterSize: 5
  sessionLength: 60 s
  sages: 3
  evaluators: solvers

time:
  warmUp: 3 s
  duration: 1797 s
  patience: 20 s

work:
  problems: twelve
  evaluation: 50 ms

measures: [submissions, trustedWork, trustedShare, evaluations, verdictLatency.p50, unjudged]

plot:
  - { x: nodes, y: trustedWork }

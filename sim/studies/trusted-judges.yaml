title: What keeping tests secret costs the organizer
question: What share of the submissions must trusted judges run, and how long does a verdict take?
seeds: 1

# A contest of 30 sessions, with its clock compressed to four minutes.
contest:
  reruns: none # first verdicts only; the trusted judges confirm the rest in idle time
  nodes: [50, 100]
  sessionLength: 8 s
  evaluators: [all, solvers, organizers]

time:
  warmUp: 3 s
  duration: 237 s
  patience: 20 s

work:
  problems: twelve
  evaluation: 50 ms

measures: [submissions, trustedShare, evaluations, verdictLatency.p50, verdictLatency.p95, unjudged]

plot:
  - { x: nodes, y: trustedShare, lines: evaluators }
  - { x: nodes, y: verdictLatency.p50, lines: evaluators }

title: Availability when the organizer's machines fail
question: What share of the verdicts arrives within ten seconds, with one sage, with a standby, and from a central judge?
seeds: 20

contest:
  nodes: 6

time:
  duration: 5 min
  patience: 15 min
  deadline: 10 s

work:
  submissions: 12/min

# With equal seeds, the first sage and the central judge fail at the same moments. A standby fails independently.
failures:
  sageUp: 2 min
  sageDown: [10 s, 30 s, 60 s]

arms:
  central judge: { design: central }
  one sage, secret tests: { evaluators: organizers }
  sage and standby, secret tests: { evaluators: organizers, standbys: 1 }
  one sage, contestants judge: { evaluators: all }

measures: [onTime, verdictLatency.mean, unjudged]

plot:
  x: sageDown
  y: onTime
  lines: arm

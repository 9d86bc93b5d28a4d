title: Attacks on the times
question: Does a cartel that holds the leader and the council change any submission's time, or any rank?
seeds: 10

contest:
  nodes: 12
  sessionLength: 10 min # a new session would take the cartel's seats away

time:
  warmUp: 5 s
  duration: 4 min
  patience: 5 min

work:
  submissions: 0.1/s
  cartelAttack: [misdating, inventing, withholding, censoring, pretending]

roles:
  cartel: [25 %, 50 %]

measures: [wrongRanks, wrongTimes, cartelAttacks, verdictLatency.p95]

plot:
  - { x: cartel, y: wrongRanks, lines: cartelAttack }
  - { x: cartel, y: wrongTimes, lines: cartelAttack }

title: What a coalition gains from least-loaded scheduling
question: How many colluders can have their friends judge them, if they wait for the right moment to submit?
seeds: 40

contest:
  reruns: none # with them, liars are excluded within seconds; see the study "coalition"
  nodes: 40
  clusterSize: 5
  sessionLength: 10 min
  scheduling: [lot, least-loaded]

time:
  warmUp: 3 s
  duration: 4 s

work:
  submissions: 8/s
  evaluation: 1 s

roles:
  colluding: 20 %

measures: [friendlyJudges, badClusters, wrongVerdicts]

title: Wrong majorities by cluster size
question: How often do colluding evaluators have the majority of a cluster, and how often is the first verdict wrong then?
seeds: 25

contest:
  reruns: none # with them, liars are excluded within seconds; see the study "coalition"
  nodes: 60
  clusterSize: [3, 5, 7]
  sessionLength: 10 min

time:
  warmUp: 3 s
  duration: 6 s

work:
  submissions: 3/s

roles:
  colluding: [10 %, 20 %, 30 %]

measures: [badClusters, badClusters.formula, wrongVerdicts, wrongAtEnd]

plot:
  - { x: clusterSize, y: [badClusters, badClusters.formula], lines: colluding }
  - { x: clusterSize, y: wrongVerdicts, lines: colluding }
